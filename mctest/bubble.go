package mctest

// This file supports tests inside synctest.Test, where T.Run and T.Deadline panic.

import (
	"fmt"
	"runtime"
	"testing"
)

// inBubble reports whether t belongs to synctest.Test. Package testing shows that only by a panic.
func inBubble(t *testing.T) (is bool) {
	defer func() { is = recover() != nil }()
	t.Deadline()
	return false
}

// subtest is t.Run. Inside a bubble, test reports to t instead.
func subtest(t *testing.T, name string, test func(testing.TB)) {
	if !inBubble(t) {
		t.Run(name, func(t *testing.T) { test(t) })
		return
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		test(inlineTest{t, name})
	}()
	<-done
}

// inlineTest is a subtest whose messages go to its parent. Skipping it ends only its own goroutine.
type inlineTest struct {
	testing.TB
	name string
}

func (t inlineTest) Name() string { return t.TB.Name() + "/" + t.name }

func (t inlineTest) Log(args ...any) { t.Logf("%s", fmt.Sprint(args...)) }

func (t inlineTest) Error(args ...any) { t.Errorf("%s", fmt.Sprint(args...)) }

func (t inlineTest) Skip(args ...any) { t.Skipf("%s", fmt.Sprint(args...)) }

func (t inlineTest) Logf(format string, args ...any) {
	t.TB.Logf("%s: %s", t.name, fmt.Sprintf(format, args...))
}

func (t inlineTest) Errorf(format string, args ...any) {
	t.Logf(format, args...)
	t.Fail()
}

func (t inlineTest) Skipf(format string, args ...any) {
	t.Logf(format, args...)
	runtime.Goexit()
}
