package suite

// This file detects a TLA+ expression that YAML has truncated. The character # is TLA+'s
// inequality, but in an unquoted YAML value, a # after a space starts a comment.

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
	"mc/internal/check/specfile"
	"mc/internal/tla"
	"mc/model/transition"
)

// An expression is the value of a key of a spec.
type expression struct{ path, text string }

func expressionsOf(spec *specfile.Spec) (list []expression) {
	for _, q := range spec.Questions {
		list = append(list, expression{specfile.QuestionPath(q.Name), q.Text})
	}
	if spec.Proof != nil {
		for _, lemma := range spec.Proof.Inductive {
			list = append(list, expression{"prove.inductive." + lemma, lemma})
		}
	}
	return list
}

// refuseTruncatedExpressions refuses each expression that forms a longer one with its comment.
// It warns if only a misspelled name prevents that.
func (s *Suite) refuseTruncatedExpressions(spec *specfile.Spec, module *tla.Spec) error {
	var problems specfile.Problems
	for _, e := range expressionsOf(spec) {
		comment, hasTypo := e.comment(spec), false
		resolves := func(rest string) bool {
			_, err := module.System().Source.NewScope(true).Compile(e.path, e.text+" "+rest)
			if details, ok := errors.AsType[*transition.SourceError](err); ok && details.IsMisspelling {
				hasTypo = true
			}
			return err == nil
		}
		if slices.ContainsFunc(continuations(comment), resolves) {
			problems = append(problems, e.truncated(spec, comment))
		} else if hasTypo && s.Warn != nil {
			s.Warn(e.truncated(spec, comment).Error())
		}
	}
	return problems.Err()
}

// explainTruncatedPredicate adds the likely cause to a syntax error in a predicate that a comment ends.
func explainTruncatedPredicate(spec *specfile.Spec, err error) error {
	failure, ok := errors.AsType[*tla.Error](err)
	if !ok || failure.Kind != tla.SyntaxError {
		return err
	}
	for _, q := range spec.Questions {
		e := expression{specfile.QuestionPath(q.Name), q.Text}
		if comment := e.comment(spec); failure.File == "<"+q.Name+">" && comment != "" {
			problem := e.truncated(spec, comment)
			problem.Message = failure.Message + "; " + problem.Message
			return problem
		}
	}
	return err
}

func (e expression) truncated(spec *specfile.Spec, comment string) *specfile.Problem {
	return spec.Complain(e.path, "YAML reads %q as a comment, but # is also TLA+'s inequality; put the expression in quotes, and leave a real comment outside them", comment)
}

// comment returns the YAML comment that ends e, with its #. It returns "" if e has none, or is in quotes.
func (e expression) comment(spec *specfile.Spec) string {
	line := spec.Line(e.path)
	lines := strings.SplitAfterN(spec.Text, "\n", line)
	if line == 0 || len(lines) < line {
		return ""
	}
	words := strings.Fields(regexp.QuoteMeta(e.text)) // YAML joins the lines of a value with spaces.
	form, err := regexp.Compile(`\A(?:[^\n#]*\s)?` + strings.Join(words, `\s+`) + `[ \t]+(#.*)`)
	if err != nil {
		return ""
	}
	if match := form.FindStringSubmatch(lines[line-1]); match != nil {
		return strings.TrimSpace(match[1])
	}
	return ""
}

// ticketNumber matches a comment such as #161. If it were an operand, evaluating the truncated expression would fail.
var ticketNumber = lazyregexp.New(`^#\d+$`)

// maxContinuations limits the work for a line with many # characters.
const maxContinuations = 20

// continuations returns the parts of a comment that could end an expression: all of it, and the text before each later #.
func continuations(comment string) (list []string) {
	if comment == "" || ticketNumber.MatchString(comment) {
		return nil
	}
	list = append(list, comment)
	for i := 1; i < len(comment) && len(list) < maxContinuations; i++ {
		if comment[i] == '#' {
			list = append(list, comment[:i])
		}
	}
	return list
}
