package windows

import (
	"maps"
	"strconv"

	"mc/model"
	"mc/model/kafka"
)

// boundOf gives the constant that limits each action of the search.
var boundOf = map[string]string{
	"Produce": "records", "Kill": "process_crashes", "LossyCrash": "power_failures", "PartialCrash": "power_failures",
	"ShutDown": "controlled_shutdowns", "Fence": "session_expirations", "Unfence": "session_recoveries", "Elect": "planned_elections",
	"ElectUnclean": "admin_unclean_elections", "ReplaceDisk": "disk_replacements", "LoseLogDir": "disk_replacements", "ChangeMinIsr": "min_isr_changes",
	"Reassign": "reassignments", "CancelReassignment": "reassignment_cancellations", "ProposeShrink": "lag_timeouts", "LagTimeout": "lag_timeouts",
}

// maxFaults is the highest bound that the model counts for every kind of fault.
const maxFaults = kafka.Unbounded - 1

// searchBounds returns constants that allow every move.
func searchBounds(v *interval) map[string]string {
	set := map[string]string{
		"replicas": strconv.Itoa(len(v.brokers)), "initial_replicas": strconv.Itoa(len(v.initialReplicas())),
		"records": strconv.Itoa(kafka.Capacity), "max_leader_epoch": strconv.Itoa(kafka.MaxLeaderEpoch),
		"reassignments": strconv.Itoa(kafka.MaxBrokers), "reassignment_cancellations": strconv.Itoa(kafka.MaxBrokers),
		"reassignment": "process", "reassignment_requests": "any", "next_leader": "any",
		"acks": "any", "track_acks": "with-hw", "restart": "in-steps", "partial_loss": "on", "same_min_isr": "on",
	}
	for _, name := range boundOf {
		if set[name] == "" {
			set[name] = strconv.Itoa(maxFaults)
		}
	}
	return set
}

// traceBounds returns the constants of the search without what the actions do not use.
func (s *search) traceBounds(actions []model.Action, last *kafka.State) map[string]string {
	used, taken := map[string]int{}, map[string]bool{}
	for _, a := range actions {
		rule := s.model.Rules[a.Rule].Name
		used[boundOf[rule]]++
		taken[rule] = true
	}
	used["lag_timeouts"] = int(last.Used.LagTimeouts)
	set := maps.Clone(s.scenario.constants)
	for _, name := range boundOf {
		set[name] = strconv.Itoa(min(used[name], positive(set[name])))
	}
	if !taken["Reassign"] && set["replicas"] == set["initial_replicas"] {
		delete(set, "reassignment")
		delete(set, "reassignment_requests")
		delete(set, "initial_replicas")
	}
	if !taken["ChangeMinIsr"] {
		delete(set, "same_min_isr")
	}
	if !taken["Start"] {
		delete(set, "restart")
	}
	if !taken["PartialCrash"] {
		delete(set, "partial_loss")
	}
	return set
}
