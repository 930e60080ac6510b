package resolve

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// moduleText makes a module of lines that semicolons separate.
func moduleText(name, body string) string {
	return "---- MODULE " + name + " ----\n" + strings.ReplaceAll(body, "; ", "\n") + "\n====\n"
}

// fixture takes the body of module M, then "## Name; body" for each other module.
func fixture(modules, cfg string) Options {
	var texts []string
	for part := range strings.SplitSeq("M; "+modules, " ## ") {
		name, body, _ := strings.Cut(part, "; ")
		texts = append(texts, moduleText(name, body))
	}
	return inMemory(texts[0], cfg, texts[1:]...)
}

func load(t *testing.T, options Options) *ir.Spec {
	t.Helper()
	spec, err := Load(options)
	if err != nil {
		t.Fatal(err)
	}
	verify(t, spec)
	return spec
}

// expand prints e with every definition inlined that is not recursive.
func expand(e *ir.Expr, values map[*ir.Param]string) string {
	var args []string
	for child := range e.Children() {
		args = append(args, expand(child, values))
	}
	head := e.Op.String()
	switch e.Op {
	case ir.Int:
		return fmt.Sprint(e.Int)
	case ir.Var:
		return e.Var.Name
	case ir.Let, ir.Substituted:
		return args[0]
	case ir.String, ir.ModelValue, ir.Builtin:
		head = e.Text
	case ir.ParamRef:
		if head = values[e.Param]; head == "" {
			head = e.Param.Name
		}
	case ir.Call:
		if head = e.Def.Name; !e.Def.Recursive {
			for i, p := range e.Def.Params {
				values[p] = args[i]
			}
			return expand(e.Def.Body, values)
		}
	}
	if len(args) == 0 {
		return head
	}
	return head + "(" + strings.Join(args, " ") + ")"
}

func show(formulas ...ir.Formula) string {
	var texts []string
	for _, f := range formulas {
		texts = append(texts, expand(f.Expr, map[*ir.Param]string{}))
	}
	return strings.Join(texts, ", ")
}

const withK = " ## A; CONSTANT K; Get == K; Pair(y) == <<Get, y>>"

