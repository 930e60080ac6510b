package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"time"

	"mc/brokers/cluster/internal/campaign"
)

type partitionState struct {
	leader, epoch int32
	replicas, isr []int32
}

// view returns the partitions as the running brokers see them, and whether they all
// agree on the current topics. Without a running broker, the view is empty.
func (t *trial) view(ctx context.Context) (view map[partitionID]partitionState, agreed bool) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	for _, n := range t.brokers {
		if !t.runs(n) {
			continue
		}
		topics, err := t.clients.metadata(ctx, n)
		if err != nil || len(topics) != len(t.topicIDs) {
			return nil, false
		}
		own := map[partitionID]partitionState{}
		for _, topic := range topics {
			if topic.TopicID != t.topicIDs[*topic.Topic] {
				return nil, false
			}
			for _, p := range topic.Partitions {
				own[partitionID{topic.TopicID, p.Partition}] = partitionState{p.Leader, p.LeaderEpoch, p.Replicas, p.ISR}
			}
		}
		if view != nil && !reflect.DeepEqual(view, own) {
			return nil, false
		}
		view = own
	}
	return view, true
}

func (t *trial) runs(n *node) bool { return n.up() && t.faults[n.id].Kind != campaign.Pause }

// settle waits until the partitions have stopped changing, which also gives the producers
// time to write. In a healthy cluster, it first waits for every replica to join the ISR.
func (t *trial) settle(ctx context.Context, healthy bool) error {
	const quiet, catchUp = 2 * time.Second, 40 * time.Second
	var last map[partitionID]partitionState
	began, changed := time.Now(), time.Now()
	return poll(ctx, startTimeout, func() bool {
		view, agreed := t.view(ctx)
		if !agreed || !reflect.DeepEqual(view, last) {
			last, changed = view, time.Now()
		}
		for _, p := range view {
			// After a severe outage, a partition can stay offline or under-replicated.
			if healthy && (p.leader < 0 || len(p.isr) < len(p.replicas)) && time.Since(began) < catchUp {
				return false
			}
		}
		return time.Since(changed) > quiet
	})
}

// observe audits every partition. It reads the disks and the sizes of the logs
// between two equal views, so that both belong to the same leaders.
func (t *trial) observe(ctx context.Context) (point campaign.Point, err error) {
	var ledgers map[partitionID]*campaign.Ledger
	timeout := poll(ctx, startTimeout, func() bool {
		before, agreed := t.view(ctx)
		if !agreed {
			return false
		}
		t.updateLedgers()
		point, ledgers, err = t.audit(before)
		after, agreed := t.view(ctx)
		return err != nil || agreed && reflect.DeepEqual(before, after)
	})
	t.ledgers = ledgers
	return point, errors.Join(err, timeout)
}

// awaitRecords waits until every partition has a record that the first fault could lose.
func (t *trial) awaitRecords(ctx context.Context) error {
	partitions := 0
	for _, topic := range t.schedule.Topics {
		partitions += topic.Partitions
	}
	return poll(ctx, startTimeout, func() bool {
		t.updateLedgers()
		return len(t.ledgers) == partitions
	})
}

func (t *trial) updateLedgers() {
	for _, a := range t.producers.take() {
		t.ledger(a.partition).Acknowledge(a.offset, a.value)
	}
}

func (t *trial) ledger(id partitionID) *campaign.Ledger {
	if t.ledgers[id] == nil {
		t.ledgers[id] = &campaign.Ledger{}
	}
	return t.ledgers[id]
}

// audit returns the current point, and the ledgers to continue with if the point is used.
func (t *trial) audit(view map[partitionID]partitionState) (campaign.Point, map[partitionID]*campaign.Ledger, error) {
	point := campaign.Point{Time: time.Now(), LogBytes: map[string]int64{}, Partitions: map[string]campaign.Audit{}}
	ledgers := map[partitionID]*campaign.Ledger{}
	for _, topic := range t.schedule.Topics {
		for p := range topic.Partitions {
			id, name := partitionID{t.topicIDs[topic.Name], int32(p)}, fmt.Sprintf("%s-%d", topic.Name, p)
			leader := -1
			if state, known := view[id]; known {
				leader = int(state.leader)
			}
			replicas, err := t.readReplicas(name, leader)
			if err != nil {
				return point, nil, err
			}
			ledgers[id] = t.ledger(id).Clone()
			a := ledgers[id].Audit(replicas)
			a.Leader, a.ISR = leader, view[id].isr
			point.Partitions[name] = a
		}
	}
	for name, path := range t.logFiles() {
		info, err := os.Stat(path)
		if err != nil {
			return point, nil, err
		}
		point.LogBytes[name] = info.Size()
	}
	return point, ledgers, nil
}

// readReplicas reads every copy of a partition, including those on failed disks.
func (t *trial) readReplicas(partition string, leader int) (replicas []campaign.Replica, err error) {
	for _, n := range t.brokers {
		for disk := range campaign.Disks {
			for _, suffix := range []string{"", failedSuffix} {
				dir := filepath.Join(n.disk(disk)+suffix, partition)
				if len(segments(dir)) == 0 {
					continue
				}
				r, err := readReplica(dir)
				if err != nil {
					return nil, err
				}
				r.Leader, r.Failed = n.id == leader && t.runs(n), suffix != ""
				replicas = append(replicas, r)
			}
		}
	}
	return replicas, nil
}
