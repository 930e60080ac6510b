package suite

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"

	"mc/explorer"
	"mc/internal/check/cache"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/model"
	"mc/model/profile"
	"mc/model/profile/wording"
	"mc/model/transition"
	"mc/model/transition/stepcheck"
	"mc/traces"
	"mc/traces/explanation"
)

// apart are the options of a search that are in no key, and why not.
var apart = map[string]string{
	"Workers":      "no result depends on it",
	"Timeout":      "what it cuts is not kept",
	"Memory":       "what it cuts is not kept",
	"Dir":          "a run with files of its own is not kept",
	"Resume":       "as Dir",
	"Checkpoint":   "as Dir",
	"Identity":     "as Dir",
	"Constants":    "as Dir",
	"Revision":     "as Dir",
	"Warn":         "as Dir",
	"Keep":         "as Dir",
	"Note":         "as Dir",
	"SameQuestion": "as Dir",
	"Progress":     "it is told while the run lasts",
	"OnUnreduced":  "as Progress",
}

// Key names all that decides what comes of a spec, and what is said of that: its
// text, the constants that these give, all that is asked of the search, and what is
// expected, since what nobody expected is told with more words. The program is not in
// it: a cache belongs to one build.
func Key(entry *registry.Entry, s *specfile.Spec, job registry.Job, strict bool) (string, error) {
	values, err := registry.Values(entry, job.Set)
	if err != nil {
		return "", err
	}
	parts := map[string]any{
		"form": "mc.check/1", "model": entry.Name(), "values": values, "script": s.Script(), "questions": s.Questions,
		"expect": s.Expect, "strict": strict, "sources": s.Sources,
	}
	if module := entry.Module(); module != nil {
		parts["module"] = []any{module.Digest(), module.Files(), module.Checks(), module.System().Source.Set}
		if names := module.OmittedVariables(); names != nil { // A search may compute one of these names.
			parts["omitted"] = names
		}
	}
	fields(parts, "job.", reflect.ValueOf(job))
	delete(parts, "job.Options")
	fields(parts, "option.", reflect.ValueOf(job.Options))
	for name := range apart {
		delete(parts, "option."+name)
	}
	return cache.Key(parts), nil
}

// fields are the fields of a struct that others can set.
func fields(parts map[string]any, prefix string, of reflect.Value) {
	for f := range of.Type().Fields() {
		if f.IsExported() {
			parts[prefix+f.Name] = of.FieldByIndex(f.Index).Interface()
		}
	}
}

// Keepable reports whether the same job has the same result whenever it is done, and
// wherever: nothing ended it but what it was asked for.
func Keepable(out *report.Outcome) bool {
	isSaved := out.Run.Kept != nil || out.Run.Checkpoint != ""
	return isRepeatable(out) && isStorable(out) && !out.Cut.By(explorer.MaxStates) && !isSaved
}

// isStorable reports whether the encoding of an outcome holds all of it.
func isStorable(out *report.Outcome) bool {
	hasFailedAudit := out.Doubts.Coarse != nil || out.Doubts.Cycles != nil
	mayShrink := slices.ContainsFunc(out.Properties, func(p report.Property) bool { return p.Short != traces.Complete })
	return !hasFailedAudit && !mayShrink && !hasLargeTrace(out)
}

// hasLargeTrace reports whether a trace is so large that its fields do not hold its states.
func hasLargeTrace(out *report.Outcome) bool {
	return slices.ContainsFunc(TracesOf(out), func(t *traces.File) bool { return len(t.Steps) > 0 && t.Steps[0].State == nil })
}

// kept is an outcome with what its JSON has no place for.
type kept struct {
	Outcome report.Outcome
	Reasons []reason
	Traces  []aside // in their order

	Observed *observed

	Suspected []string // of the outcome's doubts

	Conjuncts profile.Conjuncts // of the outcome's profile, because they decide its verdict
}

// observed keeps an empty list apart from a missing one.
type observed struct{ List []explanation.Observation }

// aside is what a file of a trace has not.
type aside struct {
	About   model.Witness
	Changes []changed // of all steps
	Turns   [][]model.Turn
	Held    []bool
	Lost    [][]model.Arrow

	OnOriginal *stepcheck.Result
	Labels     []transition.Label // see guardsOf
	Mode       *traces.ModeSetup
	Wants      []transition.NeededChange
	Remaining  string       // the command in the verdict on the fix
	Violation  *traces.File // its own aside follows those of the outcome's traces
}

type changed struct {
	What   traces.Aspect
	Offset int
}

type reason struct {
	Kind  explorer.ReasonKind
	Limit uint64
}

