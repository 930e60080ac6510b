package eval

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/value"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func specOf(body, cfg string) *ir.Spec {
	return must(resolve.Text("---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n"+body+"\n====", cfg))
}

// modelOf returns a model of the variables x, y and z. The body defines Next.
func modelOf(body, cfg string) *ir.Spec {
	return specOf("VARIABLES x, y, z\nInit == x = 0 /\\ y = 0 /\\ z = <<0, 0>>\n"+body, "INIT Init NEXT Next "+cfg)
}

// inBothModes runs test with the optimized and the plain compilation.
func inBothModes(spec *ir.Spec, test func(*Program, *Machine)) {
	for _, plain := range []bool{false, true} {
		p := must(Compile(spec, Options{Unoptimized: plain}))
		test(p, p.NewMachine())
	}
}

func initial(m *Machine) (first State) {
	must(0, m.Init(func(s State) bool {
		first = slices.Clone(s)
		return false
	}))
	return first
}

func formatNamed(m *Machine, values []Named) string {
	return strings.Join(transform(values, func(n Named) string { return n.Name + "=" + m.heap.Format(n.Value) }), " ")
}

// expect compares a result with want. A want that starts with "!" is part of an error.
func expect(t *testing.T, input, got string, err error, want string) {
	t.Helper()
	part, fails := strings.CutPrefix(want, "!")
	if fails != (err != nil) || fails && !strings.Contains(err.Error(), part) || !fails && got != want {
		t.Errorf("%s\ngot %s, %v\nwant %s", input, got, err, want)
	}
}

func TestExpressions(t *testing.T) {
	for _, c := range [][2]string{
		{`LET F(a, b) == a IN F(x, 1 \div x)`, "0"},
		{`IF x = 0 THEN 1 ELSE 1 \div 0`, "1"},
		{`CASE x = 0 -> 1 [] TRUE -> 2`, "1"},
		{`CASE x = 1 -> 1`, "!no condition"},
		{`x = "a"`, "!cannot compare"},
		{`TRUE /\ x`, "!Boolean"},
		{`x + 2147483647 + 1`, "!overflow"},
		{`CHOOSE s \in SUBSET (1..3) : Cardinality(s) > x + 1`, "{1, 2}"},
		{`CHOOSE i \in {1} : i = x`, "!no element"},
		{`\E a \in x, b \in {} : TRUE`, "!a set"},
		{`\E <<a, b>> \in {x} : TRUE`, "!tuple of length 2"},
		{`{<<a, b + x>> : a \in {1, 2}, <<b, c>> \in {3} \X {4, 5}}`, "{<<1, 3>>, <<2, 3>>}"},
		{`[z EXCEPT ![1] = @ + 1, ![1] = @ * 5, ![3] = 1 \div x]`, "<<5, 0>>"},
		{`[[i \in Nat |-> i] EXCEPT ![x] = @ + 7][0]`, "7"},
		{`[i \in Nat |-> [j \in Nat |-> i - j]][x][2]`, "-2"},
		{`[i \in Nat |-> i][x - 1]`, "!outside the domain"},
		{`x \in DOMAIN [i \in Nat |-> i]`, "TRUE"},
		{`LET P == {n \in Nat : n > x} IN <<[a |-> <<{1}>>] \in [a : Seq(SUBSET P)], z \in [1..2 -> P], {0, 1} \ P>>`, "<<TRUE, FALSE, {0}>>"},
		{`{k \in 0..3 : k \in UNION {{n \in 0..99 : n = 2 * i} : i \in {x, 1}}}`, "{0, 2}"},
		{`2 \in UNION {{n \in Nat : n > i} : i \in {x}}`, "TRUE"},
		{`2 \in UNION {{n \in Nat : n > i} : i \in {x, 1}}`, "!infinite set"},
		{`z \in UNION {[1..n -> Nat] : n \in x..2}`, "!cannot be compared"},
		{`[a |-> [i \in Nat |-> i], b |-> x].c`, "!outside the domain"},
		{`[[i \in Nat |-> i] EXCEPT ![-1] = [j \in Nat |-> j]][x - 1][2]`, "!outside the domain"},
		{`LET f[n \in Nat] == IF n < 2 THEN n + x ELSE f[n - 1] + f[n - 2] IN f[45]`, "1134903170"},
		{`LET c[n, k \in Nat] == IF k \in {x, n} THEN 1 ELSE c[n - 1, k - 1] + c[n - 1, k] IN c[30, 15]`, "155117520"},
		{`[k \in 1..2 |-> LET f[n \in 0..2] == IF n = x THEN <<k>> ELSE Append(f[n - 1], n) IN f[2]]`, "<<<<1, 1, 2>>, <<2, 1, 2>>>>"},
		{`LET RECURSIVE F(_, _) F(n, u) == IF n = x THEN 1 ELSE LET r == F(n - 1, 1 \div x) IN r * r IN F(99, 0)`, "1"},
		{`LET RECURSIVE E(_), O(_) E(n) == n = x \/ O(n - 1) O(n) == n # x /\ E(n - 1) IN <<E(7), O(7)>>`, "<<FALSE, TRUE>>"},
		{`LET RECURSIVE F(_) F(n) == F(n + 1) IN F(x)`, "!calls deep"},
		{`LET RECURSIVE F(_) F(n) == ` + strings.Repeat("1 + (", 400) + "F(n + 1)" + strings.Repeat(")", 400) + ` IN F(x)`, "!calls deep"},
		{`LET T(G(_), a) == G(G(a)) IN T(LAMBDA s : SelectSeq(Tail(s), LAMBDA e : e > x), <<1, 0, 2, 3>>)`, "<<3>>"},
		// The first iteration computes s, and later ones must not overwrite it.
		{`LET s == <<{x}, {x + 1}>> IN \A i \in 1..50 : <<{i}, {i}, {i}>> # <<>> /\ s[1 + (i % 2)] = {i % 2}`, "TRUE"},
		{`<<ENABLED (x' \in {1, 2} /\ x' > 1), ENABLED <<x' = 0>>_x>>`, "<<TRUE, FALSE>>"},
		{`LET F(k) == z[k] IN \A i \in 1..3 : F(i) = 0`, "!k = 3"},
		{`Assert(x = 1, "stop")`, "!stop"},
	} {
		spec := modelOf("Next == FALSE\nV == "+c[0], "VIEW V")
		inBothModes(spec, func(p *Program, m *Machine) {
			v, err := m.Value(must(p.Formula(spec.View.Expr)), initial(m), nil)
			expect(t, c[0], m.heap.Format(cmp.Or(v, value.False)), err, c[1])
		})
	}
}

