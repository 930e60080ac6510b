package script

// This file lets a term declare the settings on which its value depends.
// A term without a declaration must vary in every mode and release.

import "mc/model/ask"

// term is a term of predicates, with its declaration for one configuration.
type term struct {
	ask.Term
	constant  bool // the term has one value, and that value is true
	untracked bool // the state omits the value, so the term can be wrong
}

// declaration holds the forms of a term, which differ in their parameters.
type declaration []*term

func (a *asked) define(t ask.Term) declaration {
	d := declaration{{Term: t}}
	a.terms = append(a.terms, d...)
	return d
}

// needs declares the conditions without which the model does not exercise the term.
func (d declaration) needs(conditions ...string) declaration {
	for _, t := range d {
		t.Needs = conditions
	}
	return d
}

// untrackedIf declares that an unmet need also makes the value wrong.
func (d declaration) untrackedIf(untracked bool) {
	for _, t := range d {
		t.untracked = untracked
	}
}

// constantIf declares that the term is a parameter of the partition, or that the protocol
// lacks the mechanism that changes it. Such a term has no needs.
func (d declaration) constantIf(constant bool) {
	if !constant {
		return
	}
	for _, t := range d {
		t.constant, t.Needs = true, nil
	}
}

// Conditions for needs.
const (
	withAcks     = "track_acks=with-hw|separate"
	withAcksAll  = "acks=all|any"
	withRestarts = "kills or lossy_crashes or clean_stops or half_appends or dir_failures or disk_replacements"
)

// deletion returns the condition under which a log start offset moves. DeleteRecords requires KIP-107.
func (a *asked) deletion() string {
	if a.p.LogStartReplicated {
		return "retentions or deletes"
	}
	return "retentions"
}

// refusals returns the condition under which a leader rejects a record that it has appended.
// If the high watermark stops below min ISR, the ISR must shrink between the commit and the response.
func (a *asked) refusals() string {
	if a.p.StrictMinIsrHW {
		return "track_acks=separate"
	}
	return withAcks
}

// flushing returns the conditions under which the flushed offset moves.
func (a *asked) flushing() []string {
	if a.p.FsyncEachWrite {
		return nil
	}
	return []string{"lossy_crashes or loading_crashes", "flushes or clean_stops"}
}

// missesFlushes reports whether a broker can flush its log without a trace in the state.
func (a *asked) missesFlushes() bool {
	bounds := a.config.Bounds()
	flushes := bounds.Flushes.Enabled() || bounds.ControlledShutdowns.Enabled()
	return flushes && !a.p.FsyncEachWrite && !a.config.Tracks().FlushedOffset
}
