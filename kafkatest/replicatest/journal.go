package replicatest

// journal records one run. A nil journal records nothing.
type journal struct {
	start   world
	entries []entry
	inputs  []delivery // from the creation of the nodes on

	settle   *step // the recovery check, if the run has one
	round    int   // of that check, from 1
	consumed int   // the inputs that belong to the start or to entries
}

// entry is a step that was taken.
type entry struct {
	step
	round  int
	inputs []delivery
	after  world
}

type delivery struct {
	to      ID
	in      input
	outcome *outcome
}

func (j *journal) addInput(to ID, in input, o *outcome) {
	if j != nil {
		j.inputs = append(j.inputs, delivery{to, in, o})
	}
}

func (j *journal) addStep(s step, after *world) {
	if j != nil {
		j.entries = append(j.entries, entry{s, j.round, j.inputs[j.consumed:], *after})
		j.consumed = len(j.inputs)
	}
}

func (j *journal) startRound(recovery step) {
	if j != nil {
		j.settle = new(recovery)
		j.round++
	}
}

// run is a schedule in progress.
type run struct {
	*cluster
	*journal
	world world
}

// newRun starts a run, and ends the cluster's previous one.
func (c *cluster) newRun() *run { return c.newRunWith(callFault{}) }

// newRunWith starts a run with a fault in its first calls. The run begins with opStart if the fault has an effect.
func (c *cluster) newRunWith(fault callFault) *run {
	j := &journal{entries: make([]entry, 0, walkLength)}
	c.journal = j
	j.start = c.start(fault)
	j.consumed = len(j.inputs)
	if fault = fault.within(c.called); fault.to != 0 {
		j.addStep(step{op: opStart, fault: fault}, &j.start)
	}
	return &run{c, j, j.start}
}

// play runs the enabled steps of a schedule, up to the first violation or recovery check.
func (c *cluster) play(steps []step) *run {
	var fault callFault
	if len(steps) > 0 && steps[0].op == opStart && !c.config.NoLateFetches {
		fault = steps[0].fault
	}
	r := c.newRunWith(fault)
	for _, s := range steps {
		if s.op.isRecovery() {
			c.settle(&r.world, s, nil)
			break
		}
		r.take(s)
	}
	return r
}

func (r *run) take(s step) bool { return r.cluster.take(&r.world, s) }

func (r *run) view(id ID) *view { return r.cluster.view(&r.world, id) }

func (r *run) fails() bool { return r.world.violated != noViolation }

// schedule returns the steps that repeat the run. A recovery check is one step, unless it violates a safety property.
func (r *run) schedule() (steps []step) {
	foldsRounds := r.journal.settle != nil && (!r.fails() || r.world.violated.isRecovery())
	for _, e := range r.entries {
		if e.round == 0 || !foldsRounds {
			steps = append(steps, e.step)
		}
	}
	if foldsRounds {
		steps = append(steps, *r.journal.settle)
	}
	return steps
}

func (j *journal) worldAfter(steps int) *world {
	if steps == 0 {
		return &j.start
	}
	return &j.entries[steps-1].after
}
