package dataloss

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing/fstest"
	"time"
)

// style is how a simulated cluster writes its logs.
type style struct {
	old     bool  // the wording of Kafka 3.0 with ZooKeeper
	coarse  bool  // no milliseconds
	zones   bool  // a different zone and skew on each broker
	console bool  // a second copy of every line
	life    bool  // messages about starts, stops and expired sessions
	minISR2 bool  // min.insync.replicas=2
	patient bool  // a minute passes after a replica joins the ISR
	base    int64 // the offset of the first record
}

type simBroker struct {
	records               []int // each record is unique
	watermark, checkpoint int
	down, crashed, absent bool
	epoch                 int
}

// cluster simulates one partition on brokers 1 to 3. It tracks every record, so
// it knows which committed offsets a later leader lacked.
type cluster struct {
	style
	files                   fstest.MapFS
	now                     time.Time
	brokers                 [4]simBroker
	isr                     []int
	elr                     []int // the replicas that left an ISR that was then below minISR
	leader, epoch, version  int
	topic, rotation, serial int
	committed               []int
	lost                    map[int64]bool
	history                 []string // the steps so far
}

func newCluster(s style) *cluster {
	c := &cluster{style: s, files: fstest.MapFS{}, now: time.Date(2026, 3, 1, 23, 59, 50, 0, time.UTC), lost: map[int64]bool{}}
	c.create()
	return c
}

func (c *cluster) log(id int, file, format string, args ...any) {
	c.now = c.now.Add(40 * time.Millisecond)
	at, layout := c.now, "2006-01-02 15:04:05,000"
	if c.zones && id != simController {
		at = at.Add(time.Duration(id-1) * (-330*time.Minute + 20*time.Second))
	}
	if c.coarse {
		layout = time.DateTime
	}
	names := []string{fmt.Sprintf("k%d/%s.log.%d", id, file, c.rotation)}
	if c.console {
		names = append(names, fmt.Sprintf("k%d/kafkaServer.out", id))
	}
	for _, name := range names {
		if c.files[name] == nil {
			c.files[name] = &fstest.MapFile{}
		}
		c.files[name].Data = fmt.Appendf(c.files[name].Data, "[%s] INFO %s (kafka.Class)\n", at.Format(layout), fmt.Sprintf(format, args...))
	}
}

func (c *cluster) offset(n int) int64 {
	if n == 0 && c.epoch == 0 {
		return 0
	}
	return c.base + int64(n)
}

func (c *cluster) topicID() string { return fmt.Sprintf("Topic%016dA", c.topic) }

func (c *cluster) isrText() string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(c.isr), "[]"), " ", ",")
}

func (c *cluster) create() {
	c.topic++
	c.isr, c.epoch, c.version, c.committed = []int{1, 2, 3}, -1, -1, nil
	for id := 1; id <= 3; id++ {
		c.brokers[id] = simBroker{absent: true}
		c.open(id)
	}
	c.elect(1)
}

func (c *cluster) open(id int) {
	b := &c.brokers[id]
	if !b.absent {
		c.log(id, "server", "Completed load of Log(dir=/d/t-0, topicId=%s, topic=t, partition=0, highWatermark=0, lastStableOffset=0, logStartOffset=0, logEndOffset=%d) with 1 segments", c.topicID(), c.offset(len(b.records)))
	}
	if !c.old {
		c.log(id, "state-change", "[Broker id=%d] Creating new partition t-0 with topic id %s.", id, c.topicID())
	}
	if b.absent {
		settings := ""
		if c.minISR2 {
			settings = "min.insync.replicas=2"
		}
		c.log(id, "server", "Created log for partition t-0 in /d/t-0 with properties {%s}", settings)
	}
	b.down, b.absent, b.epoch, b.watermark = false, false, -1, min(b.checkpoint, len(b.records))
}

func commonPrefix(a, b []int) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

func (c *cluster) elect(leader int) {
	c.leader, c.epoch, c.version = leader, c.epoch+1, c.version+1
	if leader > 0 {
		kept := commonPrefix(c.committed, c.brokers[leader].records)
		for i := kept; i < len(c.committed); i++ {
			c.lost[c.base+int64(i)] = true
		}
		c.committed = c.committed[:kept]
	}
	for id := 1; id <= 3; id++ {
		if !c.brokers[id].down {
			c.takeRole(id)
		}
	}
	c.commit()
}