var meanings = []struct{ name, modules, cfg, want string }{
	{"two instances", "I == INSTANCE A WITH K <- 1; J == INSTANCE A WITH K <- 2; ASSUME I!Pair(J!Get)" + withK, "", "Tuple(1 2)"},
	{"implicit substitution", "K == 3; INSTANCE A; ASSUME Get" + withK, "", "3"},
	{"extended and instantiated", "EXTENDS A; I == INSTANCE A WITH K <- {K}; ASSUME I!Pair(Get)" + withK, "CONSTANT K = 1", "Tuple(SetEnum(1) 1)"},
	{"nested parameters", "J(q) == INSTANCE B WITH L <- q; ASSUME J(1)!I(2)!Pair(3) ## B; CONSTANT L; I(p) == INSTANCE A WITH K <- {L, p}" + withK, "", "Tuple(SetEnum(1 2) 3)"},
	{"instance in LET", `ASSUME \A K \in {} : LET I == INSTANCE A IN I!Pair(1)` + withK, "", "Forall(SetEnum Tuple(K 1))"},
	{"swap", "EXTENDS B; I == INSTANCE B WITH a <- b, b <- a; ASSUME I!P ## B; CONSTANT a, b; P == <<a, b>>", "CONSTANT a = 1 b = 2", "Tuple(2 1)"},
	{"operator substitution", `INSTANCE B WITH F <- \cup, G <- LAMBDA z : {z}; ASSUME P ## B; CONSTANT F(_, _), G(_); P == F(G(1), 2)`, "", "Union(SetEnum(1) 2)"},
	{"nested module", "INSTANCE B WITH a <- 1; ASSUME I!P ## B; CONSTANT a; ---- MODULE C ----; CONSTANT b; P == <<a, b>>; ====; I == INSTANCE C WITH b <- 2", "", "Tuple(1 2)"},
	{"modules in one file", "EXTENDS B; ASSUME P; ====; ---- MODULE B ----; P == 1", "", "1"},
	{"assumptions", "EXTENDS B, C; INSTANCE D; AXIOM 4; ASSUME 5 ## B; ASSUME 1 ## C; EXTENDS B; ASSUME 2 ## D; ASSUME 3", "", "1, 2, 5"},
	{"value for a definition", "Nil == CHOOSE v : TRUE; ASSUME Nil", "CONSTANT Nil = none", "none"},
	{"replacement wins", "CONSTANT K; R == 2; ASSUME K", "CONSTANT K <- R K = 1", "2"},
	{"rows", "CONSTANT F(_); ASSUME F(7)", "CONSTANT F(1) = 2 F(3) = 4", "Case(And(Eq(7 1)) 2 And(Eq(7 3)) 4)"},
	{"override and LOCAL INSTANCE", "EXTENDS Naturals, B; R == 1; ASSUME <<Nat, P>> ## B; LOCAL INSTANCE Naturals; P == Nat", "CONSTANT Nat <- R", "Tuple(1 Naturals!Nat)"},
	{"override in a module", "EXTENDS Naturals, B; R == 1; ASSUME <<Nat, P>> ## B; LOCAL INSTANCE Naturals; P == Nat", "CONSTANT Nat <- [B] R", "Tuple(1 1)"},
	{"override that uses the original", "EXTENDS A; Old == INSTANCE A; R == {Old!Get}; ASSUME Pair(2)" + withK, "CONSTANT K = 1 Get <- R", "Tuple(SetEnum(1) 2)"},
	{"unsupported but replaced", "EXTENDS TLC; R(k) == k; U == JavaTime; ASSUME TLCGet(1)", "CONSTANT TLCGet <- R", "1"},
	{"positions", `P(a) == 1 /\ \E b \in 2 : <<a, b>>; ASSUME <<P(3)!1, P(3)!2!1, P(3)!2!(4)>>`, "", "Tuple(1 2 Tuple(3 4))"},
	{"label", `P == LET c == 1 IN \E b \in {} : here(b) :: <<b, c>>; ASSUME P!here(2); ASSUME P!:!c`, "", "Tuple(2 1), 1"},
	{"label in a theorem", `THEOREM T == ASSUME NEW a \in here :: {1} PROVE a; ASSUME T!here`, "", "SetEnum(1)"},
	{"subexpression of an instance", "I(K) == INSTANCE A; ASSUME I(1)!Pair(2)!1" + withK, "", "1"},
	{"community module with other definitions", "EXTENDS SequencesExt; ASSUME Last(SetToSeq(1)) ## SequencesExt; SetToSeq(S) == 0; Last(s) == {s}; Front(s) == 0", "", "SetEnum(0)"},
	{"unrelated module", "EXTENDS Graphs; ASSUME SimplePath(1) ## Graphs; SimplePath(g) == g", "", "1"},
	{"hidden community name", "EXTENDS SequencesExt, B; ASSUME Max(1) ## B; EXTENDS SequencesExt; Max(S) == S", "", "1"},
}

func TestMeanings(t *testing.T) {
	for _, c := range meanings {
		t.Run(c.name, func(t *testing.T) {
			spec := load(t, fixture(c.modules, c.cfg))
			if got := show(spec.Assumptions...); got != c.want || len(spec.Warnings) > 0 {
				t.Errorf("got %s with warnings %v, want %s", got, spec.Warnings, c.want)
			}
		})
	}
}

const (
	machine    = "VARIABLE x; Init == x = 0; Next == x' = 1; "
	machineCfg = "INIT Init NEXT Next "
)

func TestSpecification(t *testing.T) {
	const want = "Eq(x 0), Eq(Prime(x) 1), WeakFair(Eq(Prime(x) 1) x)"
	for _, modules := range []string{
		machine + `Spec == WF_x(Next) /\ [][Next]_x /\ Init`,
		machine + `Spec == LET N == Next  S == Init /\ [][N]_x IN S /\ WF_x(N)`,
		machine + `Fair(S, A) == S /\ WF_x(A); Spec == Fair(Init /\ [][Next]_x, Next)`,
		"VARIABLE x; I(v) == INSTANCE A WITH x <- v; Spec == I(x)!Spec ## A; " + machine + `Spec == Init /\ [][Next]_x /\ WF_x(Next)`,
	} {
		spec := load(t, fixture(modules, "SPECIFICATION Spec"))
		if got := show(append([]ir.Formula{*spec.Init, *spec.Next}, spec.Temporal...)...); got != want {
			t.Errorf("%s: got %s", modules, got)
		}
	}
}

