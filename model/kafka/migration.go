package kafka

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strings"

	"mc/model"
	"mc/model/former"
	"mc/model/kafka/internal/formernames"
)

func init() { former.Register(Template.Name, formernames.Table) }

// migration reads the traces and scripts of release c89cdd8.
func (p *Protocol) migration() *model.Migration[State] {
	return &model.Migration[State]{Decode: decodeFirstLayout, Align: p.align, FormerAction: formerAction,
		Correction: p.correction, Properties: propertyCorrections}
}

// decodeFirstLayout recognizes the layout by Response.Count, which was removed,
// and by the absence of Broker.Request, which was added.
func decodeFirstLayout(text []byte, s *State) bool {
	return bytes.Contains(text, []byte(`"Count"`)) && !bytes.Contains(text, []byte(`"Request"`)) && json.Unmarshal(text, s) == nil
}

func (p *Protocol) align(recorded, actual *State) {
	for b := range p.Brokers {
		recorded.Brokers[b].NewsDue = actual.Brokers[b].NewsDue
		recorded.Brokers[b].Sessions = actual.Brokers[b].Sessions
		// The first release had one slot for all AlterPartition requests. Now a
		// request stays with its sender until the sender stops.
		if from := recorded.Alter.From; from == NodeOf(b) && actual.Alter.From != from && !p.OneRequest {
			recorded.Alter.From = Nobody
			recorded.Brokers[b].Request, recorded.Alter = recorded.Alter, Alter{}
		}
	}
}

// formerAction drops the leader argument that the AlterPartition actions gained.
func formerAction(action string) string {
	rule, _, _ := strings.Cut(action, " ")
	return cmp.Or(formernames.Table.Actions[rule], action)
}
