package dataloss

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

// custody is a partition's chain of custody. A holder is a replica that has
// every committed record. The rule is:
//
//  1. The ISR members at the start of the logs are holders. Another replica
//     becomes a holder when it joins the ISR of a holder.
//  2. A replica stops being a holder when an ISR without it may have
//     acknowledged writes, when it wins an unclean election, and when its log
//     may have changed on disk (see lapses.go).
//  3. Each leader must be a holder. Otherwise the chain is broken, unless a
//     holder later joins the ISR with no record that this leader lacked.
//  4. A holder must remain at the end of the logs, or until a logged deletion.
//
// Leader epochs and partition epochs order these events.
type custody struct {
	// holders maps each holder to the index of its first role in which a lapse counts.
	holders map[int32]int
	links   []*link
	// resumed is a broken link whose leader may never have served. A restarted
	// broker takes its old role while it is still fenced.
	resumed *link
	last    *isrState // the latest state
	led     *isrState // the latest state in which the partition had a leader
}

// isrState is a message that gives the ISR.
type isrState struct {
	*Event
	epoch *epoch
	// order is the partition epoch, or an estimate if the message has none.
	order int32
	role  *role // not nil if the leader takes its role with this message
}

// link is the start of a leader's service.
type link struct {
	*isrState
	// doubt states why the leader is not known to be a holder. It is empty for a holder.
	doubt string
	lapse *lapse
	// holders are the other holders before the link. They can vouch for the leader.
	holders map[int32]int
	first   bool // the logs show no earlier ISR
}

// began returns the time of the unclean election, or else of the link's message.
func (l *link) began() int64 {
	if ep := l.epoch; ep.unclean != nil && l.role == ep.start {
		return ep.at
	}
	return l.at
}

// precedes reports whether a broker took the role before the partition entered s.
func (r *role) precedes(s *isrState) bool {
	switch {
	case r.epoch != s.epoch.number:
		return r.epoch < s.epoch.number
	case r.PartitionEpoch >= 0 && s.PartitionEpoch >= 0:
		return r.PartitionEpoch < s.PartitionEpoch
	}
	// A leader adds a follower to the ISR after the election. A follower cannot
	// then crash and restart within the clocks' error.
	return s.Kind == kafkalog.ISRUpdated && r.at < s.at+minSkew
}

// mayFollow reports whether a broker may have taken the role after the partition left s.
func (r *role) mayFollow(s *isrState) bool {
	return r.epoch > s.epoch.number || r.epoch == s.epoch.number && (r.PartitionEpoch == unknown || r.PartitionEpoch > s.order)
}

// traceCustody applies rules 1 and 2, and lists the leaders for rule 3.
func (t *timeline) traceCustody() {
	t.findLapses()
	c := &t.custody
	for _, ep := range t.epochs {
		slices.SortStableFunc(ep.states, func(a, b isrState) int {
			return cmp.Or(cmp.Compare(a.order, b.order), cmp.Compare(b.rank(), a.rank()))
		})
		for i := range ep.states {
			s := &ep.states[i]
			unseen := t.unseenChanges(s)
			t.dismissUnseen(s, unseen)
			t.admit(s, unseen)
			if ep.leader != kafkalog.NoLeader {
				if s.role != nil || i == 0 && ep.start == nil && ep.leader >= 0 {
					t.lead(s)
				}
				t.dismiss(s)
				c.led = s
			}
			c.last = s
		}
	}
	if ep := t.lastEpoch(); c.last != nil && c.last.epoch != ep {
		end := &isrState{Event: &Event{}, epoch: ep} // No message gives the final ISR.
		t.dismissUnseen(end, t.unseenChanges(end))
	}
	c.confirmResumed()
}

func (s *isrState) rank() int {
	if s.role != nil {
		return 1
	}
	return 0
}

// unseenChanges returns the number of changes before s that the last leader may
// have served under although no message gives their ISR.
func (t *timeline) unseenChanges(s *isrState) int32 {
	last := t.custody.last
	if last == nil || last != t.custody.led {
		return 0
	}
	next, steps := s.PartitionEpoch, int32(1)
	if s.epoch != last.epoch {
		ep := t.between(last.epoch.number, s.epoch.number)[0]
		if next, steps = ep.firstChange, ep.number-last.epoch.number; next == unknown || last.order == unknown {
			return 1
		}
	}
	if last.order == unknown {
		return 0
	}
	return max(0, next-last.order-steps)
}

// endsBelowMinISR reports whether the one change that the logs lack between s and
// an outage cannot have let writes resume. That change would have to expand the
// ISR, and a KRaft controller would then elect the new member before any outage.
func (t *timeline) endsBelowMinISR(s *isrState) bool {
	next := t.byNumber[s.epoch.number+1]
	return next != nil && next.leader == kafkalog.NoLeader && s.order != unknown && next.firstChange == s.order+2 &&
		!t.report.ZooKeeper && t.underMinISR(s)
}

