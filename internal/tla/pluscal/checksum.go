package pluscal

import (
	"hash/crc32"
	"strconv"
	"strings"
)

// The BEGIN TRANSLATION line holds two CRC-32 checksums, with which the TLA+
// tools detect edits. One covers the lines of the translation. The other covers
// the syntax tree after lowering, in the format of "pcal.trans -writeAST". This
// file reproduces that format exactly, including its irregular spacing.

func checksum(text string) string {
	return strconv.FormatUint(uint64(crc32.ChecksumIEEE([]byte(text))), 16)
}

func algorithmChecksum(a *algorithm) string {
	if a.fair {
		// pcal.trans gives every fair algorithm this one checksum.
		return checksum("fair")
	}
	return checksum(treeText(a))
}

func treeText(a *algorithm) string {
	t := tree{at: a.pos, before15: a.before15()}
	if a.main != nil {
		if n := len(a.procedures); n > 0 {
			// pcal.trans counts the labels and calls of the main body for the last procedure.
			last := a.procedures[n-1]
			last.plus, last.minus = append(last.plus, a.main.plus...), append(last.minus, a.main.minus...)
			for _, name := range a.main.calls {
				last.addCall(name)
			}
		}
		t.format(`[type     |-> "uniprocess", ¶ name  |-> "%", ¶ decls  |-> %,¶ defs   |-> %,¶ prcds  |-> %,¶ body  |-> %]`,
			a.name, a.globals, a.defs, a.procedures, a.main.body.steps)
	} else {
		t.format(`[type    |-> "multiprocess", ¶ name  |-> "%", ¶ decls |-> %,¶ defs  |-> %,¶ prcds |-> %,¶ procs |-> %]`,
			a.name, a.globals, a.defs, a.procedures, a.processes)
	}
	return t.String()
}

// tree prints a syntax tree.
type tree struct {
	strings.Builder
	at       Pos
	before15 bool
	indent   int
	owner    string // the procedure being printed
}

func (t *tree) newline(indent int) {
	if t.Len() > 8*maxTranslation {
		failAt(t.at, "the algorithm is too large; use fewer nested statements or macro calls")
	}
	t.WriteString("\n" + strings.Repeat(" ", indent))
}

// format prints a template. Each % stands for an argument, and ¶ for a new line.
// The lines of an argument are indented by the width of the template's text before it.
func (t *tree) format(template string, args ...any) {
	base := t.indent
	for i, line := range strings.Split(template, "¶") {
		if i > 0 {
			t.newline(base)
		}
		for j, text := range strings.Split(line, "%") {
			if j > 0 {
				t.value(args[0])
				args = args[1:]
			}
			t.WriteString(text)
			t.indent = base + len(text)
		}
	}
	t.indent = base
}

func printList[T any](t *tree, items []T) {
	t.WriteString("<<")
	t.indent += 2
	for i, item := range items {
		if i > 0 {
			t.WriteString(", ")
			t.newline(t.indent)
		}
		t.value(item)
	}
	t.indent -= 2
	t.WriteString(">>")
}

func (t *tree) value(v any) {
	switch v := v.(type) {
	case string:
		t.WriteString(v)
	case func():
		v()
	case bool:
		t.WriteString(map[bool]string{false: `"="`, true: `"\\in"`}[v])
	case []string:
		if len(v) == 0 {
			t.WriteString("<<>>")
		} else {
			t.WriteString(`<<"` + strings.Join(v, `", "`) + `">>`)
		}
	case expr:
		t.expr(v)
	case *variable:
		t.format(`[var |-> "%", eqOrIn |-> %, val |-> %]`, v.name, v.in, v.value)
	case assignment:
		t.format(`[lhs |-> [var |-> "%", sub |-> %],¶ rhs |-> %]`, v.name, v.selector, v.value)
	case *step:
		t.format(`[label |-> "%",¶ stmts |-> %]`, v.label, v.stmts)
	case block:
		t.format(`[unlabOr |-> %,¶ labOr   |-> %]¶`, v.stmts, v.steps)
	case *unit:
		t.unit(v)
	case *stmt:
		t.stmt(v)
	case []expr:
		printList(t, v)
	case []*variable:
		printList(t, v)
	case []assignment:
		printList(t, v)
	case []*step:
		printList(t, v)
	case []block:
		printList(t, v)
	case []*unit:
		printList(t, v)
	case []*stmt:
		printList(t, v)
	}
}

