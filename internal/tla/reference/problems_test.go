package reference

import (
	"fmt"
	"slices"
	"strings"
)

// maxCandidates limits the states that the type conditions of a random problem allow.
const maxCandidates = 64

// retry calls generate with new seeds until it returns a problem whose result is specified.
func retry(seed int, generate func(*typedGenerator) *problem) (p *problem, expected facts) {
	for round := 0; expected == nil; round++ {
		func() {
			defer func() {
				if r := recover(); r != nil && r != (unspecified{}) {
					panic(r)
				}
			}()
			if p = generate(newTypedGenerator(seed<<12 + round)); p != nil {
				expected = p.enumerate()
			}
		}()
	}
	return p, expected
}

// declare returns a problem with variables, TypeOK and two instances, or nil if it has too many states.
func (g *typedGenerator) declare() (*problem, typedContext) {
	p := &problem{ordered: true, maxInt: 1 + g.IntN(2), maxLength: 1 + g.IntN(2), symmetry: g.IntN(2) == 0}
	p.processes = set{modelValue("m1"), modelValue("m2"), modelValue("m3")}[:2+g.IntN(2)]
	c := typedContext{depth: 2}
	var names, conditions []string
	inOrder := g.IntN(2) == 0 // Otherwise, a type condition precedes those of the variables that it reads.
	for _, name := range []string{"x", "y", "z"}[:1+g.IntN(3)] {
		kind := g.pick(g.types...)
		v := variable{operand{name, kind}, g.typeSet(kind)}
		condition, earlier := name+` \in `+v.set, typedContext{depth: 1, operands: c.operands}
		value := func() string { return name + " = " + g.expression(kind, earlier) }
		elements, isSubset := strings.CutPrefix(v.set, "(SUBSET ")
		switch n := g.IntN(24); {
		case n == 0:
			condition = value()
		case n == 1 && len(kind) < 3:
			condition = name + ` \in ` + g.expression("S"+kind, earlier)
		case n == 2:
			condition = fmt.Sprintf(`(%s \/ %s)`, value(), condition)
		case n == 3:
			condition = fmt.Sprintf(`(IF %s THEN %s ELSE %s)`, g.expression("B", earlier), value(), condition)
		case n == 4:
			condition, inOrder = fmt.Sprintf(`(%s => %s) /\ %s`, g.expression("B", earlier), value(), condition), true
		case n == 5:
			condition = fmt.Sprintf(`(\E k \in 0..2 : %s = %s)`, name, g.expression(kind, earlier.with("k", "I")))
		case n%2 == 0 && isSubset:
			condition = name + ` \subseteq (` + elements
		}
		names, conditions, c.variables = append(names, name), append(conditions, condition), append(c.variables, v)
		c = c.with(name, kind)
	}
	inner := typedContext{depth: 2}.with("n", "I").with("s", "SI")
	p.modules = map[string]string{"Constants": constants, "Helpers": helpers,
		"Inner": fmt.Sprintf("---- MODULE Inner ----\nEXTENDS Helpers\nVARIABLES n, s\nValue(k) == %s\nTest == %s\n====\n",
			g.expression("I", inner.with("k", "I")), g.expression("B", inner)),
		rootModule: fmt.Sprintf("---- MODULE Root ----\nEXTENDS Helpers\nFields == [size |-> 0, hue |-> 0]\nVARIABLES %s\nPart == INSTANCE Inner WITH n <- %s, s <- %s\nWith(n, s) == INSTANCE Inner\n====\n",
			strings.Join(names, ", "),
			g.expression("I", typedContext{depth: 1, operands: c.operands}), g.expression("SI", typedContext{depth: 1, operands: c.operands}))}
	c.instances = true
	p.load()
	size := 1
	for _, v := range c.variables {
		if size *= p.estimate(v.set); size > maxCandidates {
			return nil, c
		}
	}
	p.define("vars", "<<"+strings.Join(names, ", ")+">>")
	p.define("Types", strings.Join(conditions, ` /\ `))
	if !inOrder {
		slices.Reverse(conditions)
	}
	p.lemmas = []string{p.define("TypeOK", strings.Join(conditions, ` /\ `))}
	if s := p.solve("Types", point{}); s.failed || len(s.points) < 4 || len(s.points) > maxCandidates {
		return nil, c
	}
	return p, c
}

// estimate returns the number of elements of a type set within the bounds, or a large number.
func (p *problem) estimate(typeSet string) int {
	var size func(*term) int
	size = func(t *term) int {
		t = t.unfold()
		for _, operand := range t.args {
			if n := size(operand); n > maxCandidates || t.op == "SUBSET" && n > 6 || n > 8 && t.op != `\union` {
				return maxCandidates + 1
			}
		}
		switch v := (step{}).eval(t).(type) {
		case set, infinite:
			return len(choices(v))
		}
		return 0
	}
	return size(p.root.term(parseDefinition("Size", typeSet).Body))
}

