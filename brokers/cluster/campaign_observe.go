package main

import (
	"context"
	"errors"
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
func (t *trial) view(ctx context.Context) (view map[string]partitionState, agreed bool) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	for _, n := range t.brokers {
		if !t.runs(n) {
			continue
		}
		topics, err := t.clients.metadata(ctx, n)
		if err != nil || !t.staleBrokers && len(topics) != len(t.topicIDs) {
			return nil, false
		}
		own := map[string]partitionState{}
		for _, topic := range topics {
			if !t.staleBrokers && topic.TopicID != t.topicIDs[*topic.Topic] {
				return nil, false
			}
			for _, p := range topic.Partitions {
				own[partitionName(*topic.Topic, p.Partition)] = partitionState{p.Leader, p.LeaderEpoch, p.Replicas, p.ISR}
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
	var last map[string]partitionState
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
	var ledgers map[string]*campaign.Ledger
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
		if topic.Name != campaign.LateTopic {
			partitions += topic.Partitions
		}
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

func (t *trial) ledger(name string) *campaign.Ledger {
	if t.ledgers[name] == nil {
		t.ledgers[name] = &campaign.Ledger{}
	}
	return t.ledgers[name]
}

// audit returns the current point, and the ledgers to continue with if the point is used.
func (t *trial) audit(view map[string]partitionState) (campaign.Point, map[string]*campaign.Ledger, error) {
	point := campaign.Point{Time: time.Now(), LogBytes: map[string]int64{}, Partitions: map[string]campaign.Audit{}}
	ledgers := map[string]*campaign.Ledger{}
	for _, topic := range t.schedule.Topics {
		for p := range topic.Partitions {
			name := partitionName(topic.Name, int32(p))
			topicID, exists := t.topicIDs[topic.Name]
			if !exists && t.ledgers[name] == nil {
				if t.deleted[topic.Name] {
					point.Partitions[name] = campaign.Audit{Truth: campaign.Deleted, Leader: -1}
				}
				continue
			}
			leader := -1
			if state, known := view[name]; known {
				leader = int(state.leader)
			}
			replicas, err := t.readReplicas(name, topicID, leader)
			if err != nil {
				return point, nil, err
			}
			ledgers[name] = t.ledger(name).Clone()
			a := ledgers[name].Audit(replicas)
			a.Leader, a.ISR = leader, view[name].isr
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

// readReplicas reads every copy of a partition, including those that the cluster cannot
// use: on failed disks, in stray folders, and of a topic that the controller lacks.
func (t *trial) readReplicas(partition string, topicID [16]byte, leader int) (replicas []campaign.Replica, err error) {
	for _, n := range t.brokers {
		for disk := range campaign.Disks {
			live := filepath.Join(n.disk(disk), partition)
			for _, dir := range append(strayFolders(n.disk(disk), partition), live, filepath.Join(n.disk(disk)+failedSuffix, partition)) {
				if len(segments(dir)) == 0 {
					continue
				}
				r, err := readReplica(dir)
				if err != nil {
					return nil, err
				}
				r.Leader = n.id == leader && t.runs(n)
				r.Failed = dir != live || !r.Leader && hasOtherTopic(dir, topicID)
				replicas = append(replicas, r)
			}
		}
	}
	return replicas, nil
}