// dismissUnseen removes the holders that an unseen ISR before s may have left behind.
func (t *timeline) dismissUnseen(s *isrState, unseen int32) {
	c := &t.custody
	if unseen > 0 && !t.endsBelowMinISR(c.last) {
		maps.DeleteFunc(c.holders, func(id int32, _ int) bool {
			return id != c.last.epoch.leader && !slices.Contains(s.ISR, id) && !slices.Contains(s.ELR, id)
		})
	}
}

// admit adds the replicas that join the ISR in s, or in the unseen changes
// before it, to the holders.
func (t *timeline) admit(s *isrState, unseen int32) {
	c := &t.custody
	if c.last == nil {
		c.holders = map[int32]int{}
		for _, id := range slices.Concat(s.ISR, s.ELR) {
			c.holders[id] = 0
		}
		return
	}
	for _, id := range s.ISR {
		if slices.Contains(c.last.ISR, id) || len(s.ISR) == 1 && !t.completesReassignment(s) {
			continue
		}
		c.confirmResumed()
		if !slices.ContainsFunc(c.last.ISR, func(member int32) bool { _, ok := c.holders[member]; return ok }) {
			continue
		}
		c.holders[id] = 0
		if r := t.replica(id); r != nil {
			c.holders[id] = sort.Search(len(r.roles), func(i int) bool {
				if unseen > 0 && s.Kind != kafkalog.ISRUpdated {
					return r.roles[i].mayFollow(c.last)
				}
				return !r.roles[i].precedes(s)
			})
			// The leader may have relied on any fetch of its epoch.
			if _, first := r.around(c.last.epoch.number - 1); first != nil && first.index+1 < c.holders[id] && t.mayBeStale(s, id) {
				c.holders[id] = first.index + 1
			}
		}
	}
}

// kip903 is the first release whose ISR changes carry broker epochs.
var kip903 = []int{3, 5, 0}

// mayBeStale reports whether a follower may have joined the ISR in s on the
// strength of a fetch from before its restart. Only KRaft mode with KIP-903
// rejects such a change. Otherwise the follower proves itself by staying in the
// ISR for longer than the leader tolerates lag.
func (t *timeline) mayBeStale(s *isrState, id int32) bool {
	r, leader := t.report, t.custody.last.epoch.leader
	// The follower has restarted, so its log gives its release.
	old := func(version []int) bool { return slices.Compare(version, kip903) < 0 }
	if v := r.versionAt(leader, s.at); !r.ZooKeeper && !old(r.versionAt(id, s.at)) && (v == nil || !old(v)) {
		return false
	}
	// The leader checks for lag at half the limit, and its own crash shows late.
	proven := s.at + r.milliseconds("replica.lag.time.max.ms", 30*second)*3/2 + r.sessionTimeout()
	later := t.between(s.epoch.number-1, math.MaxInt32)
	for _, ep := range later[:min(len(later), maxScan)] {
		if ep != s.epoch && ep.at >= proven {
			return false
		}
		if ep.leader != leader && ep.leader != unknown || slices.ContainsFunc(ep.states, func(next isrState) bool {
			return next.at > s.at && next.at < proven && !slices.Contains(next.ISR, id)
		}) {
			return true
		}
	}
	n := r.in.nodes[leader]
	return len(later) > maxScan || n == nil || min(n.lastNamed, r.endOfPeriod()) < proven
}

// completesReassignment reports whether one change added a replica to the ISR,
// elected it and removed the running leader from the assignment.
func (t *timeline) completesReassignment(s *isrState) bool {
	ep, before := s.epoch, t.custody.last.epoch
	old := t.replica(before.leader)
	if old == nil || ep.unclean != nil || ep.number != before.number+1 || len(s.Adding)+len(s.Removing) > 0 {
		return false
	}
	at, retired := old.retired[before.number]
	return retired && (at-ep.at < minSkew || s.PartitionEpoch == t.custody.last.PartitionEpoch+1)
}

// dismiss removes the holders without which the ISR of s can acknowledge writes.
// The replicas that remain outside the ISR correspond to Kafka's ELR.
func (t *timeline) dismiss(s *isrState) {
	for id := range t.custody.holders {
		if !slices.Contains(s.ISR, id) && !t.underMinISR(s) {
			delete(t.custody.holders, id)
		}
	}
}