func TestSuccessors(t *testing.T) {
	for _, c := range [][2]string{
		{`\E a \in 1..2, b \in 3..4 : x' = a /\ y' = b`, "13 23 14 24"},
		{`x' \in 1..3 /\ x' = 2 /\ y' \subseteq {x'}`, "2{} 2{2}"},
		{`LET d == Len(<<x', 1>>) * x' IN x' \in 1..2 /\ d > 0 /\ y' = d`, "12 24"},
		{`LET Set(v, e) == v' = e IN Set(x, 1) /\ Set(y, (x + 1)')`, "12"},
		{`[x' = 1 /\ y' = 1]_<<x, y>>`, "11 00"},
		{`<<x' \in 0..1 /\ y' = y>>_x`, "10"},
		{`\A i \in 1..3 : (i = 2 => x' \in 1..2) /\ (i = 3 => y' \in 1..2)`, "11 21 12 22"},
		{`LET RECURSIVE A(_) A(n) == n > 0 /\ (x' = n \/ A(n - 1)) IN A(2) /\ y' = x'`, "22 11"},
		{`LET A == \E i \in x..1 : x' = i \/ x' = i + 5 IN A /\ A /\ (A = TRUE) /\ y' = 0`, "00 50 10 60"},
		{`x' \in 1..2 /\ (ENABLED (x = 2 /\ x' = 7))' /\ ENABLED (x' = 9) /\ y' = x'`, "22"},
		{`(x = 0 \/ z[x] = 1) /\ UNCHANGED <<x, y>>`, "!outside the domain"},
		{`UNCHANGED <<x, y>> /\ (x = 0 \/ z[x] = 1)`, "00"},
		{`x' = 1`, "!gives no value to y'"},
		{`x' = y' /\ y' = 1`, "!y' is used before"},
	} {
		inBothModes(modelOf(`Next == z' = z /\ `+c[0], ""), func(_ *Program, m *Machine) {
			var got []string
			err := m.Next(initial(m), func(_ int, s State) bool {
				got = append(got, m.heap.Format(s[variableIndex(m, "x")])+m.heap.Format(s[variableIndex(m, "y")]))
				return true
			})
			expect(t, c[0], strings.Join(got, " "), err, c[1])
		})
	}
}