func TestLevels(t *testing.T) {
	for definitions, want := range map[string]ir.Level{
		"F(a, b) == a; P == F(1, x')":                                                  ir.ConstantLevel,
		"F(a) == ENABLED a; P == F(Next)":                                              ir.StateLevel,
		"F(G(_)) == G(1); P == F(LAMBDA a : x)":                                        ir.StateLevel,
		"F(a) == LET b == a IN b; P == F(x')":                                          ir.ActionLevel,
		"RECURSIVE F(_, _); G(a, b) == F(b, a); F(a, b) == {a, G(a, b)}; P == F(1, x)": ir.StateLevel,
		`P == \A a \in {} : <>(x = a)`:                                                 ir.TemporalLevel,
	} {
		if got := load(t, fixture(machine+definitions, machineCfg+"PROPERTY P")).Properties[0].Expr.Level; got != want {
			t.Errorf("%s: got %v, want %v", definitions, got, want)
		}
	}
}

func TestRecursive(t *testing.T) {
	spec := load(t, fixture(`RECURSIVE F, H; G == F; H == 1; F == LET a == G  f[i \in {}] == f[a] IN {f, H}; ASSUME F`, ""))
	var got []string
	ir.Walk(spec.Assumptions[0].Expr, func(e *ir.Expr) bool {
		if e.Op == ir.Call && e.Def.Recursive {
			got = append(got, e.Def.Name)
		}
		return true
	})
	if got = distinct(got); !slices.Equal(got, []string{"F", "f", "G"}) {
		t.Errorf("recursive definitions: %v", got)
	}
}

// The expected orders come from TLC's intern table and from a state that it printed.
func TestOrdersOfTLC(t *testing.T) {
	spec := load(t, fixture(`EXTENDS B, Naturals, Sequences, FiniteSets, TLC; CONSTANT K; `+
		`VARIABLES alpha, beta, gamma, pc, x, y, zeta, messages; I == INSTANCE C; `+
		`Init == alpha = "s1" /\ beta = [f1 |-> "s2", f2 |-> 77]; Next == x' = x`+
		` ## B; EXTENDS D; VARIABLE bv; Bd == "sb" ## C; Cd == "sc" ## D; Dd == "sd"`, machineCfg+`CONSTANT K = {mv1, "cs"}`))
	want := strings.Fields("mv1 cs TRUE + alpha f1 f2 77 Bd a b n s t seq out val Dd Cd sd sb sc s1 s2")
	if got := slices.DeleteFunc(spec.Names, func(name string) bool { return !slices.Contains(want, name) }); !slices.Equal(got, want) {
		t.Errorf("ranks: got %v, want %v", got, want)
	}
	for i, name := range strings.Fields("zeta alpha gamma bv messages x y pc beta") {
		if got := spec.Variables[i].Name; got != name {
			t.Errorf("variable %d is %s, want %s", i, got, name)
		}
	}
}

func TestSettings(t *testing.T) {
	options := fixture("CONSTANT A, B, F(_); D == 1; R == 2; ASSUME <<A, B, D>>", "CONSTANT B = {q, p} A <- R F(1) = 2")
	before := load(t, options)
	options.Set = map[string]string{}
	for _, c := range before.Constants {
		options.Set[c.Name] = c.Text
	}
	if after := load(t, options); len(options.Set) != 3 || !slices.Equal(before.Names, after.Names) {
		t.Errorf("the settings %v change the ranks", options.Set)
	}
	options.Set = map[string]string{"A": "A", "B": " v ", "D": "<- R"}
	if spec := load(t, options); show(spec.Assumptions...) != "Tuple(A v 2)" || !slices.Equal(spec.ModelValues, []string{"v", "A"}) {
		t.Errorf("got %s with model values %v", show(spec.Assumptions...), spec.ModelValues)
	}
	for _, options.Set = range []map[string]string{{"a": "1"}, {"A": "u"}, {"A": "{"}, {"A": ""}, {"A": "<-"}, {"A": "<- Z"}} {
		if _, err := Load(options); err == nil || !strings.Contains(err.Error(), "configuration error") {
			t.Errorf("%v: got %v", options.Set, err)
		}
	}
}

