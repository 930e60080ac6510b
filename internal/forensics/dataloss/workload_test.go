package dataloss_test

import (
	"bufio"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	workloadBrokers    = 12
	workloadController = 100
	workloadLoss       = 952 // records
)

// workload writes the INFO logs of a Kafka 4.1 cluster, rotated hourly.
type workload struct {
	t          testing.TB
	dir        string
	random     *rand.Rand
	now        time.Time
	bytes      int64
	logs       map[string]*workloadLog
	partitions []*workloadPartition
}

type workloadLog struct {
	*bufio.Writer
	file *os.File
}

type workloadPartition struct {
	topic, topicID, name                       string
	index, leader, leaderEpoch, partitionEpoch int
	replicas, isr                              []int
	end                                        int64
}

// writeWorkload writes at least size bytes of logs and returns their size. The
// logs start in the middle of the cluster's life. Rolling restarts produce half
// of the bytes, and segment rolls and consumer groups produce the other half.
// At the end, an unclean election loses records of the first partition.
func writeWorkload(t testing.TB, dir string, partitions int, size int64) int64 {
	w := &workload{t: t, dir: dir, random: rand.New(rand.NewPCG(1, 2)), logs: map[string]*workloadLog{},
		now: time.Date(2026, 3, 1, 20, 0, 0, 0, time.UTC)}
	w.log(workloadController, "controller", "QuorumController", "[QuorumController id=%d] Becoming the active controller at epoch 7, next write offset 90001.", workloadController)
	for i := range partitions {
		p := &workloadPartition{topic: fmt.Sprintf("events.%03d", i/50), topicID: fmt.Sprintf("q7Vr1F7SISzcCvL3ZD%03dA", i/50), index: i % 50,
			leaderEpoch: 40, partitionEpoch: 100, replicas: w.random.Perm(workloadBrokers)[:3], end: w.random.Int64N(1 << 36)}
		p.name, p.isr, p.leader = fmt.Sprintf("%s-%d", p.topic, p.index), p.replicas, p.replicas[1]
		w.partitions = append(w.partitions, p)
		w.elect(p, p.replicas[0])
	}
	for broker, cost := 0, int64(0); w.bytes+cost < size; broker = (broker + 1) % workloadBrokers {
		before := w.bytes
		w.restart(broker)
		cost = w.bytes - before
		w.routine(min(size, w.bytes+cost))
	}
	w.routine(size)
	w.lose(w.partitions[0])
	w.routine(w.bytes + 100_000)
	w.rotate("")
	return w.bytes
}

func (w *workload) log(node int, file, logger, format string, args ...any) {
	next := w.now.Add(time.Duration(w.random.IntN(8000)) * time.Microsecond)
	if next.Hour() != w.now.Hour() {
		w.rotate(w.now.Format(".2006-01-02-15"))
	}
	w.now = next
	name := fmt.Sprintf("node-%d/%s.log", node, file)
	if w.logs[name] == nil {
		path := filepath.Join(w.dir, name)
		w.check(os.MkdirAll(filepath.Dir(path), 0o700))
		f, err := os.Create(path)
		w.check(err)
		w.logs[name] = &workloadLog{bufio.NewWriterSize(f, 1<<16), f}
	}
	n, err := fmt.Fprintf(w.logs[name], "[%s] INFO %s (%s)\n", w.now.Format("2006-01-02 15:04:05,000"), fmt.Sprintf(format, args...), workloadPackages[logger]+logger)
	w.check(err)
	w.bytes += int64(n)
}

var workloadPackages = map[string]string{
	"QuorumController": "org.apache.kafka.controller.", "ReplicationControlManager": "org.apache.kafka.controller.",
	"UnifiedLog": "org.apache.kafka.storage.internals.log.", "ProducerStateManager": "org.apache.kafka.storage.internals.log.",
	"BrokerServer": "kafka.server.", "ReplicaFetcherThread": "kafka.server.", "LogManager": "kafka.log.", "Partition": "kafka.cluster.",
	"AppInfoParser": "org.apache.kafka.common.utils.", "GroupMetadataManager": "org.apache.kafka.coordinator.group.", "logger": "state.change.",
}

