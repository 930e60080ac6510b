package pluscal

// This file finds the faults of a translation that depend on the text around the algorithm.

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// label is a labeled statement, with the name that the user gave it.
type label struct {
	*stmt
	written string
	owner   *unit
}

// pcPattern matches a comparison of pc with a label or a set of labels. Its groups are the subscript and the labels.
var pcPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`\bpc'?(?:\[([^\]\n]*)\])?'?\s*(?:=|#|/=|≠|\\in|\\notin|∈|∉)\s*("\w+"|\{[\w\s",]*\})`)
})

var commentPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|\\\*.*|\(\*`) })

// withoutComments keeps the line numbers of a text, and the comment that contains the algorithm.
func withoutComments(text string) string {
	var out strings.Builder
	algorithm, _ := Find(text)
	for at := 0; ; {
		m := commentPattern().FindStringIndex(text[at:])
		if m == nil {
			return out.String() + text[at:]
		}
		start, end := at+m[0], at+m[1]
		keep := text[start] == '"'
		if text[start] == '(' {
			n := commentEnd(text[end:])
			if n < 0 {
				return out.String() + text[at:]
			} else if start < algorithm && algorithm < end+n {
				out.WriteString(text[at:start] + strings.Repeat("\n", strings.Count(text[start:algorithm], "\n")))
				at = algorithm
				continue
			}
			end += n
		}
		if keep {
			out.WriteString(text[at:end])
		} else {
			out.WriteString(text[at:start] + strings.Repeat("\n", strings.Count(text[start:end], "\n")))
		}
		at = end
	}
}

// checkRenamedLabels reports each renamed label of a process that the module compares with pc under
// its written name. A module that also uses the new name is taken to know of the renaming.
func (c *checker) checkRenamedLabels(m module, text string) {
	renamed := slices.DeleteFunc(c.labels, func(l label) bool { return l.label == l.written || l.owner.isProcedure })
	if len(renamed) == 0 {
		return
	}
	generated := text[len(m.before):max(len(m.before), len(text)-len(m.after))]
	if m.translation == nil {
		generated = ""
	}
	own := strings.Replace(text, generated, strings.Repeat("\n", strings.Count(generated, "\n")), 1)
	own = withoutComments(own)
	tests := pcPattern().FindAllStringSubmatchIndex(own, -1)
	for _, l := range renamed {
		c.budget.spend((len(own)>>12)+len(tests)/8, l.at)
		if strings.Contains(own, `"`+l.label+`"`) {
			continue
		}
		for _, t := range tests {
			if !strings.Contains(own[t[4]:t[5]], `"`+l.written+`"`) {
				continue
			}
			if c.budget.spend(4, l.at); t[2] < 0 || !c.isOtherProcess(l.owner, own[:t[2]], own[t[2]:t[3]]) {
				c.warn(l.labelAt, "the PlusCal translator renames this label to %s, because the algorithm uses the name twice, so the test of pc at line %d does not match it; give the label a name of its own",
					l.label, 1+strings.Count(own[:t[0]], "\n"))
				break
			}
		}
	}
}

// maxBinderDistance limits the bytes between a test of pc and the quantifier that binds its subscript.
const maxBinderDistance = 2048

var binderPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(\w+(?:\s*,\s*\w+)*)\s*(?:\\in\b|∈)`) })

// isOtherProcess reports whether a subscript of pc is the identifier of a process other than
// the owner, or was last bound to the set of such a process in the text before it.
func (c *checker) isOtherProcess(owner *unit, before, subscript string) bool {
	compact := func(s string) string { return strings.Join(strings.Fields(s), "") }
	subscript = compact(subscript)
	domain := ""
	before = before[max(0, len(before)-maxBinderDistance):]
	for _, m := range binderPattern().FindAllStringSubmatchIndex(before, -1) {
		if slices.Contains(strings.Split(compact(before[m[2]:m[3]]), ","), subscript) {
			rest := before[m[1]:]
			domain = compact(rest[:max(0, strings.Index(rest, ":"))])
		}
	}
	return slices.ContainsFunc(c.alg.processes, func(u *unit) bool {
		id := compact(strings.Join(u.id.render(), ""))
		return u != owner && (!u.isSet && id == subscript || u.isSet && (domain == id || strings.HasPrefix(domain, id+",")))
	})
}

var secondAlgorithmPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?m)(?:^|\(\*)[ \t*]*(--(?:fair\s+)?algorithm\s+\w+\s*(?:\{|(?:variables?|define|macro|procedure|fair|process|begin)\b))`)
})

// endsModule reports whether a text that starts in a comment contains the end of its module.
func endsModule(text string) bool {
	n := commentEnd(text)
	if n < 0 {
		return false
	}
	depth := 1
	// The text may also end in a comment. Closing it has no effect otherwise.
	for line := range strings.Lines(withoutComments(text[n:] + " *)")) {
		if headerPattern().MatchString(line) {
			depth++
		} else if strings.HasPrefix(strings.TrimSpace(line), "====") {
			depth--
		}
		if depth == 0 {
			return true
		}
	}
	return false
}

// checkSecondAlgorithm reports another algorithm between the offset end and the end of the module.
func (c *checker) checkSecondAlgorithm(text string, end int) {
	if m := secondAlgorithmPattern().FindStringSubmatchIndex(text[end:]); m != nil && !endsModule(text[end:end+m[2]]) {
		c.warn(c.alg.pos, "the PlusCal translator translates only this algorithm, and ignores the algorithm at line %d; remove the two hyphens of the algorithm that you do not use",
			positionOf(text, end+m[2]).Line)
	}
}