func (t *timeline) underMinISR(s *isrState) bool {
	since := s.at - minSkew // The leader may learn of a new setting late.
	if first := t.epochs[0]; first.number == 0 {
		since = max(since, first.at+second)
	}
	// Kafka caps the setting at the number of replicas.
	return len(s.ISR) < t.report.lowestMinISR(t.partition.Topic, s.epoch.leader, since) && len(s.ISR) < len(t.replicasAt(s.epoch))
}

// lead adds the link for a leader. After a broken link, the chain starts again
// from that leader's log.
func (t *timeline) lead(s *isrState) {
	c, ep := &t.custody, s.epoch
	l := &link{isrState: s, first: c.last == nil}
	since, holds := c.holders[ep.leader]
	if s.role != nil {
		l.lapse = s.role.lapseSince(since)
	}
	elected := s.role == ep.start
	switch {
	case elected && ep.unclean != nil:
		l.doubt = doubtUnclean(ep)
	case holds && l.lapse != nil:
		l.doubt = doubtLapse(ep.leader, l.lapse)
	case !holds, elected && s.role != nil && !t.showsEligibility(s):
		l.doubt = doubtISR(ep.leader)
	case elected && c.led != nil && c.led.epoch.leader != ep.leader && t.missedDemotion(c.led.epoch):
		l.doubt = doubtDemotion(c.led.epoch.leader)
		maps.DeleteFunc(c.holders, func(id int32, _ int) bool { return id != c.led.epoch.leader })
	}
	if s.role == nil && l.doubt == "" && !l.first {
		return // The leader may never have learned of its election.
	}
	if r := c.resumed; r != nil && t.report.overlaps(r.began(), 0) && !t.report.overlaps(l.began(), 0) {
		c.links = append(c.links, r) // The period ends with this link.
	}
	c.resumed = nil
	if l.doubt == "" {
		c.links = append(c.links, l)
		return
	}
	if elected {
		ep.risky = true
		if holds && l.lapse != nil {
			ep.recovery = t.replica(ep.leader).roles[l.lapse.role]
		}
		l.holders = maps.Clone(c.holders)
		delete(l.holders, ep.leader)
	}
	c.resumed = l
	if s.role == nil || !s.role.restarted || s.role.served || elected && ep.unclean != nil {
		c.confirmResumed()
	}
}

// confirmResumed adds the link of a leader that has served or is the last one.
func (c *custody) confirmResumed() {
	l := c.resumed
	if l == nil {
		return
	}
	c.links, c.resumed = append(c.links, l), nil
	c.holders[l.epoch.leader] = 0
	if l.role != nil {
		c.holders[l.epoch.leader] = l.role.index + 1
	}
}

// showsEligibility reports whether the logs rule out that the leader left the
// ISR unseen and then won an unclean election, which leaves it alone in the ISR.
func (t *timeline) showsEligibility(s *isrState) bool {
	ep, led := s.epoch, t.custody.led
	switch {
	case ep.number == 0, ep.clean, len(s.ISR) > 1, len(ep.replicas) == 1:
		return true
	case led == nil:
		return t.custody.last != nil || len(t.report.Nodes) == 1 && s.role.restarted && ep.replicas == nil
	case led.epoch.leader == ep.leader:
		return true
	}
	next := t.byNumber[led.epoch.number+1]
	if next == nil || s.PartitionEpoch == unknown || led.PartitionEpoch == unknown {
		return next == ep && !s.role.restarted
	}
	return next.firstChange == led.PartitionEpoch+1 || t.endsBelowMinISR(led)
}

// missedDemotion reports whether the leader of ep was elected again without
// learning that another broker had led in between. Such a leader keeps its
// followers' old offsets and can commit records that they have truncated.
func (t *timeline) missedDemotion(ep *epoch) bool {
	if ep.start == nil || ep.start.restarted || ep.predecessor == nil || ep.predecessor.leader == ep.leader {
		return false
	}
	return ep.start.previous != nil && ep.start.previous.Kind == kafkalog.BecomeLeader
}

// voucher returns the role in which a holder shows that the leader of l had
// every committed record, or nil. It needs the results of findLosses.
func (t *timeline) voucher(l *link) (found *role) {
	if l.role == nil || l.role != l.epoch.start {
		return nil
	}
	if !l.first || len(l.ISR) > 1 {
		for _, id := range slices.Sorted(maps.Keys(l.holders)) {
			if found = t.vouches(l, id, l.holders[id]); found != nil {
				break
			}
		}
		return found
	}
	if l.lapse != nil {
		return nil // The leader itself may have been the only holder.
	}
	// Any other replica may have been the only holder.
	for _, id := range t.replicasAt(l.epoch) {
		if id == l.epoch.leader {
			continue
		}
		if found = t.vouches(l, id, 0); found == nil {
			break
		}
	}
	return found
}