func variableIndex(m *Machine, name string) int {
	return slices.IndexFunc(m.program.spec.Variables, func(v *ir.Variable) bool { return v.Name == name })
}

const namedActions = `
A(i, unused) == x' = i /\ UNCHANGED <<y, z>>
B == \E k \in DOMAIN z : k > 1 /\ z' = [z EXCEPT ![k] = 1] /\ UNCHANGED <<x, y>>
Next == \E i \in 1..2 : A(i, 1 \div x) \/ B
Small(n) == n >= 0 /\ n + x < 4
Inv == y = 0 /\ \A i, j \in 1..3 : i # j => Small(i + j)`

func TestDescribe(t *testing.T) {
	inBothModes(modelOf(namedActions, ""), func(_ *Program, m *Machine) {
		got := ""
		err := m.Describe(initial(m), func(step Step, _ State) bool {
			got += fmt.Sprintf("%s(%s)", step.Name, formatNamed(m, step.Args))
			return true
		})
		expect(t, "steps", got, err, "A(i=1)B(k=2)A(i=2)B(k=2)")
	})
}

func TestExplain(t *testing.T) {
	spec := modelOf(namedActions, "INVARIANT Inv")
	inBothModes(spec, func(p *Program, m *Machine) {
		f, err := m.Explain(must(p.Formula(spec.Invariants[0].Expr)), initial(m), nil)
		expect(t, "Inv", fmt.Sprint(f.Span.Text(), f.Path, formatNamed(m, f.Bound)), err, "n + x < 4[Inv Small]i=3 j=1 n=4")
	})
}

func TestNextDoesNotAllocate(t *testing.T) {
	inBothModes(modelOf(namedActions, ""), func(_ *Program, m *Machine) {
		s := initial(m)
		if n := testing.AllocsPerRun(20, func() { must(0, m.Next(s, func(int, State) bool { return true })) }); n > 0 {
			t.Errorf("Next allocates %v times", n)
		}
	})
}

func TestCancellation(t *testing.T) {
	inBothModes(modelOf(`Next == \E i, j \in 1..1000000 : i + j = x`, ""), func(_ *Program, m *Machine) {
		m.Interrupt(func() bool { return true })
		if err := m.Next(initial(m), nil); !errors.Is(err, ErrCancelled) {
			t.Errorf("got %v, want ErrCancelled", err)
		}
	})
}

func TestBindings(t *testing.T) {
	spec := specOf(`ASSUME \A i \in {} : LET twice == 2 * i IN twice + i`, "")
	quantifier := spec.Assumptions[0].Expr
	inBothModes(spec, func(p *Program, m *Machine) {
		f := must(p.Formula(quantifier.Args[0].Args[0], Binding{quantifier.Bounds[0].Params[0], m.heap.Int(5)}))
		expect(t, "twice + i", m.heap.Format(must(m.Value(f, nil, nil))), nil, "15")
	})
}

func TestPrintIsNotMemoized(t *testing.T) {
	got := ""
	spec := modelOf("C == Print(7, 1)\n"+`Next == \E i \in 1..2 : PrintT(x + C) /\ UNCHANGED <<x, y, z>>`, "")
	m := must(Compile(spec, Options{Print: func(line string) { got += line[:1] }})).NewMachine()
	for range 2 {
		must(0, m.Next(initial(m), func(int, State) bool { return true }))
	}
	expect(t, "output", got, nil, "71111")
}

func TestExponentialInlining(t *testing.T) {
	testtier.Long(t)
	body := "Next == FALSE\nF0(n) == n\n"
	for i := range 40 {
		body += fmt.Sprintf("F%d(n) == IF n >= 0 THEN F%d(n + 1) ELSE F%[2]d(n - 1)\n", i+1, i)
	}
	spec := modelOf(body+"V == F40(x)", "VIEW V")
	p := must(Compile(spec, Options{}))
	m := p.NewMachine()
	expect(t, "F40(0)", m.heap.Format(must(m.Value(must(p.Formula(spec.View.Expr)), initial(m), nil))), nil, "40")
}