func (c *cluster) takeRole(id int) {
	b := &c.brokers[id]
	c.log(id, "server", "[ReplicaFetcherManager on broker %d] Removed fetcher for partitions Set(t-0)", id)
	end, watermark := c.offset(len(b.records)), c.offset(b.watermark)
	switch {
	case id == c.leader && c.old:
		c.log(id, "state-change", "[Broker id=%d] Leader t-0 starts at leader epoch %d from offset %d with high watermark %d ISR [%s] addingReplicas [] removingReplicas []. Previous leader epoch was %d.", id, c.epoch, end, watermark, c.isrText(), b.epoch)
	case id == c.leader:
		c.log(id, "state-change", "[Broker id=%d] Leader t-0 with topic id Some(%s) starts at leader epoch %d from offset %d with partition epoch %d, high watermark %d, ISR [%s], adding replicas [] and removing replicas [] . Previous leader None and previous leader epoch was %d.", id, c.topicID(), c.epoch, end, c.version, watermark, c.isrText(), b.epoch)
	case c.old:
		c.log(id, "state-change", "[Broker id=%d] Follower t-0 starts at leader epoch %d from offset %d with high watermark %d. Previous leader epoch was %d.", id, c.epoch, end, watermark, b.epoch)
	default:
		c.log(id, "state-change", "[Broker id=%d] Follower t-0 starts at leader epoch %d from offset %d with partition epoch %d and high watermark %d. Current leader is %d.", id, c.epoch, end, c.version, watermark, c.leader)
	}
	b.epoch = c.epoch
	if c.leader < 0 {
		return
	}
	if n := commonPrefix(b.records, c.brokers[c.leader].records); n < len(b.records) {
		c.log(id, "server", "[UnifiedLog partition=t-0, dir=/d] Truncating to offset %d", c.offset(n))
		b.records, b.watermark, b.checkpoint = b.records[:n], min(b.watermark, n), min(b.checkpoint, n)
	}
}

func (c *cluster) underMinISR() bool { return c.minISR2 && len(c.isr) < 2 }

func (c *cluster) commit() {
	if c.leader < 0 {
		return
	}
	l := &c.brokers[c.leader]
	if c.underMinISR() {
		return
	}
	c.elr = nil
	l.watermark = len(l.records)
	for _, id := range c.isr {
		l.watermark = min(l.watermark, len(c.brokers[id].records))
	}
	c.committed = slices.Clone(l.records[:l.watermark])
}

func (c *cluster) setISR(isr []int) {
	c.elr, c.isr, c.version = c.isr, isr, c.version+1
	c.log(c.leader, "server", "[Partition t-0 broker=%d] ISR updated to %s and version updated to %d", c.leader, c.isrText(), c.version)
	c.commit()
}

// run performs steps such as "write crash2". It skips a step that is not possible.
func (c *cluster) run(script string) *cluster {
	for step := range strings.FieldsSeq(script) {
		verb, id := strings.TrimRight(step, "123"), 0
		if verb != step {
			id = int(step[len(verb)] - '0')
		}
		c.now, c.history = c.now.Add(300*time.Millisecond), append(c.history, step)
		c.step(verb, id)
	}
	return c
}

