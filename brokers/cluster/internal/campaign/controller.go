package campaign

import (
	"math/rand/v2"
	"slices"
)

// The actions of the schedules with controller faults.
const (
	Delete       Action = "delete a topic"
	Create       Action = "create the missing topics" // all except DeletedTopic
	BackUp       Action = "back up the metadata"
	LoseMetadata Action = "lose the metadata"      // the controller restarts with a newly formatted directory
	RollBack     Action = "roll back the metadata" // the controller restarts from the backup
	Rejoin       Action = "rejoin"                 // every broker restarts without its copy of the metadata
)

const (
	DeletedTopic = "drafts"   // a Delete step deletes this topic
	LateTopic    = "invoices" // this topic does not exist until a Create step
)

// DrawControllerFault returns a schedule in which the controller loses its metadata
// log (odd seeds) or returns to a backup (even seeds). The brokers are then stopped,
// killed or running, so six consecutive seeds cover every combination.
func DrawControllerFault(seed uint64) Schedule {
	r := rand.New(rand.NewPCG(seed, 2))
	s := Schedule{Seed: seed, Topics: append(topics(false), Topic{DeletedTopic, 3, 3, nil}, Topic{LateTopic, 3, 2, nil})}

	// One broker misses the deletion or the re-creation, and later finds stray logs.
	deletions := []Action{Delete, Recreate}
	missed := r.IntN(len(deletions))
	down := []Fault{{Kind: pick(r, Stop, Kill), Broker: 1 + r.IntN(Brokers)}}
	episodes := [][]Step{
		{{Action: Inject, Faults: down}, {Action: deletions[missed]}, {Action: Restore, Faults: down, Healthy: true}},
		{{Action: deletions[1-missed], Healthy: true}},
		{{Action: Create, Healthy: true}},
		{{Action: Reassign, Healthy: true}},
	}
	r.Shuffle(len(episodes), func(i, j int) { episodes[i], episodes[j] = episodes[j], episodes[i] })
	fault := LoseMetadata
	if seed%2 == 0 {
		fault, episodes = RollBack, slices.Insert(episodes, r.IntN(2), []Step{{Action: BackUp, Healthy: true}})
	}
	s.Steps = slices.Concat(episodes...)
	if kind := []FaultKind{Stop, Kill, ""}[seed/2%3]; kind != "" {
		all := Step{Action: Inject}
		for b := range Brokers {
			all.Faults = append(all.Faults, Fault{Kind: kind, Broker: b + 1})
		}
		s.Steps = append(s.Steps, all)
	}
	s.Steps = append(s.Steps, Step{Action: fault}, Step{Action: Rejoin, Healthy: true},
		Step{Action: Create, Healthy: true}, Step{Action: Recreate, Healthy: true})
	for i := range Points {
		s.Steps[len(s.Steps)-1-i].Judged = true
	}
	return s
}