// typedProblem returns a problem whose steps can fail.
func typedProblem(g *typedGenerator) *problem {
	p, c := g.declare()
	if p == nil {
		return nil
	}
	return g.addSteps(p, c)
}

// addSteps completes a problem that has only its variables. It returns p or nil.
func (g *typedGenerator) addSteps(p *problem, c typedContext) *problem {
	p.define("Begin", g.action(typedContext{depth: 1}, c.variables, ""))
	for i := range 1 + g.IntN(3) {
		c.depth = 1 + g.IntN(2)
		name := fmt.Sprint("A", i+1)
		from := g.pick("", "", "", "Procs", "0..1", "Nat")
		if g.aboutProcesses() {
			from = "Procs"
		}
		if from == "" {
			p.define(name, `TRUE /\ `+g.action(c, c.variables, "'"))
		} else {
			kind := map[bool]string{true: "M", false: "I"}[from == "Procs"]
			p.define(name+"At(i)", `TRUE /\ `+g.action(c.with("i", kind).with("i", kind), c.variables, "'"))
			p.define(name, fmt.Sprintf(`\E i \in %s : %sAt(i)`, from, name))
		}
		p.actions = append(p.actions, name)
	}
	c.depth = 2
	return g.conclude(p, func() string { return `\A i \in Procs : ` + g.expression("B", c.with("i", "M")) })
}

// definitionProblem returns a problem whose action evaluates one definition in different next states.
func definitionProblem(g *typedGenerator) *problem {
	p, c := g.declare()
	if p == nil {
		return nil
	}
	c.depth = 1
	p.define("Begin", g.action(typedContext{depth: 1}, c.variables, ""))
	p.define("Changes", "IF x' = x THEN 0 ELSE 1")
	alternative := func() string { return fmt.Sprintf(`(%s /\ Changes = %d)`, g.action(c, c.variables, "'"), g.IntN(2)) }
	p.actions = []string{p.define("A1", fmt.Sprintf(`TRUE /\ (%s \/ %s)`, alternative(), alternative()))}
	return g.conclude(p, func() string { return g.expression("B", c) })
}

// boundsProblem returns a problem with an infinite type. Its invariant is often false in one state beyond the bounds.
func boundsProblem(g *typedGenerator) *problem {
	p, c := g.declare()
	if p == nil || !p.solve("Types", point{}).cut || g.addSteps(p, c) == nil {
		return nil
	}
	var beyond region
	candidates := region(p.solve("Types", point{}).points)
	inside := candidates.where(func(at point) bool { return p.truth("Ind", at) == isTrue })
	for _, at := range inside {
		for _, action := range p.actions {
			beyond = append(beyond, region(p.solve(action, at).points).without(candidates)...)
		}
	}
	if len(beyond) > 0 && g.IntN(3) == 0 {
		p.invariants = append(p.invariants, p.define("Near", `\lnot `+beyond[g.IntN(len(beyond)):][:1].formula(nil)))
	}
	if len(inside) > 0 && g.IntN(4) > 0 { // Start usually chooses from an infinite set.
		head, rest, _ := strings.Cut(p.modules[rootModule], "\nStart == ")
		_, tail, _ := strings.Cut(rest, "\n")
		var conjuncts []string
		for i, v := range inside[g.IntN(len(inside))].value.values {
			conjuncts = append(conjuncts, c.variables[i].text+" = ("+text(v)+")")
		}
		p.modules[rootModule] = head + "\nStart == " + strings.Join(conjuncts, ` /\ `) + "\n" + tail
		p.load()
	}
	return p
}

// processProblem returns a problem about processes, which is often symmetric or nearly so.
func processProblem(g *typedGenerator) *problem {
	g.types = processTypes
	return typedProblem(g)
}

func (g *typedGenerator) aboutProcesses() bool { return slices.Equal(g.types, processTypes) }

// instanceProblem returns a problem from the generator of nested instances and ENABLED.
func instanceProblem(g *typedGenerator) *problem {
	p := &problem{specification: generate(g.IntN(1 << 30))}
	p.load()
	names := transform(p.root.declared, func(n *name) string { return n.text })
	p.define("vars", "<<"+strings.Join(names, ", ")+">>")
	p.lemmas = []string{p.define("TypeOK", strings.Join(transform(p.root.declared, func(n *name) string {
		return n.text + ` \in ` + text(set(domain(n)))
	}), ` /\ `))}
	p.define("Types", "TypeOK")
	p.define("Begin", "Init")
	p.actions = []string{p.define("Up", `Next /\ x' > x`), p.define("Level", `Next /\ x' = x /\ vars' # vars`)}
	return g.conclude(p, func() string { return "Inv" })
}