// guardsOf returns the false guards of r, which may be nil. In JSON, the location of a guard hides that of its label.
func guardsOf(r *stepcheck.Result) (guards []*transition.Disabled) {
	if r == nil {
		return nil
	}
	for _, d := range slices.Concat(r.Disallowed, r.Lacking) {
		if d.Guard != nil {
			guards = append(guards, d.Guard)
		}
	}
	return guards
}

// Put keeps an outcome.
func Put(c *cache.Cache, key string, out *report.Outcome) error {
	text, err := encode(out)
	if err != nil {
		return fmt.Errorf("cache: %w", err)
	}
	return c.Put(key, text)
}

func encode(out *report.Outcome) ([]byte, error) {
	k := kept{Outcome: *out, Suspected: out.Doubts.Suspected}
	k.Outcome.Cut.Reasons, k.Outcome.Run.Kept = nil, nil
	if out.Profile != nil {
		k.Conjuncts = out.Profile.Conjuncts
	}
	for _, r := range out.Cut.Reasons {
		k.Reasons = append(k.Reasons, reason(r))
	}
	if out.Observed != nil {
		k.Observed = &observed{out.Observed}
	}
	for queue := TracesOf(out); len(queue) > 0; queue = queue[1:] {
		t := queue[0]
		if t.Violation != nil {
			queue = append(queue, t.Violation)
		}
		one := aside{About: t.Property.About, OnOriginal: t.OnOriginal, Mode: t.Mode, Violation: t.Violation}
		if t.Loop != nil {
			one.Wants = t.Loop.Wants
		}
		if t.Closed != nil {
			one.Remaining = t.Closed.Check.Command()
		}
		for _, guard := range guardsOf(t.OnOriginal) {
			one.Labels = append(one.Labels, guard.Label)
		}
		for _, step := range t.Steps {
			one.Turns, one.Held, one.Lost = append(one.Turns, step.Turns), append(one.Held, step.Held), append(one.Lost, step.Lost)
			for _, c := range step.Changes {
				one.Changes = append(one.Changes, changed{c.What, c.Offset})
			}
		}
		k.Traces = append(k.Traces, one)
	}
	var text bytes.Buffer
	zip := gzip.NewWriter(&text)
	e := json.NewEncoder(zip)
	e.SetEscapeHTML(false) // states stay as they are
	err := e.Encode(k)
	if closed := zip.Close(); err == nil {
		err = closed
	}
	return text.Bytes(), err
}

// Get is what is kept under a key. The error is cache.ErrNone if that is nothing, or
// says that it is damaged.
func Get(c *cache.Cache, key string) (*report.Outcome, error) {
	var text []byte
	if err := c.Read(key, &text); err != nil {
		return nil, err
	}
	out, err := decode(text)
	if err != nil {
		return nil, &cache.Damaged{File: key}
	}
	return out, nil
}

func decode(text []byte) (*report.Outcome, error) {
	zip, err := gzip.NewReader(bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	var k kept
	if err := json.NewDecoder(io.LimitReader(zip, registry.MaxUnpacked)).Decode(&k); err != nil {
		return nil, err
	}
	k.Outcome.Doubts.Suspected = k.Suspected
	if k.Observed != nil {
		k.Outcome.Observed = k.Observed.List
	}
	all := TracesOf(&k.Outcome)
	for i := 0; i < len(all); i++ {
		if i >= len(k.Traces) {
			return nil, errors.New("a trace lacks its details")
		}
		t := all[i]
		t.OnOriginal, t.Mode, t.Violation = k.Traces[i].OnOriginal, k.Traces[i].Mode, k.Traces[i].Violation
		if t.Loop != nil {
			t.Loop.Wants = k.Traces[i].Wants
		}
		if fix := t.Closed; fix != nil && fix.Check != nil && fix.Check.Remaining != nil {
			fix.Check.Remaining.Command = k.Traces[i].Remaining
		}
		for j, guard := range guardsOf(t.OnOriginal) {
			guard.Label = k.Traces[i].Labels[j]
		}
		if t.Violation != nil {
			all = append(all, t.Violation)
		}
		t.Property.About = k.Traces[i].About
		n := 0
		for s := range t.Steps {
			step := &t.Steps[s]
			step.Turns, step.Held, step.Lost = k.Traces[i].Turns[s], k.Traces[i].Held[s], k.Traces[i].Lost[s]
			for j := range step.Changes {
				step.Changes[j].What, step.Changes[j].Offset = k.Traces[i].Changes[n].What, k.Traces[i].Changes[n].Offset
				n++
			}
		}
	}
	for _, r := range k.Reasons {
		k.Outcome.Cut.Reasons = append(k.Outcome.Cut.Reasons, explorer.Reason(r))
	}
	if k.Conjuncts != nil {
		k.Outcome.Profile = profile.New(wording.Stored(k.Outcome.Model))
		k.Outcome.Profile.Conjuncts = k.Conjuncts
	}
	return &k.Outcome, nil
}
