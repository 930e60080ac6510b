package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/model"
	"mc/model/kafka"
)

// profile is a choice of constants for walks. One walk cannot have everything:
// where unclean election is enabled nobody is ever without a leader for long,
// and where brokers learn of older versions the model keeps sixteen at most.
type profile struct {
	name string
	set  map[string]string
}

// profiles are taken in turn, walk by walk. Where logs begin there are no power failures: a
// broker's recovery point moves with the start of its log, whatever is on disk.
var profiles = []profile{
	{"usual", nil},
	{"four-brokers", map[string]string{"replicas": "4", "min_insync_replicas": "3"}},
	{"unclean", map[string]string{"unclean_elections": "7", "checkpoints": "0"}},
	{"power", map[string]string{"power_failures": "4", "process_crashes": "0", "partial_loss": "on"}},
	{"older-news", map[string]string{"metadata": "any-newer", "session_expirations": "2", "lag_timeouts": "1", "process_crashes": "1",
		"planned_elections": "2", "session_recoveries": "1", "controlled_shutdowns": "0", "power_failures": "0", "min_isr_changes": "0",
		"reassignments": "1", "flushes": "0"}},
	{"restarts", map[string]string{"restart": "in-steps", "power_failures": "3"}},
	{"log-starts", map[string]string{"deletes": "14", "power_failures": "0", "flushes": "0", "controlled_shutdowns": "1", "process_crashes": "2",
		"min_insync_replicas": "1", "lag_timeouts": "14", "session_expirations": "8", "fetch_records": "1"}},
	{"quiet", map[string]string{"process_crashes": "0", "power_failures": "0", "controlled_shutdowns": "0", "flushes": "0", "session_expirations": "2",
		"session_recoveries": "2", "lag_timeouts": "14", "fetch_records": "1", "records": "20", "lost_isr_responses": "4"}},
	{"operator", map[string]string{"admin_unclean_elections": "3", "disk_replacements": "3", "session_expirations": "8", "process_crashes": "1",
		"planned_elections": "1", "reassignments": "0"}},
	{"reassign", withReassignments(map[string]string{"process_crashes": "0", "power_failures": "0", "controlled_shutdowns": "0", "flushes": "0",
		"session_expirations": "1", "planned_elections": "1", "reassignment_cancellations": "1", "reassignments": "3", "reads": "1"})},
	{"reassign-faults", withReassignments(map[string]string{"admin_unclean_elections": "2", "disk_replacements": "1"})},
	{"reassign-unclean", withReassignments(map[string]string{"unclean_elections": "7", "replicas": "3", "initial_replicas": "2",
		"min_insync_replicas": "1"})},
}

// withReassignments adds ordered, replaced and canceled reassignments to a profile's constants.
func withReassignments(set map[string]string) map[string]string {
	all := map[string]string{"reassignment": "process", "reassignment_requests": "any", "reassignments": "5", "reassignment_cancellations": "2",
		"replicas": "4", "initial_replicas": "3", "process_crashes": "1", "controlled_shutdowns": "1", "planned_elections": "2", "session_expirations": "3"}
	maps.Copy(all, set)
	return all
}

// budgets are what walks may spend unless told otherwise: some of everything
// that the harness can do.
var budgets = map[string]string{
	"replicas": "3", "records": "20", "max_leader_epoch": "7", "fetch_records": "2", "process_crashes": "3", "session_expirations": "5",
	"session_recoveries": "4", "planned_elections": "4", "lag_timeouts": "8", "controlled_shutdowns": "2", "power_failures": "1", "flushes": "3",
	"checkpoints": "6", "min_isr_changes": "2", "reassignments": "1", "lost_isr_responses": "2", "reads": "6",
	"produce_timeouts": "2", "track_acks": "separate", "acks": "any", "fetch_waits": "on",
}

// constants are those of a walk: budgets, the profile's, the generation that a
// release is, and what is set.
func (o *options) constants(p *profile) (map[string]string, error) {
	name := o.kafka
	if given, ok := o.set["generation"]; ok {
		name = given
	}
	meant, err := kafka.Variants.Resolve(name)
	if err != nil {
		return nil, &usageError{err}
	}
	all := maps.Clone(budgets)
	maps.Copy(all, p.set)
	maps.Copy(all, meant.Set)
	maps.Copy(all, o.set)
	all["generation"] = meant.Name
	// A broker of the harness has one log directory. A release without ELR rejects the constant.
	const lostDir = "lost_dir_keeps_clean_shutdown"
	constants, _ := kafka.Template.Constants(all) // Building the model reports the error.
	losesLogDir := slices.ContainsFunc(constants, func(c model.Constant) bool { return c.Name == lostDir && c.Default == "on" })
	if losesLogDir && all["disk_replacements"] != "" {
		all[lostDir] = "off"
	}
	return all, nil
}

// chosen returns the systems of the requested profiles, or of all profiles.
func (o *options) chosen() (list []*system, err error) {
	for _, name := range strings.Split(cmp.Or(o.profile, profileNames()), ",") {
		i := slices.IndexFunc(profiles, func(p profile) bool { return p.name == strings.TrimSpace(name) })
		if i < 0 {
			return nil, &usageError{fmt.Errorf("there is no profile %q; there are %s", name, profileNames())}
		}
		p := &profiles[i]
		set, err := o.constants(p)
		if err != nil {
			return nil, err
		}
		y, err := build(set)
		if err != nil {
			return nil, err
		}
		y.profile = p.name
		list = append(list, y)
	}
	return list, nil
}

func profileNames() string {
	names := make([]string, len(profiles))
	for i := range profiles {
		names[i] = profiles[i].name
	}
	return strings.Join(names, ", ")
}
