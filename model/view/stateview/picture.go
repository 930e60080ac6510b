package stateview

// This file describes the cluster picture of a state. picture.js draws the description.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
	"mc/model"
)

// Picture is a state of a trace, together with what earlier states reveal about its records.
type Picture struct {
	Nodes    []Node        `json:"nodes"`
	Messages []model.Arrow `json:"messages,omitempty"` // of the step that led to the state
	Columns  int           `json:"columns,omitempty"`  // the number of cells in the longest log
	Lost     []string      `json:"lost,omitempty"`     // the names of the lost records
	Safe     []string      `json:"safe,omitempty"`     // the committed records that the acting leader has
	Diverged bool          `json:"diverged,omitempty"` // see Divergence
	Drawing  []string      `json:"drawing,omitempty"`  // the model's own picture
}

// Node is a participant, such as a broker or the controller.
type Node struct {
	Name    string   `json:"name"`
	Role    string   `json:"role,omitempty"`  // the node's own view
	Epoch   string   `json:"epoch,omitempty"` // in which it has that role
	Leader  string   `json:"leader,omitempty"`
	Off     bool     `json:"off,omitempty"`
	Changed bool     `json:"changed,omitempty"`
	Sets    []string `json:"sets,omitempty"` // such as "ISR", according to a node without a log
	Log     *Log     `json:"log,omitempty"`
	Facts   []Fact   `json:"facts,omitempty"`
}

// The values of Node.Leader.
const (
	Acting  = "acting"  // the elected leader, which knows of its election
	Elected = "elected" // the elected leader, which is down or does not know yet
	Stale   = "stale"   // a replica that wrongly considers itself the leader
)

// Fact is a field of a node.
type Fact struct {
	Name    string `json:"name"` // as in the view
	Label   string `json:"label,omitempty"`
	Value   string `json:"value"`
	Was     string `json:"was,omitempty"`
	Changed bool   `json:"changed,omitempty"`
	Detail  bool   `json:"detail,omitempty"` // shown only on request
}

// The fields with a fixed meaning, which docs/reference/tla.md describes.
const (
	leaderField    = "leader"
	epochField     = "leader epoch"
	epochsField    = "epochs"
	committedField = "committed"
)

// essential has the fields that the picture always shows, and their labels.
var essential = map[string]string{
	leaderField: "", epochField: "epoch", "ISR": "", "ELR": "", "AlterPartition": "", "acked": "acknowledged",
	epochsField: "epoch cache", "pending": "pending ISR change", "in flight": "in flight", minISRField: "",
}

// Painter describes the states of one trace, in order.
type Painter struct {
	// Show maps the names of additional fields that the picture shows to their labels.
	Show map[string]string
	// Labels maps the names of the other fields to their labels, where these differ.
	Labels map[string]string
	// Brief omits the fields that are shown only on request.
	Brief bool
	// Durability adds min ISR and marks the unflushed records.
	Durability Durability

	previous *model.View
	ledger   Ledger
}

// Next describes the next state. The messages are those of the step that led to it.
func (p *Painter) Next(view model.View, messages []model.Arrow) *Picture {
	view = p.Durability.completed(view)
	before := cmp.Or(p.previous, &view)
	p.previous = &view
	leaders := leadersOf(view)
	news := p.ledger.Add(view)
	out := &Picture{Nodes: []Node{}, Drawing: view.Picture, Diverged: Divergence(view) != nil}
	out.Messages = slices.Concat(messages, acknowledgment(*before, view, leaders, messages))
	out.Lost, out.Safe = p.ledger.verdict(news.Leader != "")
	for _, lane := range view.Lanes {
		was := laneOf(*before, lane.Name)
		node := Node{Name: lane.Name, Role: lane.Badge, Leader: leaders[lane.Name], Off: lane.Off, Sets: setsOf(view, lane.Name)}
		if m := roleEpoch.FindStringSubmatch(lane.Badge); m != nil {
			node.Role, node.Epoch = m[1], m[2]
		}
		node.Changed = was.Badge != lane.Badge || !slices.Equal(was.Fields, lane.Fields) || !slices.Equal(cellsOf(was), cellsOf(lane))
		node.Facts = p.facts(view, was, lane)
		if lane.Log != nil {
			node.Log = p.ledger.Log(was, lane)
			for i := range node.Log.Records { // The animation shows what changed.
				node.Log.Records[i].Unflushed, node.Log.Records[i].Changed = p.Durability.Unflushed(lane, i), false
			}
			out.Columns = max(out.Columns, min(lane.Log.Capacity, 3))
		}
		out.Nodes = append(out.Nodes, node)
	}
	out.Columns = max(out.Columns, fold(out.Nodes))
	return out
}

