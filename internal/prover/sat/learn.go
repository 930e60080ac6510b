package sat

// This file derives a clause from a conflict.

// A mark records what the analysis of the current conflict knows about a variable.
type mark uint8

const (
	unmarked mark = iota
	implied       // the false literals of the learned clause imply the variable's value
	needed        // they are not known to imply it
)

// maxImplicationDepth limits the search for redundant literals.
const maxImplicationDepth = 500

// analysis holds the buffers of learn.
type analysis struct {
	learned    []Literal
	marked     []int
	levelStamp []int // for each level, the last stamp of a clause with a literal of that level
	stamp      int
}

// learn resolves a false clause up to the first unique implication point. It adds the
// result, and backtracks to the level at which the result forces a literal.
func (s *Solver) learn(conflict clause) {
	s.conflicts++
	s.sinceReduction++
	s.resolve(conflict)
	s.glue(s.learned)
	kept := s.learned[:1]
	for _, l := range s.learned[1:] {
		if !s.followsFromMarked(l.variable(), 0) {
			kept = append(kept, l)
		}
	}
	for _, v := range s.marked {
		s.variables[v].mark = unmarked
	}
	s.marked = s.marked[:0]
	s.order.decay()

	glue := s.glue(kept)
	s.recentGlue += (float64(glue) - s.recentGlue) / min(32, float64(s.conflicts))
	s.averageGlue += (float64(glue) - s.averageGlue) / min(4096, float64(s.conflicts))
	if len(kept) == 1 {
		s.backtrack(0)
		s.assign(kept[0], noClause)
		return
	}
	for i := 2; i < len(kept); i++ {
		if s.level(kept[i]) > s.level(kept[1]) {
			kept[1], kept[i] = kept[i], kept[1]
		}
	}
	s.backtrack(s.level(kept[1]))
	s.assign(kept[0], s.store(kept, glue))
}

func (s *Solver) level(l Literal) int { return int(s.variables[l.variable()].level) }

func (s *Solver) setMark(v int, m mark) {
	s.variables[v].mark = m
	s.marked = append(s.marked, v)
}

// resolve sets s.learned to a clause in which only the first literal has the current level.
func (s *Solver) resolve(c clause) {
	s.learned = append(s.learned[:0], noLiteral)
	for open, at := 0, len(s.trail); ; {
		s.use(c)
		for _, l := range s.literals(c) {
			v := l.variable()
			if s.variables[v].mark != unmarked || s.variables[v].level == 0 {
				continue
			}
			s.setMark(v, implied)
			s.order.bump(int32(v))
			if s.level(l) == len(s.levels) {
				open++
			} else {
				s.learned = append(s.learned, l)
			}
		}
		for at--; s.variables[s.trail[at].variable()].mark == unmarked; {
			at--
		}
		if open--; open == 0 {
			s.learned[0] = s.trail[at].Not()
			return
		}
		c = s.variables[s.trail[at].variable()].reason
	}
}

// use protects a learned clause from the next reductions, and updates its glue.
func (s *Solver) use(c clause) {
	if s.arena[c-glueWord] <= keptGlue {
		return
	}
	s.arena[c-glueWord] = min(s.arena[c-glueWord], Literal(s.glue(s.literals(c))))
	s.arena[c-graceWord] = 1
	if s.arena[c-glueWord] <= usefulGlue {
		s.arena[c-graceWord] = 2
	}
}

// glue stamps and counts the levels of the literals.
func (s *Solver) glue(literals []Literal) (n int) {
	for len(s.levelStamp) <= len(s.levels) {
		s.levelStamp = append(s.levelStamp, 0)
	}
	s.stamp++
	for _, l := range literals {
		if stamp := &s.levelStamp[s.level(l)]; *stamp != s.stamp {
			*stamp = s.stamp
			n++
		}
	}
	return n
}

// followsFromMarked reports whether the implied variables force the value of v.
func (s *Solver) followsFromMarked(v, depth int) bool {
	a := &s.variables[v]
	if a.reason == noClause || s.levelStamp[a.level] != s.stamp || depth > maxImplicationDepth {
		return false
	}
	for _, l := range s.literals(a.reason) {
		u := l.variable()
		b := &s.variables[u]
		if u == v || b.level == 0 || b.mark == implied {
			continue
		}
		if b.mark == needed {
			return false
		}
		if !s.followsFromMarked(u, depth+1) {
			s.setMark(u, needed)
			return false
		}
		s.setMark(u, implied)
	}
	return true
}