func (t *tree) expr(e expr) {
	t.WriteString("<< ")
	for i, col := range e.columns() {
		t.WriteString(strings.Repeat("\n", e[i].breaks))
		if i > 0 {
			t.WriteString(", ")
		}
		switch text := e[i].text; {
		case e[i].kind == tokString:
			t.WriteString(`"\"", ` + text + `, "\""`)
		case text == `/\` || text == `\/`:
			t.WriteString(`"(col` + strconv.Itoa(col) + ") " + strings.ReplaceAll(text, `\`, `\\`) + `"`)
		case text[0] == '\\':
			t.WriteString(`"\` + text + `"`)
		default:
			t.WriteString(`"` + text + `"`)
		}
	}
	t.WriteString(" >>")
}

func (t *tree) unit(u *unit) {
	const labels = `minusLabels |-> %, plusLabels |->%, proceduresCalled |->%,`
	switch t.owner = u.name; {
	case t.before15 && u.isProcedure:
		t.format(`[name   |-> "%", ¶ params |-> %,¶ decls  |-> %,¶ body   |-> %]`, u.name, u.params, u.locals, u.body.steps)
	case t.before15:
		t.format(`[name   |-> "%", ¶ eqOrIn |-> %,¶ id     |-> %,¶ decls  |-> %,¶ body   |-> %]`, u.name, u.isSet, u.id, u.locals, u.body.steps)
	case u.isProcedure:
		t.format(`[name   |-> "%", ¶`+labels+`¶ params |-> %,¶ decls  |-> %,¶ body   |-> %]`,
			u.name, u.minus, u.plus, u.calls, u.params, u.locals, u.body.steps)
	default:
		t.format(`[name   |-> "%",¶ fairness |-> "%", `+labels+`¶ eqOrIn |-> %,¶ id     |-> %,¶ decls  |-> %,¶ body   |-> %]`,
			u.name, [...]string{"unfair", "wf", "sf"}[u.fairness], u.minus, u.plus, u.calls, u.isSet, u.id, u.locals, u.body.steps)
	}
}

func (t *tree) stmt(s *stmt) {
	b := s.blocks
	const tailArgs = `¶args     |-> %]¶             `
	switch s.kind {
	case assignStmt:
		t.format(`[type |-> "assignment",¶ ass  |-> %]`, s.assigns)
	case ifStmt:
		if s.hasLabels {
			t.format(`[type      |-> "labelIf",¶ test      |-> %,¶ unlabThen |-> %,¶ labThen   |-> %,¶ unlabElse |-> %,¶ labElse   |-> %]¶`,
				s.expr, b[0].stmts, b[0].steps, b[1].stmts, b[1].steps)
		} else {
			t.format(`[type    |-> "if", ¶ test    |-> %,¶ then |-> %,¶ else |-> %]`, s.expr, b[0].stmts, b[1].stmts)
		}
	case eitherStmt:
		if s.hasLabels {
			t.format(`[type    |-> "labelEither",¶ clauses |-> %]¶`, b)
			return
		}
		t.format(`[type |-> "either", ¶ ors  |-> << % >>]`, func() {
			for i := range b {
				if i > 0 {
					t.WriteString(", ")
					t.newline(t.indent)
				}
				t.value(b[i].stmts)
			}
		})
	case whileStmt:
		t.format(`[type    |-> "while", ¶ test    |-> %,¶ labDo   |-> %,¶ unlabDo |-> %]`, s.expr, b[0].steps, b[0].stmts)
	case withStmt:
		t.format(`[type   |-> "with", ¶ var    |-> "%",¶ eqOrIn |-> %,¶ exp    |-> %,¶ do     |-> %]`, s.name, s.in, s.expr, b[0].stmts)
	case awaitStmt:
		t.format(`[type |-> "when", ¶ exp |-> %]`, s.expr)
	case printStmt:
		t.format(`[type |-> "print", ¶ exp |-> %]`, s.expr)
	case assertStmt:
		t.format(`[type |-> "assert", ¶ exp |-> %]`, s.expr)
	case skipStmt:
		t.format(`[type |-> "skip"]`)
	case gotoStmt:
		t.format(`[type |-> "goto",  to |-> "%"]`, s.target)
	case returnStmt:
		t.format(`[type |-> "return", from |-> "%"]`, t.owner)
	case callStmt:
		t.format(`[type     |-> "call",¶ returnTo |-> "",¶ to       |-> "%",¶ args     |-> %]`, s.name, s.args)
	case callReturnStmt:
		t.format(`[type     |-> "callReturn",¶ from     |-> "%",¶ to       |-> "%",`+tailArgs, t.owner, s.name, s.args)
	case callGotoStmt:
		t.format(`[type     |-> "callGoto",¶ after    |-> "%",¶ to       |-> "%",`+tailArgs, s.target, s.name, s.args)
	}
}
