package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mc/brokers/cluster/internal/campaign"
)

// startTimeout limits every wait for a node. It is generous, because the machine may be busy.
const startTimeout = 3 * time.Minute

func (t *trial) apply(ctx context.Context, s campaign.Step) error {
	switch s.Action {
	case campaign.Inject:
		return t.inject(ctx, s.Faults)
	case campaign.Restore:
		return t.restore(s.Faults)
	case campaign.Reassign:
		return t.reassign(ctx)
	case campaign.Recreate:
		return t.deleteTopic(ctx, campaign.RecreatedTopic, true)
	case campaign.Delete:
		return t.deleteTopic(ctx, campaign.DeletedTopic, false)
	case campaign.Create:
		return t.createMissing(ctx, campaign.DeletedTopic)
	case campaign.BackUp:
		return t.backUp()
	case campaign.LoseMetadata:
		return t.replaceMetadata(ctx, map[string][16]byte{}, t.formatController)
	case campaign.RollBack:
		return t.replaceMetadata(ctx, t.backupIDs, func() error { return os.Rename(t.controllerBackup(), t.controllerData()) })
	case campaign.Rejoin:
		return t.rejoin()
	case campaign.ElectPreferred:
		return t.electAll(ctx, 0)
	case campaign.ElectUnclean:
		return t.electAll(ctx, 1)
	}
	return fmt.Errorf("unknown action %q", s.Action)
}

// inject causes the faults at once, and waits until the cluster has noticed each.
// Before that, no log can show a fault.
func (t *trial) inject(ctx context.Context, faults []campaign.Fault) error {
	var noticed []func() bool
	for _, f := range faults {
		n := t.brokers[f.Broker]
		t.faults[f.Broker] = f
		fenced := logs(filepath.Join(t.controller.dir, "controller.log"), fmt.Sprintf(`Fencing broker %d\b`, n.id))
		var err error
		switch f.Kind {
		case campaign.Stop:
			noticed = append(noticed, func() bool { return !n.up() })
			err = n.signal(syscall.SIGTERM)
		case campaign.Pause:
			noticed = append(noticed, fenced)
			err = n.signal(syscall.SIGSTOP)
		case campaign.FailRepair, campaign.FailReplace:
			noticed = append(noticed, logs(n.log(), `Stopping serving logs in dir`))
			err = failDir(n.disk(f.Disk))
		case campaign.Kill, campaign.Cut, campaign.Replace:
			noticed = append(noticed, fenced)
			err = n.signal(syscall.SIGKILL)
		}
		if err != nil {
			return err
		}
	}
	for _, done := range noticed {
		if err := poll(ctx, startTimeout, done); err != nil {
			return fmt.Errorf("the cluster did not notice the fault: %w", err)
		}
	}
	for _, f := range faults {
		if err := t.damage(f); err != nil {
			return err
		}
	}
	return nil
}

// damage removes the data that a fault destroys on a killed broker.
func (t *trial) damage(f campaign.Fault) error {
	n := t.brokers[f.Broker]
	switch f.Kind {
	case campaign.Cut:
		n.end()
		lose := func(batches int) int { return int(t.random.Float64() * float64(batches+1)) }
		return errors.Join(cutTails(n.disk(0), lose), cutTails(n.disk(1), lose))
	case campaign.Replace:
		n.end()
		return n.formatDir(n.disk(f.Disk))
	}
	return nil
}

// logs returns a function that reports whether the file has gained a match of the pattern.
func logs(path, pattern string) func() bool {
	re := regexp.MustCompile(pattern)
	before, _ := os.ReadFile(path) // an unreadable log never matches, so the wait for it fails
	return func() bool {
		text, _ := os.ReadFile(path)
		return len(text) > len(before) && re.Match(text[len(before):])
	}
}

var errTimeout = errors.New("timed out")

func poll(ctx context.Context, within time.Duration, done func() bool) error {
	for end := time.Now().Add(within); !done(); time.Sleep(250 * time.Millisecond) {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if time.Now().After(end) {
			return errTimeout
		}
	}
	return nil
}

// restore ends the faults, and waits until their brokers run.
func (t *trial) restore(faults []campaign.Fault) error {
	for _, f := range faults {
		if err := t.restoreOne(f); err != nil {
			return err
		}
		delete(t.faults, f.Broker)
	}
	for _, f := range faults {
		if err := t.brokers[f.Broker].ready(startTimeout); err != nil {
			return err
		}
	}
	return nil
}

func (t *trial) restoreOne(f campaign.Fault) error {
	n := t.brokers[f.Broker]
	switch f.Kind {
	case campaign.Pause:
		return n.signal(syscall.SIGCONT)
	case campaign.FailRepair, campaign.FailReplace:
		if n.signal(syscall.SIGTERM) == nil && !n.ended(time.Minute) {
			n.end()
		}
		mend := repairDir
		if f.Kind == campaign.FailReplace {
			mend = n.formatDir
		}
		if err := mend(n.disk(f.Disk)); err != nil {
			return err
		}
	}
	return t.start(n)
}

