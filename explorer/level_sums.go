package explorer

// This file computes the per-level digests of Options.Sums. It reads the levels again
// after the search, so that other searches pay nothing for the digests.

import (
	"errors"
	"sync"
	"unsafe"

	"mc/explorer/internal/pack"
	"mc/explorer/internal/sum"
	"mc/model/transition"
)

// digests returns the digest of each level, if the options ask for them.
func (b *breadthFirst) digests() ([]string, error) {
	if b.ended != nil && b.ended.Rebuilt && b.s.opt.Sums {
		return b.ended.Sums, nil
	}
	sums, err := b.sumLevels()
	return formatSums(sums), err
}

func formatSums(sums []sum.Sum) (digests []string) {
	for _, one := range sums {
		digests = append(digests, one.String())
	}
	return digests
}

// sumLevels adds up the states of each level in the set, if the options ask for that.
func (b *breadthFirst) sumLevels() (sums []sum.Sum, err error) {
	if !b.s.opt.Sums {
		return nil, nil
	}
	adders, restorers := make([]*adder, len(b.workers)), make([]*converter, len(b.workers))
	for i := range adders {
		packer := b.packer
		if restorers[i] = b.newRestorer(); restorers[i] != nil {
			packer = unpacked(b.s.m)
		}
		if adders[i], err = b.s.newAdder(packer); err != nil {
			return nil, err
		}
	}
	b.s.unlimitValues()
	for _, level := range b.levels() {
		b.work.fill(level, len(adders))
		errs := make([]error, len(adders))
		var wg sync.WaitGroup
		for i := range adders {
			wg.Go(func() { errs[i] = sumPortions(&b.work, b.workers[i].buf, restorers[i], adders[i]) })
		}
		wg.Wait()
		if err := errors.Join(errs...); err != nil {
			return nil, err
		}
		sums = append(sums, takeSums(adders))
	}
	return sums, nil
}

// sumPortions adds up the portions that one worker takes. The restorer may be nil.
func sumPortions(work *portions, buf []uint64, restorer *converter, a *adder) error {
	for portion, more := work.take(); more; portion, more = work.take() {
		states, err := work.level.Read(portion, buf)
		if err == nil && restorer != nil {
			states, err = restorer.apply(states)
		}
		if err != nil {
			return err
		}
		a.add(states)
	}
	return nil
}

// adder adds up states on behalf of one goroutine.
type adder struct {
	*sum.Summer
	m      *transition.System
	packer *pack.Packer
	state  transition.Ptr
	digest []byte
}

func (s *search) newAdder(packer *pack.Packer) (*adder, error) {
	summer, err := sum.WithLayout(s.m.Layout(), s.opt.SumLayout)
	if err != nil {
		return nil, s.fault(err.Error())
	}
	return &adder{Summer: summer, m: s.m.ForWorker(), packer: packer, state: s.m.New()}, nil
}

// add adds adjacent packed states.
func (a *adder) add(states []uint64) {
	for ; len(states) > 0; states = states[a.packer.Words():] {
		if a.packer.Unpack(unsafe.Pointer(a.state), &states[0]); a.m.Digest == nil {
			a.Add(unsafe.Pointer(a.state))
		} else {
			a.digest = a.m.Digest(a.state, a.digest[:0])
			a.Sum.Add(sum.OfBytes(a.digest))
		}
	}
}

// takeSums returns the total of the adders, and resets them.
func takeSums(adders []*adder) (total sum.Sum) {
	for _, a := range adders {
		total.Add(a.Sum)
		a.Sum = sum.Sum{}
	}
	return total
}