// vouches returns a holder's first role under the leader of l, if the holder's
// log was then no longer than the leader's and entered the ISR unchanged.
func (t *timeline) vouches(l *link, id int32, since int) *role {
	_, r := t.replica(id).around(l.epoch.number - 1)
	if r == nil || r.lapseSince(since) != nil || r.Offset > l.role.Offset || r.truncated || !t.report.in.hasServerLogAt(r.Event) {
		return nil
	}
	later := t.between(l.epoch.number-1, math.MaxInt32)
	for _, ep := range later[:min(len(later), maxScan)] {
		for i := range ep.states {
			if s := &ep.states[i]; slices.Contains(s.ISR, id) {
				// A later lapse would hide a truncation.
				next := t.replica(id).roles
				joined := sort.Search(len(next), func(i int) bool { return !next[i].precedes(s) })
				if joined > r.index && next[joined-1].lapseSince(since) == nil || s == l.isrState && r.epoch == ep.number {
					return r
				}
				return nil
			}
		}
	}
	return nil
}

// checkCustody applies rule 3, and returns the chain up to the end of the period.
func (t *timeline) checkCustody() (chain []Link) {
	links := slices.DeleteFunc(slices.Clone(t.custody.links), func(l *link) bool { return !t.report.overlaps(l.began(), 0) })
	for i, l := range links {
		var voucher *role
		if l.doubt != "" {
			voucher = t.voucher(l)
		}
		broken := l.doubt != "" && voucher == nil && (l.role != nil || l.epoch.unclean != nil || !t.beforeLogs(l.epoch))
		if broken {
			t.reportBreak(l)
		}
		if i >= len(links)-maxLinks || broken && len(chain) < maxLinks {
			chain = append(chain, l.describe(voucher, broken))
		}
	}
	return chain
}

func (t *timeline) reportBreak(l *link) {
	// A holder that has not returned can still vouch for the leader, or truncate.
	var absent []int32
	for _, id := range t.replicasAt(t.lastEpoch()) {
		_, held := l.holders[id]
		if _, next := t.replica(id).around(l.epoch.number - 1); next == nil && id != l.epoch.leader && (held || l.first) {
			absent = append(absent, id)
		}
	}
	until := l.at
	if len(absent) > 0 {
		until = 0
	}
	proven := slices.ContainsFunc(t.findings, func(f finding) bool { return f.class == Committed && f.cause == l.epoch })
	if !t.report.overlaps(l.began(), until) || proven && len(absent) == 0 {
		return
	}
	p, doubt := t.partition, l.doubt
	if l.epoch.unclean != nil || l.lapse != nil && l.lapse.Event != nil {
		p.doubt = cmp.Or(p.doubt, doubt)
	}
	if l.epoch.lastKnown && p.doubt == doubt {
		doubt = "" // The cause has this long text.
	}
	p.addGap(gapBrokenLink(doubt, absent))
}

// checkLastHolder applies rule 4. It returns the missing link, or nil.
func (t *timeline) checkLastHolder() *Link {
	c, p := &t.custody, t.partition
	if c.last == nil {
		if len(p.Gaps) == 0 {
			p.addGap(gapNoLeader)
		}
		return nil
	}
	leader := int32(unknown)
	if len(c.links) > 0 {
		leader = c.links[len(c.links)-1].epoch.leader
	}
	failed := t.failedAt(leader)
	var last *lapse
	remains := false
	for _, id := range slices.Sorted(maps.Keys(c.holders)) {
		if l := t.currentLapse(id); l != nil {
			if last == nil || id == leader {
				last = l
			}
			continue
		}
		// The fault that stopped the leader may have stopped this replica too.
		if failed == 0 && !t.mayHaveCrashed(id) || failed != 0 && id != leader && t.report.outlived(id, failed) {
			return nil
		}
		remains = true
	}
	if remains && p.Unsettled && (p.Risk != nil || len(p.Gaps) > 0) {
		return nil // The outage has its own explanation.
	}
	p.Unsettled = true
	missing := &Link{Broker: leader, LeaderEpoch: t.lastEpoch().number, Broken: true, Summary: doubtSurvivor}
	if remains && failed == 0 {
		missing.Summary = doubtCrash
	} else if last != nil && !remains {
		missing.Broker, missing.Summary, missing.Evidence = last.broker, doubtLastHolder(last, p.Offline), cite(last.Event)
		p.doubt = missing.Summary
	}
	missing.Broker = max(missing.Broker, -1)
	p.addGap(Gap{missing.Summary, collectAfterRecovery})
	return missing
}

// holds reports whether a broker is a holder at the end of the period.
func (t *timeline) holds(id int32) bool {
	_, ok := t.custody.holders[id]
	return ok && t.currentLapse(id) == nil
}
