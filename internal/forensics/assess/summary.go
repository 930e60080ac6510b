package assess

import "slices"

// summarize sorts the risks into the answer and decides the verdict.
func (s *search) summarize() error {
	a := s.answer
	for _, f := range s.risks {
		if f.trace != nil && f.Closed == nil && !f.ByDesign {
			f.Closed = s.fixedIn(f.harm, f.trace)
		}
		if s.Brief {
			f.Closed, f.Remedies = nil, nil
		}
		switch {
		case s.redundant(f):
		case s.found(f):
			a.Found = append(a.Found, *f)
		case f.trace != nil:
			a.Beyond = append(a.Beyond, *f)
		case stopped(f.Runs) || a.Expired && s.guaranteeOf(f.harm) != nil:
			a.Unchecked = append(a.Unchecked, *f)
		default:
			a.Absent = append(a.Absent, *f)
		}
		if f.trace == nil && f.Bug && f.Loss && f.Spec != "" {
			a.OnFile = append(a.OnFile, f.Spec)
		}
	}
	order := func(f Finding) []int {
		return []int{int(s.sectionOf(&f)), no(f.Likely == Always && s.weight(f.Takes) == 1), yes(f.Bug && f.Loss), yes(f.Likely == Rare),
			yes(f.ByDesign), f.rank, yes(f.Likely == Window), s.weight(f.Takes), f.Length}
	}
	for _, list := range [][]Finding{a.Found, a.Beyond} {
		slices.SortStableFunc(list, func(a, b Finding) int { return slices.Compare(order(a), order(b)) })
	}
	if a.Verdict = s.verdict(); a.Verdict != AvoidableLoss && a.Verdict != WritesFail {
		s.warnOfHarmfulSettings()
	}
	a.Steps = s.steps(a)
	if len(s.Guarantees) == 0 {
		return s.onFile()
	}
	return nil
}

// warnOfHarmfulSettings keeps a harmful setting from passing without remark. The faults
// may be too few to show its loss, or a bug may lose the same records with any setting.
func (s *search) warnOfHarmfulSettings() {
	setup := *s.setup
	for _, d := range s.Derived {
		if d.Harmful && slices.Contains(s.answer.Notes, d.Note) {
			setup.Warnings = append(slices.Clip(setup.Warnings), d.Note)
		}
	}
	s.answer.Setup = &setup
}

// redundant reports whether another finding shows the same loss with no more faults.
func (s *search) redundant(f *Finding) bool {
	return f.trace != nil && slices.ContainsFunc(s.risks, func(other *Finding) bool {
		return slices.Contains(f.harm.Behind, other.Harm) && other.trace != nil &&
			(s.found(other) || !s.found(f)) && s.weight(other.Takes) <= s.weight(f.Takes)
	})
}

func (s *search) verdict() Verdict {
	a := s.answer
	switch {
	case a.severity > noLoss:
		return [...]Verdict{unavoidableLoss: Loss, avoidableLoss: AvoidableLoss, blockedWrites: WritesFail}[a.severity]
	case a.Expired, len(a.Unknown) > 0, s.severity() > noLoss:
		return Incomplete
	case s.exhaustive():
		return NoLoss
	}
	return NoLossFound
}

// breaksGuarantee reports whether f loses acknowledged data.
func (k *Know) breaksGuarantee(f *Finding) bool {
	return f.Loss && (len(k.Guarantees) == 0 || f.harm == nil || k.guaranteeOf(f.harm) != nil)
}

// section is a group of findings in the report.
type section int

const (
	avoidableLosses section = iota
	uncheckedLosses
	otherLosses
	upstreamBugs
	otherRisks
)

func (k *Know) sectionOf(f *Finding) section {
	switch {
	case f.Loss && f.Avoidable:
		return avoidableLosses
	case !k.breaksGuarantee(f) && (!f.Loss || !f.Bug):
		return otherRisks
	case f.Bug:
		return upstreamBugs
	case f.mayBeAvoidable:
		return uncheckedLosses
	}
	return otherLosses
}

func yes(is bool) int {
	if is {
		return 1
	}
	return 0
}

func no(is bool) int { return 1 - yes(is) }
