package unbounded

// This file asks package logic about the obligations, and divides the work among the queries.

import (
	"errors"
	"slices"

	"mc/internal/prover/logic"
	"mc/internal/prover/proof"
)

// The limits on work, in the units of logic.Builder.Spend.
const (
	maxProofWork = 4_000_000_000
	// A query gets baseWork, and also the work of the proved queries less that of the postponed ones.
	// A long proof can thus afford a hard query, and a hopeless one ends soon.
	baseWork = 20_000_000
	// After one obligation stays open, the other queries only serve to describe the result.
	maxLaterWork, maxTotalLaterWork = 3_000_000, 20_000_000
)

// A query that runs out of work waits until the end, or until maxPostponed queries are waiting.
// It then gets retryFactor times the sum of baseWork and the work of the proved queries.
const maxPostponed, retryFactor = 16, 4

var errWork = errors.New("it reached its limit on work before the remaining obligations")

// A query is a part of the obligation of a cell.
type query struct {
	logic.Query
	cell proof.Cell
	last logic.Answer
}

// A schedule has the state from which the work of the next query follows.
type schedule struct {
	postponed    []query
	provedFor    int64 // the work of the proved queries
	postponedFor int64 // the work of the first tries that ran out of work
	remaining    int64 // the work that later queries may do
}

func (p *prover) answer(hypothesis, focus, goal *term, maxWork int64) logic.Answer {
	return p.Builder.Prove(logic.Query{Hypothesis: hypothesis, Focus: focus, Goal: goal, MaxWork: maxWork})
}

// ask reports whether it can prove a part of the obligation of a cell at once.
// Otherwise, the cell is open or the query is postponed.
func (p *prover) ask(c proof.Cell, hypothesis, focus, goal *term) bool {
	if goal = p.Without(goal, hypothesis); goal == p.True || hypothesis == p.False {
		return true
	}
	if slices.Contains(p.result.Open, c) {
		return false
	}
	if p.Options.Only != nil && !slices.Contains(p.Options.Only, c) {
		p.result.Open = append(p.result.Open, c)
		return false
	}
	maxWork := baseWork + max(0, p.provedFor-p.postponedFor)
	if len(p.result.Open) > 0 {
		maxWork = maxLaterWork
	}
	if p.Options.MaxWork > 0 {
		maxWork, p.remaining = p.Options.MaxWork, maxProofWork
	}
	if p.remaining <= 0 {
		if maxWork = 0; p.Options.Export == nil {
			logic.Stop(errWork)
		}
	}
	q := query{Query: logic.Query{Hypothesis: hypothesis, Focus: focus, Goal: goal}, cell: c}
	if p.solve(&q, maxWork); q.last.Proved || q.last.Work <= maxWork || !p.mayRetry() {
		p.record(q)
		return q.last.Proved
	}
	p.postponed, p.postponedFor = append(p.postponed, q), p.postponedFor+q.last.Work
	if len(p.postponed) == maxPostponed {
		p.retry()
	}
	return false
}

func (p *prover) solve(q *query, maxWork int64) {
	q.MaxWork, q.FirstAttempt = maxWork, q.last.Attempt
	q.last = p.Builder.Prove(q.Query)
	p.remaining -= q.last.Work
}

// mayRetry reports whether more work can still complete the proof.
func (p *prover) mayRetry() bool {
	return len(p.result.Open) == 0 && p.remaining > 0 && p.Options.MaxWork <= 0
}

// retry decides the postponed queries.
func (p *prover) retry() {
	for ; len(p.postponed) > 0; p.postponed = p.postponed[1:] {
		if p.mayRetry() {
			p.solve(&p.postponed[0], retryFactor*(baseWork+p.provedFor))
		}
		p.record(p.postponed[0])
	}
}

// record makes the last answer to a query final.
func (p *prover) record(q query) {
	p.result.Queries++
	if q.last.Proved {
		p.provedFor += q.last.Work
	} else if !slices.Contains(p.result.Open, q.cell) {
		p.result.Open, p.remaining = append(p.result.Open, q.cell), min(p.remaining, maxTotalLaterWork)
	}
	if p.Options.Export != nil {
		p.Options.Export(q.cell, q.last.Obligation(), q.last.Refutation())
	}
}