var failures = []struct{ modules, cfg, place, text string }{
	{"Leader == 1; P == Leadr", "", "M.tla:3:6: semantic", `did you mean "Leader"?`},
	{"P == Len(1)", "", "M.tla:2:6: semantic", "add Sequences to EXTENDS"},
	{"P == Q; Q == 1", "", "M.tla:2:6: semantic", "comes later"},
	{"P == P", "", "M.tla:2:6: semantic", "RECURSIVE"},
	{"EXTENDS A; P == Q ## A; LOCAL Q == 1", "", "M.tla:3:6: semantic", "is LOCAL"},
	{"VARIABLE x; P(x) == 1", "", "M.tla:3:3: semantic", "already defined"},
	{"F(a) == a; P == F", "", "M.tla:3:6: semantic", "takes 1 argument"},
	{"F(G(_)) == 1; P == F(1)", "", "M.tla:3:8: semantic", "expected an operator"},
	{"EXTENDS Sequence", "", "M.tla:2:9: semantic", `did you mean "Sequences"?`},
	{"EXTENDS A ## A; EXTENDS M", "", "A.tla:2:9: semantic", "M -> A -> M"},
	{"INSTANCE A" + withK, "", "M.tla:2:10: semantic", "no substitution for K"},
	{machine + "F(a) == a'; P == F(Next)", "", "M.tla:6:8: semantic", "x' is an action"},
	{machine + "P == []Next", "", "M.tla:5:8: semantic", "[][A]_v"},
	{machine + "ASSUME Init", "", "M.tla:5:8: semantic", "must be a constant expression"},
	{"CONSTANT Nodes", "CONSTANT Node = 1", "M.tla:2:10: configuration", "sets Node,"},
	{"CONSTANT F(_); R == 1", "CONSTANT F <- R", "M.cfg:1:10: configuration", "takes no arguments"},
	{machine + "CONSTANT K", "CONSTANT K <- Init", "M.cfg:1:10: configuration", "a state expression"},
	{machine, "INVARIANT Next", "M.cfg:1:11: configuration", "is an action"},
	{"EXTENDS A ## A; VARIABLE x; LOCAL Init == x = 0", "INIT Init", "M.cfg:1:6: configuration", "in module A is LOCAL"},
	{machine, "INIT init", "M.cfg:1:6: configuration", `did you mean "Init"?`},
	{machine, "", "M.cfg:1:1: configuration", "no initial predicate"},
	{machine, "SPECIFICATION Init", "M.cfg:1:15: configuration", "no next-state action"},
	{machine + `S == [][Next]_x /\ [][Next]_x`, "SPECIFICATION S", "M.tla:5:22: configuration", "more than one"},
	{machine, "_RL_REWARD Init " + machineCfg, "M.cfg:1:12: unsupported", "_RL_REWARD"},
	{"EXTENDS B; I == INSTANCE B WITH K <- {K}; R == I!Q; ASSUME P ## B; CONSTANT K; P == K; Q == P", "CONSTANT K = 1 P <- R", "M.tla:3:1: limit", "nested"},
}

func TestErrors(t *testing.T) {
	for _, c := range failures {
		if _, err := Load(fixture(c.modules, c.cfg)); err == nil || !strings.HasPrefix(err.Error(), c.place) || !strings.Contains(err.Error(), c.text) {
			t.Errorf("%s: want %q and %q, got %v", c.modules, c.place, c.text, err)
		}
	}
}

func TestWarnings(t *testing.T) {
	for want, options := range map[string]Options{
		"no translation":       fixture(machine+"(* --algorithm a { { skip } } *)", machineCfg),
		"value for N":          fixture("", "CONSTANT N = 1 v = v"),
		"imported name P":      fixture("EXTENDS A, B ## A; P == 1 ## B; P == 2", ""),
		"ALIAS A is ignored":   fixture("EXTENDS Toolbox; "+machine+"A == _TETrace", machineCfg+"ALIAS A"),
		"not define it":        fixture(machine, machineCfg+"ALIAS A"),
		"because it takes":     fixture(machine+"A(p) == p", machineCfg+"ALIAS A"),
		"omits the variable y": fixture(machine+`VARIABLE y; S == Init /\ [][Next]_x`, "SPECIFICATION S"),
	} {
		if got := load(t, options).Warnings; len(got) != 1 || !strings.Contains(got[0].Message, want) {
			t.Errorf("got %v, want %q", got, want)
		}
	}
}

