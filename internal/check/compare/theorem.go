package compare

// This file decides whether a result may cite a theorem, and answers the large cells that one covers.

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/program"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/prove"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// citedStates limits the restricted search that must pass at the size of a cell before a theorem answers it.
const citedStates = 3000

// walkStates is the size of a search that takes at least as long as the walks of the guard.
const walkStates = 1_000_000

// citer decides whether a result may cite each theorem.
type citer struct {
	host    load.Host
	checker *check.Checker
	samples map[*modes.Proof]string // the results of searchSample
}

// guard returns a sentence that says why a cell may not cite its theorem, or "". The theorem is about
// a TLA+ module, so the Go model must pass an exhaustive search and random walks with higher bounds.
func (k citer) guard(ctx context.Context, c *Cell, q load.Target, searched bool) (objection string, err error) {
	if objection = check.ObjectionToText(q, k.host.Suite.Specs.Files); objection != "" {
		return objection, nil
	}
	if proof := c.Scenario.Proof(); !searched {
		objection, isKnown := k.samples[proof]
		if !isKnown {
			objection, err = k.searchSample(ctx, c, proof, q)
		}
		if ctx.Err() == nil { // A cancelled search may run again.
			k.samples[proof] = objection
		}
		if objection != "" || err != nil {
			return objection, err
		}
	}
	return check.ObjectionOfWalks(ctx, q)
}

// Cite applies the guard to each searched cell that a theorem covers. It changes no verdict.
func (t Table) Cite(ctx context.Context, host load.Host) (err error) {
	cells := t.Cells()
	for i, c := range slices.Backward(cells) { // Later rows have more faults.
		if c.guarded || !c.IsCovered() || c.isIncomplete() || ctx.Err() != nil {
			continue
		}
		includes := func(other *Cell) bool { return other.guarded && other.Column() == c.Column() && c.isWithin(other) }
		if !slices.ContainsFunc(cells[i+1:], includes) {
			if c.Objection, err = (citer{host: host}).guard(ctx, c, *c.request, true); err != nil {
				return &SearchError{c.Name(), err}
			}
		}
		c.guarded = c.Objection == ""
	}
	return nil
}

// CellOf returns the result of mc check as a cell. The cell cites no theorem if the guard would cost more than the check.
func CellOf(ctx context.Context, host load.Host, q *load.Target, r *report.Report) *Cell {
	c := &Cell{Scenario: q.Scenario, Report: r, request: q, guarded: r.Outcome.Cited}
	wasCheap := r.Cached || r.IsRestored || r.Outcome.States.Distinct < walkStates
	if c.guarded || wasCheap {
		return c
	}
	if err := (Table{{c}}).Cite(ctx, host); err != nil {
		c.Objection = fmt.Sprintf("mc cites no theorem, because its random walks of the model failed: %v", err)
	}
	return c
}

// Proof returns the theorem that the cell may cite, or nil.
func (c *Cell) Proof() *modes.Proof {
	if !c.guarded || !c.IsCovered() {
		return nil
	}
	return c.Scenario.Proof()
}

// answer gives a cell the verdicts of its theorem. If the model or the module may have left
// the theorem, the cell gets only the violations that a restricted search finds.
func (k citer) answer(ctx context.Context, c *Cell, q load.Target) (err error) {
	if c.uncited, err = k.guard(ctx, c, q, false); err != nil {
		return err
	}
	out, err := check.SearchRestricted(ctx, q, citedStates)
	if err != nil {
		return err
	}
	c.guarded = c.uncited == ""
	if c.guarded && out.Verdict != model.Violated && (len(out.Cut.Reasons) == 0 || out.Cut.By(explorer.MaxStates)) {
		out = verdict.Of(verdict.Question{}, verdict.Ledger{verdict.Search{Outcome: out}, verdict.Theorem{}})
	}
	c.Report = &report.Report{Subject: report.Subject{Name: c.Name()}, Outcome: out}
	return nil
}

// isCited reports whether a theorem answers the cell in place of a search.
func (c *Cell) isCited() bool { return c.Report != nil && c.Report.Outcome.Cited && c.uncited == "" }

// searchSample returns a sentence that says why the search of a theorem's sample does not pass, or "".
func (k citer) searchSample(ctx context.Context, c *Cell, proof *modes.Proof, q load.Target) (string, error) {
	values := maps.Clone(proof.Sample)
	for _, p := range c.Catalog.Parameters {
		if p.Smaller > 0 {
			values[p.Name] = p.Default
		}
	}
	o := q.Job.Options
	// The named order rules out the coarse model, so that the audit sees every state of the reduced one.
	search := explorer.Options{Search: explorer.BreadthFirst, Workers: o.Workers, MaxStates: q.MaxStates, Memory: o.Memory}
	target, err := load.New(k.host, load.Request{Question: &modes.Question{Mode: proof.Mode, Values: values}, Search: search}).One(ctx, "compare")
	if err != nil {
		return "", err
	}
	target.Job.Options.Progress, target.Job.Options.StopAtFirst = o.Progress, true
	target.Strict = true
	plan := k.checker.Plan(target.Undiagnosed())
	var result string
	switch r, err := plan.Run(ctx); {
	case err != nil:
		return "", err
	case r.Code == judge.Safety:
		result = "fails"
	case r.Code != judge.OK:
		result = "is incomplete"
	case plan.FailedAudit():
		result = "passes only without a state reduction, which suggests an edited action"
	default:
		return "", nil
	}
	return fmt.Sprintf("mc cites no theorem, because this smaller search of the model %s:\n  %s check %s",
		result, program.Name(), strings.Join(target.Scenario.Args(k.host.OptionPrefix), " ")), nil
}

// Prove runs the proof of each theorem that the table cites. A cell whose proof does not pass loses its verdicts.
func (t Table) Prove(ctx context.Context, host load.Host, workers int, progress func(line string)) error {
	passed := map[*modes.Proof]bool{}
	for _, c := range t.Cells() {
		if !c.isCited() {
			continue
		}
		proof := c.Scenario.Proof()
		if _, ran := passed[proof]; !ran && ctx.Err() == nil {
			spec, err := host.Suite.Embedded(proof.Spec)
			if err != nil {
				return err
			}
			request := load.Request{Overrides: load.Overrides{Set: proof.Set}, Search: explorer.Options{Workers: workers}, WithProofs: true}
			target, err := load.New(host, request).Spec(ctx, spec)
			if err != nil {
				return err
			}
			q := *target.Proof
			q.Any, q.Strict, q.Progress, q.Cache = c.Catalog.Citation.Any, true, progress, host.Cache
			r, err := prove.Run(ctx, q)
			if err != nil {
				return err
			}
			passed[proof] = r.Code == judge.OK
		}
		if c.proved = passed[proof]; !c.proved {
			c.uncited = "The proof did not pass:\n  " + c.Catalog.ProofCommand(proof, host.OptionPrefix)
			ledger := verdict.Ledger{verdict.Search{Outcome: c.Report.Outcome}}
			for _, p := range c.Report.Outcome.Properties {
				ledger = append(ledger, verdict.Doubt{Property: p.Name})
			}
			c.Report.Outcome = verdict.Of(verdict.Question{}, ledger)
		}
	}
	return nil
}

// evidence returns the kind of evidence for a verdict, as JSON names it, or "" if there is no verdict.
func (c *Cell) evidence(p report.Property) string {
	switch {
	case c.proved:
		return "proof"
	case c.isCited():
		return "cited-theorem"
	case p.Verdict == model.Inconclusive:
		return ""
	case c.request == nil || p.Caveat != "":
		return "restricted-search"
	}
	return "exhaustive-search"
}
