package replicatest

import (
	"math/rand/v2"
	"reflect"
	"slices"
)

const (
	walkLength     = 60
	maxWalkRecords = maxRecords - 2*maxProbes
	maxWalkLEO     = 7
	phaseLength    = 20 // the steps after which a walk draws new weights
)

// baseWeights are the relative frequencies of the steps. A step that is seldom enabled has a higher one.
var baseWeights = [opSettle]float64{
	opProduce: 3, opReplicate: 8, opLoseFetchResponse: 1.5, opRespond: 2, opDeliverFetch: 4, opLearn: 4,
	opAlterPartition: 3, opAnswer: 3, opTick: 0.7, opReconnect: 3, opRestart: 3,
	opExpire: 0.6, opShrink: 0.6, opElect: 0.15, opFetch: 0.4, opDelayFetch: 0.3,
	opLoseRequest: 0.4, opLoseAnswer: 0.8, opKill: 0.1, opPowerFailure: 0.15,
	opDeliverCall: 3, opLoseResponse: 0.3, opSetMinISR: 0.6,
}

// callFaultRates are the shares of the steps that delay or lose their calls. Each phase of a walk has one of them.
var callFaultRates = [...]float64{0, 0.05, 0.1, 0.4}

// walker takes random walks.
type walker struct {
	*cluster
	random    *rand.Rand
	weights   [opSettle]float64
	total     float64
	faultRate float64
	active    []ID // the brokers that take steps
	slow      ID   // this broker seldom takes a step that is not a fault
}

func newWalker(c *cluster) *walker {
	return &walker{cluster: c, random: rand.New(rand.NewPCG(c.config.Seed, uint64(c.minISR)))}
}

// walk takes one walk on new nodes. Two thirds of the walks end with a recovery check.
func (k *walker) walk() *run {
	r := k.newRunWith(k.drawCallFault()) // It has the fault rate of the previous walk.
	k.chooseActive(r)
	varies := k.random.IntN(4) != 0
	for i := 0; i < walkLength && !r.fails(); i++ {
		if i%phaseLength == 0 {
			k.drawWeights(varies)
		}
		for !r.take(k.draw(r)) { // Every cluster can take some step, if only an expiration or a restart.
		}
	}
	switch recovery := [...]op{opSettle, opQuiesce}[k.random.IntN(2)]; k.random.IntN(3) {
	case 0:
		k.settle(&r.world, step{op: recovery}, nil)
	case 1:
		k.settle(&r.world, step{op: recovery, arg: uint8(k.drawBrokers(k.all))}, nil)
	}
	return r
}

// chooseActive often lets the sessions of some brokers of a large cluster expire for a whole walk.
// The ISR would otherwise seldom fall below min ISR.
func (k *walker) chooseActive(r *run) {
	k.active = k.brokers
	count := max(3, k.minISR+1)
	if len(k.brokers) <= count || k.random.IntN(3) == 0 {
		return
	}
	shuffled := slices.Clone(k.brokers)
	k.random.Shuffle(len(shuffled), reflect.Swapper(shuffled))
	k.active = shuffled[:count]
	for _, b := range shuffled[count:] {
		r.take(step{op: opExpire, broker: b})
	}
}

// drawWeights makes some steps rare and others frequent, so that the walks differ in kind.
func (k *walker) drawWeights(varies bool) {
	k.weights, k.total, k.slow = baseWeights, 0, NoLeader
	if !k.config.NoLateFetches {
		k.faultRate = callFaultRates[k.random.IntN(len(callFaultRates))]
	}
	if k.config.MinISRChanges == 0 {
		k.weights[opSetMinISR] = 0
	}
	for o, weight := range k.weights {
		if varies && weight > 0 {
			k.weights[o] *= [...]float64{0.1, 1, 1, 3}[k.random.IntN(4)]
		}
		k.total += k.weights[o]
	}
	if varies {
		k.slow = ID(k.random.IntN(len(k.brokers) + 1))
	}
}

// draw returns a step that may be disabled.
func (k *walker) draw(r *run) step {
	for {
		s := step{op: k.drawOp(), broker: k.drawBroker()}
		switch {
		case s.op.canElect():
			if preferred := k.drawBroker(); preferred != s.broker {
				s.arg = uint8(preferred)
			}
		case s.op == opShrink:
			s.arg = uint8(k.drawBrokers(k.all &^ only(s.broker)))
		case s.op == opSetMinISR:
			return step{op: s.op, arg: uint8(k.config.MinISR[k.random.IntN(len(k.config.MinISR))])}
		case s.op == opDeliverCall:
			s.arg = uint8(k.drawBroker())
		case s.op == opPowerFailure:
			s.arg = uint8(k.random.IntN(r.view(s.broker).leo + 1))
		case s.op == opProduce && r.world.records >= maxWalkRecords:
			continue
		}
		if !k.isUnpromising(r, s) || k.random.IntN(12) == 0 {
			return s.withFault(k.drawCallFault())
		}
	}
}

func (k *walker) drawCallFault() callFault {
	if k.random.Float64() >= k.faultRate {
		return callFault{}
	}
	return callFault{to: k.drawBrokers(k.all), isLoss: k.random.IntN(2) == 0}
}

// isUnpromising reports whether a step should be rare, usually because correct code ignores it.
func (k *walker) isUnpromising(r *run, s step) bool {
	if s.broker == k.slow && !s.op.isFault() {
		return true
	}
	v := r.view(s.broker)
	switch s.op {
	case opProduce:
		return v.leader != s.broker || v.leo >= maxWalkLEO
	case opReplicate, opLoseFetchResponse, opFetch, opDelayFetch:
		return v.leader == s.broker || v.leader == NoLeader
	case opDeliverFetch: // A late request matters most to a broker that leads in a later epoch.
		delayed := k.queues.items[r.world.link(s.broker).delayed]
		return len(delayed) > 0 && !r.leadsInNewEpoch(delayed[0].to, s.broker)
	}
	return false
}

// leadsInNewEpoch reports whether a broker leads, and in another epoch than when the follower's fetch was delayed.
func (r *run) leadsInNewEpoch(b, follower ID) bool {
	if r.view(b).leader != b {
		return false
	}
	for i := len(r.entries) - 1; i >= 0; i-- {
		if e := &r.entries[i]; e.op == opDelayFetch && e.broker == follower {
			return r.cluster.view(&e.after, follower).epoch != r.view(b).epoch
		}
	}
	return false
}

func (k *walker) drawOp() op {
	rest := k.random.Float64() * k.total
	for o, weight := range k.weights {
		if rest -= weight; rest < 0 {
			return op(o)
		}
	}
	return opReplicate
}

func (k *walker) drawBroker() ID { return k.active[k.random.IntN(len(k.active))] }

// drawBrokers returns a subset that is not empty.
func (k *walker) drawBrokers(from brokerSet) brokerSet {
	for {
		if subset := brokerSet(k.random.Uint32()) & from; subset != 0 {
			return subset
		}
	}
}