func TestSearchPathAndDigests(t *testing.T) {
	dir, library := t.TempDir(), t.TempDir()
	write := func(dir, name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write(dir, "M.tla", moduleText("M", "EXTENDS A, Naturals; ASSUME P"))
	write(dir, "M.cfg", "")
	write(library, "A.tla", moduleText("A", "P == 1"))
	options := Options{Module: filepath.Join(dir, "M.tla"), Library: []string{library}}
	first := load(t, options).Sources
	write(dir, "A.tla", "\ufeff"+strings.ReplaceAll(moduleText("A", "P == 1"), "\n", "\r\n"))
	second := load(t, options).Sources
	if len(first) != 3 || filepath.Dir(first[1].Path) != library || filepath.Dir(second[1].Path) != dir {
		t.Errorf("sources: %v, then %v", first, second)
	}
	if first[1].Digest != second[1].Digest || first[0].Digest == first[1].Digest {
		t.Error("a digest must depend on the text, but not on its encoding")
	}
}

func TestBuiltInModulesResolve(t *testing.T) {
	for _, name := range Modules() {
		err := func() (err error) {
			defer source.Catch(&err)
			checkLevels([]*module{newLoader(Options{}).loadLibrary(name)}, nil)
			return nil
		}()
		if err != nil {
			t.Error(err)
		}
	}
}

func FuzzLoad(f *testing.F) {
	for _, c := range meanings {
		f.Add(c.modules, c.cfg)
	}
	for _, c := range failures {
		f.Add(c.modules, c.cfg)
	}
	f.Fuzz(func(t *testing.T, modules, cfg string) {
		if spec, err := Load(fixture(modules, cfg)); err == nil {
			verify(t, spec)
		} else if _, ok := errors.AsType[*source.Diagnostic](err); !ok {
			t.Errorf("not a diagnostic: %v", err)
		}
	})
}

func BenchmarkLoad(b *testing.B) {
	options := fixture("EXTENDS Integers, SequencesExt; "+machine, machineCfg)
	for b.Loop() {
		if _, err := Load(options); err != nil {
			b.Fatal(err)
		}
	}
}

func TestCopiesOfPublishedDefinitions(t *testing.T) {
	const helper, native = `Helper == {1, 2}`, `SetToSeq(S) == S = Helper /\ TRUE`
	defer func(saved string) { publishedDigests = saved }(publishedDigests)
	for _, unit := range must(syntax.Parse(source.NewFile("", []byte(moduleText("SequencesExt", helper+"; "+native))))).Units {
		publishedDigests += fmt.Sprintf("\nSequencesExt.%s %s\n", unit.(*syntax.OperatorDef).Name.Name, digest(unit, nil))
	}
	publishedDigests = publishedDigests[strings.LastIndex(publishedDigests, "\nSequencesExt.Helper"):]
	for copied, want := range map[string]bool{
		helper + "; " + native: true,
		helper + `; Other == 1; SetToSeq(S) == /\ S = Helper (* a comment *) \land TRUE`: true,
		helper + `; SetToSeq(S) == S = Helper /\ FALSE`:                                  false,
		`Helper == {1}; ` + native:                                                       false,
	} {
		got := show(load(t, fixture("EXTENDS SequencesExt; ASSUME SetToSeq(1) ## SequencesExt; "+copied, "")).Assumptions...)
		if strings.Contains(got, "SequencesExt!SetToSeq") != want {
			t.Errorf("%s: got %s", copied, got)
		}
	}
}

func TestChangedStandardModule(t *testing.T) {
	spec := load(t, fixture("EXTENDS FiniteSets; ASSUME Cardinality(1) ## FiniteSets; Cardinality(S) == 0", ""))
	if got := show(spec.Assumptions...); got != "FiniteSets!Cardinality(1)" || len(spec.Warnings) != 1 ||
		!strings.Contains(spec.Warnings[0].Message, "definition of Cardinality is ignored") {
		t.Errorf("got %s with warnings %v", got, spec.Warnings)
	}
}
