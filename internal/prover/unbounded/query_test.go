package unbounded

import (
	"slices"
	"testing"

	"mc/internal/prover/logic"
	"mc/internal/prover/proof"
)

func TestRetryProvesOnlyTrueQueries(t *testing.T) {
	b := logic.NewBuilder(t.Context(), maxTranslationWork)
	p := &prover{translator: &translator{Builder: b}, schedule: schedule{remaining: maxProofWork}}
	x := b.Apply("x", logic.Int)
	postpone := func(name string, bound int64) proof.Cell {
		given := b.AtMost(x, b.One)
		q := query{Query: logic.Query{Hypothesis: given, Focus: given, Goal: b.AtMost(x, b.Number(bound))}, cell: proof.Cell{Formula: name}}
		if p.solve(&q, 1); q.last.Proved || q.last.Work <= 1 {
			t.Fatalf("the query %s did not run out of work", name)
		}
		p.postponed = append(p.postponed, q)
		return q.cell
	}
	postpone("true", 2)
	want := []proof.Cell{postpone("false", 0), postpone("not worth a retry", 3)}
	if p.retry(); !slices.Equal(p.result.Open, want) || len(p.postponed) > 0 {
		t.Errorf("got the open obligations %v, want %v", p.result.Open, want)
	}
}