func (w *workload) check(err error) {
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *workload) rotate(suffix string) {
	for _, l := range w.logs {
		w.check(errors.Join(l.Flush(), l.file.Close(), os.Rename(l.file.Name(), l.file.Name()+suffix)))
	}
	clear(w.logs)
}

func joinBrokers(ids []int, separator string) string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(ids), "[]"), " ", separator)
}

func (w *workload) elect(p *workloadPartition, leader int) {
	p.leaderEpoch++
	p.partitionEpoch++
	w.log(leader, "state-change", "logger", "[Broker id=%d] Leader %s with topic id Some(%s) starts at leader epoch %d from offset %d with partition epoch %d, high watermark %[5]d, ISR [%[7]s], adding replicas [] and removing replicas [] . Previous leader Some(%d) and previous leader epoch was %d.",
		leader, p.name, p.topicID, p.leaderEpoch, p.end, p.partitionEpoch, joinBrokers(p.isr, ","), p.leader, p.leaderEpoch-1)
	p.leader = leader
	for _, b := range p.isr {
		if b != leader {
			w.follow(p, b, p.end+max(0, w.random.Int64N(100)-90), p.end)
		}
	}
}

// follow makes a broker a follower, which truncates any records that the leader lacks.
func (w *workload) follow(p *workloadPartition, broker int, end, highWatermark int64) {
	w.log(broker, "state-change", "logger", "[Broker id=%d] Follower %s starts at leader epoch %d from offset %d with partition epoch %d and high watermark %d. Current leader is %d. Previous leader Some(%[7]d) and previous leader epoch was %[3]d.",
		broker, p.name, p.leaderEpoch, end, p.partitionEpoch, highWatermark, p.leader)
	if end > p.end {
		w.log(broker, "server", "ReplicaFetcherThread", "[ReplicaFetcher replicaId=%d, leaderId=%d, fetcherId=0] Truncating partition %s with TruncationState(offset=%d, completed=true) due to leader epoch and offset EpochEndOffset(errorCode=0, partition=%d, leaderEpoch=%d, endOffset=%[4]d)",
			broker, p.leader, p.name, p.end, p.index, p.leaderEpoch-1)
		w.log(broker, "server", "UnifiedLog", "[UnifiedLog partition=%s, dir=/var/lib/kafka/data] Truncating to offset %d", p.name, p.end)
	}
}

func (w *workload) changeISR(p *workloadPartition, isr []int) {
	p.partitionEpoch++
	if len(isr) > len(p.isr) {
		w.log(p.leader, "server", "Partition", "[Partition %s broker=%d] ISR updated to %s  and version updated to %d", p.name, p.leader, joinBrokers(isr, ","), p.partitionEpoch)
	}
	p.isr = isr
	state := fmt.Sprintf("%s with topic id Some(%s) and partition state LeaderAndIsrPartitionState(topicName='%s', partitionIndex=%d, controllerEpoch=-1, leader=%d, leaderEpoch=%d, isr=[%s], partitionEpoch=%d, replicas=[%s], addingReplicas=[], removingReplicas=[], isNew=false, leaderRecoveryState=0)",
		p.name, p.topicID, p.topic, p.index, p.leader, p.leaderEpoch, joinBrokers(isr, ", "), p.partitionEpoch, joinBrokers(p.replicas, ", "))
	for _, b := range isr {
		if b == p.leader {
			w.log(b, "state-change", "logger", "[Broker id=%d] Skipped the become-leader state change for %s since it is already the leader with leader epoch %d. Current high watermark %d, ISR [%s], adding replicas [] and removing replicas [].", b, state, p.leaderEpoch, p.end, joinBrokers(isr, ","))
		} else {
			w.log(b, "state-change", "logger", "[Broker id=%d] Skipped the become-follower state change for %s since it is already a follower with leader epoch %d.", b, state, p.leaderEpoch)
		}
	}
}