// admin sends a request to the controller.
func (t *trial) admin(ctx context.Context, r kmsg.Request) (kmsg.Response, error) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	return t.clients.ask(ctx, t.controller, r)
}

func (t *trial) createTopic(ctx context.Context, topic campaign.Topic) error {
	rt := kmsg.CreateTopicsRequestTopic{Topic: topic.Name, NumPartitions: -1, ReplicationFactor: -1}
	for p := range topic.Partitions {
		rt.ReplicaAssignment = append(rt.ReplicaAssignment,
			kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(p), Replicas: t.drawReplicas(topic.Replicas)})
	}
	for name, value := range topic.Config {
		rt.Configs = append(rt.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
	}
	r := kmsg.NewPtrCreateTopicsRequest()
	r.Topics = append(r.Topics, rt)
	answer, err := t.admin(ctx, r)
	if err != nil {
		return err
	}
	created := answer.(*kmsg.CreateTopicsResponse).Topics[0]
	if err := kerr.ErrorForCode(created.ErrorCode); err != nil {
		return fmt.Errorf("cannot create topic %s: %w", topic.Name, err)
	}
	t.topicIDs[topic.Name] = created.TopicID
	return nil
}

func (t *trial) drawReplicas(count int) (replicas []int32) {
	for _, b := range t.random.Perm(campaign.Brokers)[:count] {
		replicas = append(replicas, int32(b+1))
	}
	return replicas
}

// deleteTopic deletes a topic and may create it again. The producers wait meanwhile,
// because a produce request to Kafka 3 identifies its topic only by name.
func (t *trial) deleteTopic(ctx context.Context, name string, recreate bool) error {
	t.producers.gate.Lock()
	defer t.producers.gate.Unlock()
	r := kmsg.NewPtrDeleteTopicsRequest()
	r.Topics = []kmsg.DeleteTopicsRequestTopic{{TopicID: t.topicIDs[name]}}
	answer, err := t.admin(ctx, r)
	if err != nil {
		return err
	}
	if err := kerr.ErrorForCode(answer.(*kmsg.DeleteTopicsResponse).Topics[0].ErrorCode); err != nil {
		return err
	}
	i := slices.IndexFunc(t.schedule.Topics, func(topic campaign.Topic) bool { return topic.Name == name })
	t.updateLedgers()
	for p := range int32(t.schedule.Topics[i].Partitions) {
		delete(t.ledgers, partitionName(name, p))
	}
	delete(t.topicIDs, name)
	t.deleted[name] = !recreate
	if recreate {
		if err := t.createTopic(ctx, t.schedule.Topics[i]); err != nil {
			return err
		}
	}
	return poll(ctx, startTimeout, func() bool { _, agreed := t.view(ctx); return agreed })
}

// reassign gives about half of the partitions new replicas. A replicated
// partition may also change its replication factor.
func (t *trial) reassign(ctx context.Context) error {
	r := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	for _, topic := range t.schedule.Topics {
		if _, exists := t.topicIDs[topic.Name]; !exists {
			continue
		}
		rt := kmsg.AlterPartitionAssignmentsRequestTopic{Topic: topic.Name}
		for _, p := range t.random.Perm(topic.Partitions)[:(topic.Partitions+1)/2] {
			count := topic.Replicas
			if count > 1 && t.random.IntN(3) == 0 {
				count = 2 + t.random.IntN(campaign.Brokers-1)
			}
			rt.Partitions = append(rt.Partitions,
				kmsg.AlterPartitionAssignmentsRequestTopicPartition{Partition: int32(p), Replicas: t.drawReplicas(count)})
		}
		r.Topics = append(r.Topics, rt)
	}
	answer, err := t.admin(ctx, r)
	if err != nil {
		return err
	}
	got := answer.(*kmsg.AlterPartitionAssignmentsResponse)
	err = kerr.ErrorForCode(got.ErrorCode)
	for _, topic := range got.Topics {
		for _, p := range topic.Partitions {
			err = errors.Join(err, kerr.ErrorForCode(p.ErrorCode))
		}
	}
	return err
}

// electAll requests an election for every partition. The controller skips those that need or allow none.
func (t *trial) electAll(ctx context.Context, electionType int8) error {
	r := kmsg.NewPtrElectLeadersRequest()
	r.ElectionType = electionType
	answer, err := t.admin(ctx, r)
	if err != nil {
		return err
	}
	return kerr.ErrorForCode(answer.(*kmsg.ElectLeadersResponse).ErrorCode)
}
