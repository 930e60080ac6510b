package main

// This file has the producer that writes while an operator follows the steps of mc assess.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	writeInterval = 200 * time.Millisecond
	leaderChange  = 15 * time.Second // half a session, which a change of leader must not wait for
)

// A writer sends acks=all records without retries. Its counts cover the time since its first acknowledgment after start.
type writer struct {
	c            *cluster
	sent         int
	acknowledged []string

	last     time.Time // of the latest acknowledgment
	longest  time.Duration
	rejected int // for a lack of in-sync replicas
}

// write offers a new record to each broker until one acknowledges it.
func (w *writer) write(ctx context.Context) bool {
	w.sent++
	value := fmt.Sprint("w", w.sent)
	for _, n := range w.c.all()[1:] {
		ctx, stop := context.WithTimeout(ctx, 5*time.Second)
		_, err := w.c.clients.produce(ctx, n, -1, []string{value})
		stop()
		wasAvailable := !w.last.IsZero()
		if wasAvailable {
			w.longest = max(w.longest, time.Since(w.last))
		}
		if err == nil {
			w.acknowledged, w.last = append(w.acknowledged, value), time.Now()
			return true
		}
		if wasAvailable && (errors.Is(err, kerr.NotEnoughReplicas) || errors.Is(err, kerr.NotEnoughReplicasAfterAppend)) {
			w.rejected++
		}
	}
	return false
}

// start writes in the background until the caller calls stop.
func (w *writer) start(ctx context.Context) (stop func()) {
	w.last, w.longest, w.rejected = time.Time{}, 0, 0
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(writeInterval) {
			w.write(ctx)
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// judge fails if a record is lost, or if a step has blocked the writes.
func (w *writer) judge(t *testing.T) {
	records, _, err := w.c.clients.readAll(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	lost := slices.DeleteFunc(slices.Clone(w.acknowledged), func(value string) bool {
		return slices.ContainsFunc(records, func(r *kgo.Record) bool { return string(r.Value) == value })
	})
	report := t.Logf
	if len(lost) > 0 || w.rejected > 0 || w.longest > leaderChange {
		report = t.Errorf
	}
	report("%d records acknowledged, %d lost, %d rejected for a lack of replicas; the longest pause took %.1f s",
		len(w.acknowledged), len(lost), w.rejected, w.longest.Seconds())
}