// restart stops and starts a broker, and then restores the preferred leaders.
func (w *workload) restart(broker int) {
	transition := func(from, to string) {
		w.log(broker, "server", "BrokerServer", "[BrokerServer id=%d] Transition from %s to %s", broker, from, to)
	}
	hosted := slices.DeleteFunc(slices.Clone(w.partitions), func(p *workloadPartition) bool { return !slices.Contains(p.replicas, broker) })
	transition("STARTED", "SHUTTING_DOWN")
	for _, p := range hosted {
		p.end += w.random.Int64N(1e6)
		if others := slices.DeleteFunc(slices.Clone(p.isr), func(b int) bool { return b == broker }); p.leader == broker {
			p.isr = others
			w.elect(p, others[0])
		} else {
			w.changeISR(p, others)
		}
	}
	transition("SHUTTING_DOWN", "SHUTDOWN")
	transition("SHUTDOWN", "STARTING")
	w.log(broker, "server", "LogManager", "Skipping recovery of %d logs from /var/lib/kafka/data since clean shutdown file was found", len(hosted))
	for i, p := range hosted {
		w.log(broker, "server", "UnifiedLog", "[LogLoader partition=%s, dir=/var/lib/kafka/data] Loading producer state till offset %d", p.name, p.end)
		w.log(broker, "server", "LogManager", "Completed load of Log(dir=/var/lib/kafka/data/%s, topicId=%s, topic=%s, partition=%d, highWatermark=0, lastStableOffset=0, logStartOffset=0, logEndOffset=%d) with 9 segments, local-log-start-offset 0 and log-end-offset %[5]d in %dms (%d/%d completed in /var/lib/kafka/data)",
			p.name, p.topicID, p.topic, p.index, p.end, w.random.IntN(200), i+1, len(hosted))
	}
	for _, p := range hosted {
		w.log(broker, "server", "Partition", "[Partition %s broker=%d] Log loaded for partition %[1]s with initial high watermark %[3]d", p.name, broker, p.end)
		w.follow(p, broker, p.end, p.end)
	}
	transition("STARTING", "STARTED")
	w.log(broker, "server", "AppInfoParser", "Kafka version: 4.1.1")
	for _, p := range hosted {
		p.end += w.random.Int64N(1e4)
		if w.changeISR(p, p.replicas); p.replicas[0] == broker {
			w.elect(p, broker)
		}
	}
}

// routine writes lines that do not concern replication until the logs have the given size.
func (w *workload) routine(size int64) {
	for w.bytes < size {
		p := w.partitions[w.random.IntN(len(w.partitions))]
		p.end += w.random.Int64N(1e6)
		for _, b := range p.replicas {
			w.log(b, "server", "UnifiedLog", "[LocalLog partition=%s, dir=/var/lib/kafka/data] Rolled new log segment at offset %d in %d ms.", p.name, p.end, w.random.IntN(20))
			w.log(b, "server", "ProducerStateManager", "[ProducerStateManager partition=%s] Wrote producer snapshot at offset %d with 3 producer ids in %d ms.", p.name, p.end, w.random.IntN(20))
		}
		w.log(p.leader, "server", "GroupMetadataManager", "[GroupCoordinator id=%d topic=__consumer_offsets partition=%d] Stabilized group %s generation %d with 4 members.", p.leader, p.index, p.topic, w.random.IntN(1000))
	}
}

// lose elects a replica that lacks the last committed records.
func (w *workload) lose(p *workloadPartition) {
	inSync, lagging := p.replicas[:2], p.replicas[2]
	w.changeISR(p, inSync)
	w.log(workloadController, "controller", "ReplicationControlManager", "[QuorumController id=%d] UNCLEAN partition change for %s with topic ID %s: isr: [%s] -> [%d], leader: %d -> %[5]d, leaderEpoch: %[7]d -> %d, partitionEpoch: %d -> %d",
		workloadController, p.name, p.topicID, joinBrokers(inSync, ", "), lagging, p.leader, p.leaderEpoch, p.leaderEpoch+1, p.partitionEpoch, p.partitionEpoch+1)
	p.isr = []int{lagging}
	w.elect(p, lagging)
	for _, b := range inSync {
		w.follow(p, b, p.end+workloadLoss, p.end+workloadLoss)
		w.changeISR(p, append(p.isr, b))
	}
}