// acknowledgment returns the response to the producer that a step implies, if the step
// acknowledged records without a message of its own.
func acknowledgment(before, view model.View, leaders map[string]string, messages []model.Arrow) []model.Arrow {
	// The sender is the leader whose high watermark advanced.
	from := slices.IndexFunc(view.Lanes, func(l model.Lane) bool {
		was := laneOf(before, l.Name).Log
		return (leaders[l.Name] == Acting || leaders[l.Name] == Stale) && was != nil && l.Log.HighWatermark > was.HighWatermark
	})
	for _, lane := range view.Lanes {
		i := slices.IndexFunc(lane.Fields, func(f model.Field) bool { return f.Kind == model.Acknowledged })
		if i < 0 || from < 0 || slices.ContainsFunc(messages, func(m model.Arrow) bool { return m.To == lane.Name }) {
			continue
		}
		old, _ := valueOf(laneOf(before, lane.Name), lane.Fields[i].Name)
		known := model.Field{Value: old, Kind: model.Acknowledged}.Members()
		fresh := slices.DeleteFunc(lane.Fields[i].Members(), func(name string) bool { return slices.Contains(known, name) })
		if len(fresh) > 0 {
			return []model.Arrow{{From: view.Lanes[from].Name, To: lane.Name, Text: "ack " + strings.Join(abridged(fresh), ", ")}}
		}
	}
	return nil
}

// facts lists the fields of a lane, including those that the step removed.
func (p *Painter) facts(view model.View, was, lane model.Lane) (facts []Fact) {
	fields := slices.Clone(lane.Fields)
	for _, old := range was.Fields {
		if _, kept := valueOf(lane, old.Name); !kept {
			fields = append(fields, model.Field{Name: old.Name})
		}
	}
	selective := lane.Log != nil || HasLogs(view) && slices.ContainsFunc(lane.Fields, func(f model.Field) bool {
		_, known := essential[f.Name]
		return known
	})
	for _, f := range fields {
		old, _ := valueOf(was, f.Name)
		label, known := essential[f.Name]
		if lane.Log != nil && f.Name == "ISR" { // A leader's own ISR matters only while it is out of date.
			label, known = "own view of ISR", f.Value != authority(view, f.Name)
		}
		wanted, shown := p.Show[f.Name]
		fact := Fact{Name: f.Name, Value: f.Value, Changed: old != f.Value, Detail: selective && (!known && !shown || f.Value == "")}
		if selective {
			fact.Label = cmp.Or(label, wanted)
			if !known && fact.Label == "" {
				fact.Label = cmp.Or(p.Labels[f.Name], f.Name)
			}
		}
		if fact.Changed {
			fact.Was = old
		}
		if selective && f.Name == epochsField {
			fact.Value, fact.Was = epochStarts(fact.Value), epochStarts(fact.Was)
		}
		if !fact.Detail || !p.Brief {
			facts = append(facts, fact)
		}
	}
	return facts
}

var epochStart = lazyregexp.New(`(\d+):(\d+) ?`)

// epochStarts spells out an epoch cache such as "0:0 2:1".
func epochStarts(cache string) string {
	return strings.TrimSuffix(epochStart.ReplaceAllString(cache, "e$1 from offset $2, "), ", ")
}

// HasLogs reports whether some participant keeps a log.
func HasLogs(view model.View) bool {
	return slices.ContainsFunc(view.Lanes, func(l model.Lane) bool { return l.Log != nil })
}

var roleEpoch = lazyregexp.New(`^(.+) \(epoch\s(\d+)\)$`)

var leaderRole = lazyregexp.New(`(?i)^leader\b\D*(\d*)`)

// leadersOf returns Node.Leader for each replica. Without a controller that names the
// leader, the replica that claims the highest epoch counts as elected.
func leadersOf(view model.View) map[string]string {
	elected, epoch := authority(view, leaderField), authority(view, epochField)
	claims, newest := map[string]string{}, ""
	for _, lane := range view.Lanes {
		if m := leaderRole.FindStringSubmatch(lane.Badge); m != nil && lane.Log != nil && !lane.Off {
			claims[lane.Name] = m[1]
			if newest == "" || fmt.Sprintf("%9s", m[1]) > fmt.Sprintf("%9s", claims[newest]) {
				newest = lane.Name
			}
		}
	}
	elected = cmp.Or(elected, newest)
	leaders := map[string]string{elected: Elected}
	for name, claimed := range claims {
		switch {
		case name != elected:
			leaders[name] = Stale
		case claimed == epoch || claimed == "" || epoch == "":
			leaders[name] = Acting
		}
	}
	return leaders
}

// authority returns the value of a field of a participant without a log, or "".
func authority(view model.View, field string) string {
	for _, lane := range view.Lanes {
		if value, ok := valueOf(lane, field); ok && lane.Log == nil {
			return value
		}
	}
	return ""
}

// setsOf returns the names of the sets, such as "{b1, b2}", that contain a participant.
func setsOf(view model.View, name string) (sets []string) {
	for _, lane := range view.Lanes {
		for _, f := range lane.Fields {
			isMember := f.Kind == "" && slices.Contains(f.Members(), name)
			if lane.Log == nil && isMember && !slices.Contains(sets, f.Name) {
				sets = append(sets, f.Name)
			}
		}
	}
	return sets
}

func laneOf(view model.View, name string) model.Lane {
	if i := slices.IndexFunc(view.Lanes, func(l model.Lane) bool { return l.Name == name }); i >= 0 {
		return view.Lanes[i]
	}
	return model.Lane{}
}

func valueOf(lane model.Lane, field string) (string, bool) {
	if i := slices.IndexFunc(lane.Fields, func(f model.Field) bool { return f.Name == field }); i >= 0 {
		return lane.Fields[i].Value, true
	}
	return "", false
}

func cellsOf(lane model.Lane) []model.Cell {
	if lane.Log == nil {
		return nil
	}
	return lane.Log.Cells
}