// permutations returns the renamings of the processes, starting with the identity.
func permutations(processes set) (list []function) {
	for _, f := range choices(functions(processes, slices.Repeat([]any{processes}, len(processes)))) {
		if len(newSet(slices.Clone(f.(function).values)...)) == len(processes) {
			list = append(list, f.(function))
		}
	}
	return list
}

func rename(v any, by function) any {
	switch v := v.(type) {
	case modelValue:
		if member(v, by.domain) {
			return by.at(v)
		}
	case set:
		return newSet(transform(v, func(x any) any { return rename(x, by) })...)
	case function:
		var f any = function{}
		for i, key := range v.domain {
			f = operate("@@", []any{f, operate(":>", []any{rename(key, by), rename(v.values[i], by)})})
		}
		return f
	}
	return v
}

// A region is a set of states, in the order in which they were added.
type region []point

func (r region) has(at point) bool {
	return slices.ContainsFunc(r, func(other point) bool { return other.text == at.text })
}

func (r region) where(test func(point) bool) region {
	return slices.DeleteFunc(slices.Clone(r), func(at point) bool { return !test(at) })
}

func (r region) without(other region) region {
	return r.where(func(at point) bool { return !other.has(at) })
}

// orbit returns the states that differ from at by one of the renamings.
func orbit(at point, renamings []function) region {
	return transform(renamings, func(by function) point { return pointOf(rename(at.value, by)) })
}

// formula returns a predicate for the states of r. With renamings, it mentions no process,
// and therefore also holds in the renamed states.
func (r region) formula(renamings []function) string {
	var texts []string
	for _, at := range r {
		texts = append(texts, slices.Min(append(transform(orbit(at, renamings), func(at point) string { return at.text }), at.text)))
	}
	slices.Sort(texts)
	predicate := `vars \in {` + strings.Join(slices.Compact(texts), ", ") + "}"
	if renamings == nil {
		return "(" + predicate + ")"
	}
	binders := []string{`\E k1 \in Procs : `, `\E k2 \in Procs \ {k1} : `, `\E k3 \in Procs \ {k1, k2} : `}[:len(renamings[0].domain)]
	return "(" + strings.Join(binders, "") + strings.NewReplacer("m1", "k1", "m2", "k2", "m3", "k3").Replace(predicate) + ")"
}

// closure returns the states that r reaches by steps and renamings, and reports whether all of them satisfy
// TypeOK and have no error. A proof does not continue from a state beyond its bounds.
func (p *problem) closure(r region, renamings []function) (closed region, safe bool) {
	candidates := region(p.solve("Types", point{}).points)
	for r = slices.Clone(r); len(r) > 0; r = r[1:] {
		at := r[0]
		if closed.has(at) {
			continue
		}
		if closed = append(closed, at); p.truth("TypeOK", at) != isTrue {
			return nil, false
		}
		if r = append(r, orbit(at, renamings)...); !candidates.has(at) {
			continue
		}
		for _, action := range p.actions {
			s := p.solve(action, at)
			if r = append(r, s.points...); s.failed {
				return nil, false
			}
		}
	}
	return closed, true
}