func (c *cluster) step(verb string, id int) {
	b, inISR := &c.brokers[id], slices.Contains(c.isr, id)
	others := slices.DeleteFunc(slices.Clone(c.isr), func(n int) bool { return n == id })
	switch {
	case verb == "write" && c.leader > 0 && !c.underMinISR():
		c.serial++
		c.brokers[c.leader].records = append(c.brokers[c.leader].records, c.serial)
		c.commit()
	case verb == "fetch" && c.leader > 0 && !b.down:
		b.records, b.watermark = slices.Clone(c.brokers[c.leader].records), c.brokers[c.leader].watermark
		if c.commit(); !inISR {
			c.setISR(append(others, id))
			if c.patient {
				c.now = c.now.Add(time.Minute)
			}
		}
	case verb == "lag" && c.leader > 0 && c.leader != id && inISR:
		c.setISR(others)
	case verb == "checkpoint" && !b.down:
		b.checkpoint = b.watermark
	case verb == "move" && inISR && !b.down && c.leader != id:
		c.elect(id)
	case c.leader < 0 && !b.down && (verb == "unclean" || verb == "elr" && slices.Contains(c.elr, id) && !b.crashed):
		c.isr, c.elr = []int{id}, nil
		c.elect(id)
	case verb == "cut" && b.down && b.crashed: // The broker loses unflushed records.
		b.records = b.records[:len(b.records)/2]
	case verb == "safely" && len(c.isr) > 1: // A crash that another ISR member survives.
		c.step("crash", id)
		c.step("cut", id)
	case (verb == "stop" || verb == "crash" || verb == "fail") && !b.down:
		if b.down, b.crashed = true, verb != "stop"; !b.crashed {
			b.checkpoint = b.watermark
		}
		if verb == "fail" {
			c.log(id, "server", "Stopping serving logs in dir /d")
		} else {
			c.logStop(id)
		}
		switch {
		case c.leader == id && len(others) == 0:
			c.elect(-1)
		case c.leader == id:
			c.elr, c.isr = c.isr, others
			c.elect(others[0])
		case inISR && c.leader > 0:
			c.setISR(others)
		}
	case verb == "restart" && !b.down: // The broker crashes and returns within its session.
		b.down, b.crashed = true, true
		c.step("cut", id)
		c.step("boot", id)
	case verb == "blackout": // All brokers crash, and the controller has fenced only the leader.
		for id := 1; id <= 3; id++ {
			c.brokers[id].down, c.brokers[id].crashed = true, true
		}
		c.logStop(c.leader)
		c.step("cut", c.leader)
	case verb == "wipe" && b.down:
		*b = simBroker{down: true, crashed: true, absent: true}
	case (verb == "start" || verb == "boot") && b.down: // The controller does not elect a broker that only boots.
		c.now = c.now.Add(10 * time.Second)
		if c.life {
			c.log(id, "server", "[BrokerServer id=%d] Starting broker", id)
			c.log(simController, "controller", "[QuorumController id=%d] The request from broker %d to unfence has been granted", simController, id)
		}
		if c.life && b.absent {
			c.log(id, "server", "No logs found to be loaded in /d")
		} else if b.crashed {
			c.log(id, "server", "Recovering 1 logs from /d since no clean shutdown file was found")
		} else {
			c.log(id, "server", "Skipping recovery of 1 logs from /d since clean shutdown file was found")
		}
		c.open(id)
		if c.takeRole(id); inISR && verb == "start" {
			c.elect(id)
		}
	case verb == "elect" && c.leader < 0 && inISR && !b.down:
		c.elect(id)
	case verb == "rotate":
		c.rotation++
	case verb == "recreate" && len(c.isr) == 3:
		for id := 1; id <= 3; id++ {
			c.log(id, "server", "Log for partition t-0 is renamed to /d/t-0.0123456789abcdef0123456789abcdef-delete and is scheduled for deletion")
		}
		c.now = c.now.Add(10 * time.Second)
		c.create()
	}
}

const simController = 9

func (c *cluster) logStop(id int) {
	switch b := &c.brokers[id]; {
	case !c.life:
	case b.crashed:
		c.now = c.now.Add(9 * time.Second)
		c.log(simController, "controller", "[QuorumController id=%d] Fencing broker %d because its session has timed out.", simController, id)
	default:
		c.log(id, "server", "[BrokerServer id=%d] shutting down", id)
		c.log(id, "server", "[ProducerStateManager partition=t-0] Wrote producer snapshot at offset %d with 0 producer ids in 1 ms.", c.offset(len(b.records)))
		c.log(id, "server", "[BrokerServer id=%d] shut down completed", id)
	}
}

// gone returns the committed offsets that no replica has.
func (c *cluster) gone() (offsets []int64) {
	kept := 0
	for _, b := range c.brokers {
		kept = max(kept, commonPrefix(c.committed, b.records))
	}
	for i := kept; i < len(c.committed); i++ {
		offsets = append(offsets, c.base+int64(i))
	}
	return offsets
}

type failer interface{ Fatalf(string, ...any) }

func (c *cluster) analyze(t failer) (*Report, *Partition) {
	r, err := AnalyzeFS(context.Background(), c.files, Options{})
	if err != nil || len(r.Partitions) != 1 {
		t.Fatalf("got %+v, %v", r, err)
	}
	return r, r.Partitions[0]
}
