package flat

// This file counts work in the unit of eval.Machine.Work, so that a search can compare the
// compiled model with the evaluator without a clock.

const (
	hitWork        = 3   // of a lookup with the operations around it
	missWork       = 16  // of a lookup without the computation of its result
	evaluationWork = 24  // of starting an evaluation and encoding its result
	operationWork  = 600 // of compiling one operation

	reportInterval = 256 // the states after which a Machine adds its work to that of its Program
)

// Work returns the work that m has done.
func (m *Machine) Work() int64 {
	return m.work + int64(m.iterations) + m.hitWork() + m.evaluator.Work()
}

func (m *Machine) hitWork() (work int64) {
	for i := range m.tables {
		work += m.tables[i].hits * hitWork
	}
	return work
}

func (m *Machine) report() {
	work := m.Work()
	m.program.work.Add(work - m.reported)
	m.program.states.Add(m.states)
	m.reported, m.states = work, 0
}

// Work returns the work that the machines of p have reported, and the states that they expanded meanwhile.
func (p *Program) Work() (work, states int64) { return p.work.Load(), p.states.Load() }

// Cost returns the work of the compilation so far.
func (p *Program) Cost() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.cost()
}

func (p *Program) cost() int64 { return p.terms.Work() + int64(p.size)*operationWork }