// conclude adds Start, the lemmas and the invariants. The lemmas allow exactly the states
// that Start reaches, or a few more or fewer, so that a single wrong step changes the result.
func (g *typedGenerator) conclude(p *problem, predicate func() string) *problem {
	steps := strings.Join(p.actions, ` \/ `)
	p.define("Steps", g.pick(steps, steps, `TRUE /\ (`+steps+`) /\ TRUE`, "LET Either == "+steps+" IN Either"))
	var renamings []function
	if p.processes != nil && (g.IntN(4) == 0 || g.aboutProcesses() && g.IntN(4) > 0) {
		renamings = permutations(p.processes)
	}
	some := func(r region, n int) region {
		return transform(g.Perm(len(r))[:min(n, len(r))], func(i int) point { return r[i] })
	}
	candidates := region(p.solve("Types", point{}).points)
	moves := func(at point) bool {
		return slices.ContainsFunc(p.actions, func(a string) bool { return len(region(p.solve(a, at).points).without(region{at})) > 0 })
	}
	safe := candidates.where(func(at point) bool { _, ok := p.closure(region{at}, renamings); return ok })
	if !slices.ContainsFunc(safe, moves) {
		return nil
	}
	begin, initial := "Begin", p.solve("Begin", point{})
	seeds := some(region(initial.points).where(safe.has), 2)
	if (initial.failed || len(seeds) == 0) && g.IntN(20) > 0 {
		begin, seeds = "Types", some(safe, 1)
	}
	inside, _ := p.closure(slices.Concat(seeds, some(safe.where(moves), 1+g.IntN(4))), renamings)
	all := slices.Concat(candidates, inside.without(candidates))
	flaw := g.IntN(12)
	failing := candidates.where(func(at point) bool {
		return slices.ContainsFunc(p.actions, func(a string) bool { return p.solve(a, at).failed })
	})
	if len(failing) > 0 && g.IntN(2) == 0 {
		flaw, inside = -1, append(inside, some(failing, 1)...)
	}
	switch flaw {
	case 0, 1, 2, 10:
		inside = inside.without(some(inside.without(seeds), 1))
	case 3, 4:
		inside = append(inside, some(candidates.without(safe), 1)...)
	case 5:
		inside = append(inside, some(candidates.without(inside), 1)...)
	case 6:
		inside = some(all, len(all)/2)
	case 7:
		seeds = append(seeds, some(region(initial.points).without(inside), 1)...)
	}
	if renamings != nil {
		inside = all.where(func(at point) bool { // Add or remove whole orbits.
			missing := len(orbit(at, renamings).without(inside))
			return missing == 0 || (flaw < 0 || flaw > 2 && flaw < 10) && missing < len(renamings)
		})
	}
	p.define("Start", begin+` /\ `+seeds.formula(renamings))

	outside := all.without(inside)
	lemma := func(body string) { p.lemmas = append(p.lemmas, p.define(fmt.Sprint("L", len(p.lemmas)), body)) }
	exclude := func(r region) {
		lemma(`\lnot ` + r.formula(renamings))
		outside = outside.without(r)
	}
	if p.define("Guess", predicate()); g.IntN(2) == 0 {
		if flaw != 8 { // Otherwise, Ind may have an error.
			exclude(outside.where(func(at point) bool { return p.truth("Guess", at) == hasError }))
		}
		lemma(inside.where(func(at point) bool { return p.truth("Guess", at) != isTrue }).formula(renamings) + ` \/ Guess`)
		outside = outside.where(func(at point) bool { return p.truth("Guess", at) == isTrue })
	}
	for range g.IntN(4) {
		exclude(some(outside, 1))
	}
	if g.IntN(2) == 0 {
		exclude(outside)
	} else {
		lemma(all.without(outside).formula(renamings))
	}
	p.define("Ind", strings.Join(p.lemmas, ` /\ `))
	exceptions := inside.where(func(at point) bool { return p.truth("Guess", at) != isTrue })
	if flaw == 9 {
		exceptions = exceptions.without(some(exceptions, 1))
	}
	p.invariants = []string{p.define("Implied", exceptions.formula(nil)+` \/ Guess`)}
	return p
}

// tableProblem returns a problem whose invariants compare expressions with tables of their
// values. Other invariants must fail: they have one wrong value, or reach one error.
func tableProblem(g *typedGenerator) *problem {
	if g.risk = max(g.risk, 0.3); g.IntN(6) == 0 {
		g.types = processTypes
	}
	p, c := g.declare()
	if p == nil {
		return nil
	}
	p.actions = []string{p.define("Steps", "UNCHANGED vars")}
	p.define("Start", "Types")
	p.lemmas = append(p.lemmas, p.define("Always", "vars = vars"))
	p.define("Ind", `TypeOK /\ Always`)
	invariant := func(body string) {
		p.invariants = append(p.invariants, p.define(fmt.Sprint("Inv", len(p.invariants)), body))
	}
	for i := range 4 {
		c.depth = 1 + g.IntN(3)
		e := p.define(fmt.Sprint("E", i), g.expression(g.pick("I", "B", "B", g.pick(g.types...), g.pick(g.types...), c.variables[0].kind), c))
		var values []string
		var errors region
		table := map[string]region{}
		for _, at := range p.solve("Types", point{}).points {
			var v string
			if !attempt(func() { v = text(step{now: p.state(at)}.eval(p.root.terms[e])) }) {
				errors = append(errors, at)
			} else if table[v] = append(table[v], at); len(table[v]) == 1 {
				values = append(values, v)
			}
		}
		if len(values) < 2 && (len(values) == 0 || len(errors) == 0) || len(strings.Join(values, "")) > 2000 {
			continue
		}
		invariant(strings.Join(transform(values, func(v string) string {
			return fmt.Sprintf("(%s => %s = %s)", table[v].formula(nil), e, v)
		}), ` /\ `))
		v := g.pick(values...)
		invariant(fmt.Sprintf("%s => %s # %s", table[v][g.IntN(len(table[v])):][:1].formula(nil), e, v))
		for _, j := range g.Perm(len(errors))[:min(2, len(errors))] {
			invariant(fmt.Sprintf(`%s => %s = %s \/ vars # None`, errors[j:j+1].formula(nil), e, v))
		}
	}
	if len(p.invariants) == 0 {
		return nil
	}
	return p
}
