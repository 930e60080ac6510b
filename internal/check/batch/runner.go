package batch

// This file checks the specs of a batch side by side, and collects the results in their order.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/internal/base/ahead"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/prove"
	"mc/internal/report/judge"
)

// A runner holds the progress of a batch. Only its method check may be called concurrently.
type runner struct {
	Batch
	checker *check.Checker
	audits  check.Audits
	emit    func(Result) error
	garbage sweeper

	summary    Summary
	failed     []failedSpec
	done       int   // the number of specs that have a result
	incomplete bool  // an interrupt would leave work undone
	err        error // has ended the batch
}

// proceeds reports whether another spec may start. An interrupted batch still reports its first item.
func (r *runner) proceeds(ctx context.Context) bool {
	return r.err == nil && (ctx.Err() == nil || r.done+len(r.Traces) == 0)
}

// checkAll takes the results of some targets in their order. A failure skips the later targets that read its
// protocol, except that the searches without a grid do not skip each other.
func (r *runner) checkAll(ctx context.Context, targets []load.Target) {
	queue := ahead.NewQueue[Result](ctx)
	defer queue.Close()
	var tasks []*ahead.Task[Result]
	for _, t := range targets {
		t.Warnings.Hold()
		timeout := cmp.Or(t.Job.Options.Timeout, t.Spec.Limits.Time)
		tasks = append(tasks, queue.Add(timeout, func(ctx context.Context) Result { return r.check(ctx, t) }))
	}
	isPlain := func(t load.Target) bool { return isSearch(t) && !runsFirst(t) }
	var failed []failedSpec
	for i, t := range targets {
		followsPeer := i > 0 && isPlain(t) && isPlain(targets[i-1])
		if !followsPeer {
			failed = r.failed
		}
		hasPartialResult := followsPeer && tasks[i].HasStarted() // An interrupt does not discard it.
		if !r.proceeds(ctx) && !hasPartialResult || !r.take(r.resultOf(t, tasks[i], failed)) {
			return
		}
	}
}

// resultOf waits for the check of a target, unless one of the failed specs has a trace of a protocol that the target reads.
func (r *runner) resultOf(t load.Target, task *ahead.Task[Result], failed []failedSpec) Result {
	i := slices.IndexFunc(failed, func(earlier failedSpec) bool { return readsProtocolOf(t, *earlier.request) })
	if i < 0 {
		t.Warnings.Release()
		return task.Result()
	}
	task.Discard()
	t.Warnings.Drop()
	defer r.hold(t)()
	return skip(t, fmt.Errorf("skipped, because %s has %s", failed[i].name, failed[i].finding))
}

// hold keeps the specification of a target in memory until release is called.
func (r *runner) hold(t load.Target) (release func()) {
	t.Keeper().Hold()
	return func() {
		if len(r.Targets) > 1 { // A result may wait long for those before it, so its specification leaves memory now.
			discard(t)
			r.garbage.sweep()
		}
	}
}

// check answers a target.
func (r *runner) check(ctx context.Context, t load.Target) Result {
	defer r.hold(t)()
	if check.HasEffects(t) && ahead.ShareOf(ctx).GiveUp() {
		return Result{}
	}
	result := Result{Name: t.Spec.Name, Target: &t}
	if isSearch(t) {
		if result.Report, result.Err = r.checker.Plan(t).Run(ctx); result.Err == nil {
			result.Code = result.Report.Code
		}
		if result.Err == nil && result.Report.IsFresh {
			result.Target = freshOf(t)
		}
		return result
	}
	request := proofRequest(t)
	request.Cache = r.checker.Cache
	if result.Proof, result.Err = prove.Run(ctx, request); result.Err == nil {
		result.Code = result.Proof.Code
	}
	return result
}

// freshOf returns the target of a fresh report. It keeps the address of the spec, which identifies a result in its batch.
func freshOf(t load.Target) *load.Target {
	fresh := *t.Fresh
	*t.Spec, fresh.Spec = *fresh.Spec, t.Spec
	return &fresh
}

// take adds the next result to the summary and emits it. It reports whether the batch goes on.
func (r *runner) take(result Result) bool {
	if result.Err != nil && !result.Skipped {
		code, inModule := load.ModuleCode(result.Err)
		result.Code, result.Fatal = code, !inModule || len(r.Targets) == 1
	}
	r.audits.Record(result.Target.Spec, result.Report, result.Proof, result.Code)
	r.summary.addSpec(result)
	r.done++
	if result.Code != judge.OK && finding(result) != "" {
		r.failed = append(r.failed, failedSpec{result.Name, finding(result), result.Target})
	}
	if report := result.Report; report != nil {
		r.summary.Interrupted = report
		wasStopped := report.Interrupted() || report.WideningStopped
		r.incomplete = r.incomplete || wasStopped || r.checker.RunDir != nil
	}
	if r.err = r.emit(result); r.err == nil && result.Fatal {
		r.err = result.Err
	}
	return r.err == nil
}

// noteInterrupt gives the summary the code of an interrupt that has left work undone.
func (r *runner) noteInterrupt(ctx context.Context) {
	s := &r.summary
	if s.NotRun = len(r.Targets) - r.done; ctx.Err() != nil && (s.NotRun > 0 || r.incomplete) {
		s.Code = judge.Worse(s.Code, judge.Interrupted)
	} else {
		s.Interrupted = nil
	}
}
