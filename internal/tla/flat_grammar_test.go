package tla

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// structuredGrammar generates actions and predicates over functions, records, sets and
// sequences. In a rule, $p binds a process, $i an integer and $m a message, and ?p, ?i and
// ?m use one that is in scope. A lower-case symbol is in the scope of the rule's binders.
// $k binds a name that only its own rule uses.
// The first three rules of a symbol terminate. Some rules fail in some states, or change the type of a variable.
var structuredGrammar = map[string][]string{
	"Proc": {"?p", "?p", "a", "lead", "<Msg>.to", "IF <Test> THEN <Proc> ELSE <Proc>", `CHOOSE $p \in Procs : <test> \/ $p = c`},
	"Int": {"?i", "count[?p]", "node[?p].n", "node[<Proc>].n", "count[<Proc>]", "(<Int> + 1) % 3", "Cardinality(<Procs>) % 3", "Len(<Seq>) % 3",
		"<Msg>.n", "IF <Test> THEN <Int> ELSE <Int>", "CASE <Test> -> 1 [] <Test> -> <Int> [] OTHER -> 0", "<Count>[<Proc>]", "Sum(count, <Procs>) % 3",
		"Sum(<Count>, Procs) % 3", "Sum(<Count>, {?p})", `[<<$p, $i>> \in Procs \X (0..2) |-> <int>][<<<Proc>, <Int>>>]`, "LET $i == <Int> IN $i * $i % 3", "IF <Seq> = <<>> THEN 0 ELSE node[?p].log[1]",
		"Updated(<Int>, <Proc>)[<Proc>]", "Shares(<Depth>)[<Proc>]", "IF ENABLED (<Test> /\\ <SetCount>) THEN <Int> ELSE <Int>"},
	"Accepts": {"?m.to = a", "?m.n > 0", "?m.to = ?p", `May(2 \div (2 - ?m.n) > 1)`, `<Test> /\ <Accepts>`, `May(<Risk>) /\ <Accepts>`, `<Accepts> /\ <Accepts>`, `May(<Risk>) /\ ?p # ?p`},
	"Depth":   {"0", "1", "?i"},
	"Procs": {"Procs", "node[?p].peers", "{?p}", "node[<Proc>].peers", `<Procs> \cup <Procs>`, `<Procs> \ {<Proc>}`, `Procs \ <Procs>`, `<Procs> \cap <Procs>`,
		`{$p \in <Procs> : <test>}`, `{$m.to : $m \in <Msgs>}`, "DOMAIN count", `{$p \in Procs : ENABLED (<test> /\ <setCount>)}`},
	"Ints": {"seen", "0..2", "{?i}", "1..<Int>", `seen \cup {<Int>}`, `<Ints> \ <Ints>`, `{$i \in <Ints> : <test>}`, `{count[$p] : $p \in <Procs>}`},
	"Msg":  {"?m", "?m", "[to |-> ?p, n |-> ?i]", "[to |-> <Proc>, n |-> <Int>]", "[?m EXCEPT !.n = <Int>]"},
	"Msgs": {"msgs", "msgs", "{?m}", `msgs \cup {<Msg>}`, `msgs \ {<Msg>}`, `(msgs \ {<Msg>}) \cup {<Msg>}`, `{$m \in msgs : <test>}`, `{[to |-> $p, n |-> <int>] : $p \in <Procs>}`},
	"Seq":  {"node[?p].log", "node[?p].log", "<<?i>>", "node[<Proc>].log", "SubSeq(Append(<Seq>, <Int>), 1, 1)", "IF <Seq> # <<>> THEN Tail(node[?p].log) ELSE <<0, 1>>"},
	"Count": {"count", "[count EXCEPT ![?p] = ?i]", `[$p \in Procs |-> node[$p].n]`, "[<Count> EXCEPT ![<Proc>] = (@ + <Int>) % 3]", `[$p \in Procs |-> <int>]`, "[count EXCEPT ![<Proc>] = 0, ![<Proc>] = <Int>]", "(<Proc> :> <Int>) @@ count",
		"Updated(<Int>, ?p)", "Updated(count[?p], <Proc>)", "[count EXCEPT ![<<a, b>>[1]] = <Int>, ![?p] = (@ + 1) % 3]"},
	"Risk": {"2 \\div (2 - count[?p]) > 0", `Assert(<Int> < 2, "large")`, "Head(node[?p].log) = 0", "6 \\div <Int> > 2", `<Test> \/ <Risk>`, `\A $i \in {0, 1} \cup <Ints> : $i = 0 \/ ($i = 2 /\ <risk>)`,
		`\A $p \in Procs : IF $p = ?p THEN <risk> ELSE <test>`, `?p \in {?p} \cup {$p \in node[<Proc>].peers : <risk>}`, `ENABLED (<SetCount> /\ <Risk>)`},
	"Dead": {`<SetCount> /\ Off`, `\E $p \in Procs : UNCHANGED count /\ Off /\ <setNode>`, `(UNCHANGED node /\ Off) \/ (UNCHANGED seen /\ Off)`, `IF <Test> THEN <Dead> ELSE <Dead>`, `May(<Risk>) /\ <Dead>`},
	"Node": {"node", "[node EXCEPT ![?p].n = ?i]", `[node EXCEPT ![?p].peers = @ \cup {?p}]`, "[<Node> EXCEPT ![<Proc>].peers = <Procs>, ![<Proc>].n = <Int>]", "[node EXCEPT ![<Proc>].log = <Seq>]",
		`[node EXCEPT ![<Proc>].peers = @ \ <Procs>]`, "[<Node> EXCEPT ![<Proc>] = [n |-> <Int>, peers |-> <Procs>, log |-> <Seq>]]", "[node EXCEPT ![<Proc>] = node[<Proc>]]",
		`[$p \in Procs |-> IF <test> THEN node[$p] ELSE [node[$p] EXCEPT !.n = <int>]]`, "IF <Test> THEN <Node> ELSE <Node>"},
	"Test": {"count[?p] # ?i", `?p \in node[?p].peers`, "lead # ?p", "<Int> <= <Int>", "<Int> # <Int>", `<Proc> \in <Procs>`, `<Int> \notin <Ints>`, `<Msg> \in <Msgs>`, "<Msg>.to = <Proc>",
		`<Procs> \subseteq <Procs>`, "<Procs> # {}", `<Test> /\ <Test>`, `<Test> \/ <Test>`, "<Test> => <Test>", "~<Test>", `\A $p \in <Procs> : <test>`, `\E $p \in <Procs>, $i \in <Ints> : <test>`,
		`\E $m \in <Msgs> : <test>`, `\A $m \in msgs : <test>`, `\A $m \in msgs : <accepts> => <test>`, `\E $m \in msgs : <accepts> /\ <test>`, `\E $m \in {$m \in msgs : <accepts>} : <test>`,
		`\A $p \in {$p \in DOMAIN count : May(2 \div (2 - count[$p]) > 0)} : <test>`, `\A $p \in DOMAIN count : count[$p] > 0 => <test>`, "<Count> # <Count>", "IF <Test> THEN <Test> ELSE <Test>", "ENABLED (<Test> /\\ <SetCount>)", "<Type>"},
	"Type": {`count \in [Procs -> 0..2]`, `msgs \subseteq [to : Procs, n : Nat]`, `seen \in SUBSET (0..1)`, `node \in [Procs -> [n : 0..1, peers : SUBSET Procs, log : Seq(Nat)]]`, `lead \in Procs`},
	"SetCount": {"count' = count", "count' = [count EXCEPT ![?p] = (@ + 1) % 3]", "UNCHANGED count", "count' = <Count>", "count' = <Count>", `count' \in {<Count>, <Count>}`, `<SetCount> \/ <SetCount>`,
		`\E $i \in <Ints> : <setCount>`, "IF <Test> THEN <SetCount> ELSE <SetCount>", `<SetCount> /\ count'[<Proc>] # <Int>`, `<SetCount> /\ <SetCount>`},
	"SetNode": {"node' = node", "node' = [node EXCEPT ![?p].n = count'[?p]]", `node' = [node EXCEPT ![?p].peers = Procs \ @]`, "node' = <Node>", "node' = <Node>", `<Test> /\ <SetNode>`, `\A $p \in <Procs> \cup {a} : <setNode>`},
	"SetRest": {"UNCHANGED <<msgs, seen, lead>>", `msgs' = msgs \cup {?m} /\ UNCHANGED <<seen, lead>>`, `lead' = ?p /\ seen' = {?i} /\ msgs' = msgs \ {?m}`, `msgs' = <Msgs> /\ seen' = <Ints> /\ lead' = <Proc>`,
		`msgs' = <Msgs> /\ lead' \in <Procs> /\ seen' = seen`, `seen' \in SUBSET <Ints> /\ UNCHANGED <<msgs, lead>>`, `msgs' = <Msgs> /\ seen' = <Ints> /\ lead' = (IF <Test> THEN <Proc> ELSE <Odd>)`},
	"Odd": {"Nobody", "Nobody", "Nobody", "Nobody", "1", `"a"`, "{}"},
	"Action": {`<SetCount> /\ <SetNode> /\ <SetRest>`, `<Test> /\ <SetCount> /\ <SetNode> /\ <SetRest>`, `<Test> /\ <Test> /\ <SetCount> /\ <SetRest> /\ <SetNode>`, `\E $p \in Procs : <action>`, `\E $p \in <Procs> : <action>`,
		`\E $m \in msgs : <test> /\ <action>`, `\E $m \in [to : Procs, n : 0..1] : <test> /\ <action>`, `\E $i \in <Ints> : <action>`, `<Action> \/ <Action>`, `<Action> /\ <Step>`,
		`<Action> \/ (May(<Risk>) /\ <Dead>)`, `<Action> \/ (<Test> /\ May(<Risk>) /\ <Action>)`, "<Special>"},
	"Special": {`<SetCount> /\ <SetNode> /\ \E $m \in msgs : $m.n # ?i /\ <setRest>`, `count' = Updated(count[?p], ?p) /\ <SetNode> /\ <SetRest>`, `<SetCount> /\ <SetNode> /\ \E $i \in seen : $i # ?i /\ <setRest>`,
		`May(<Risk>) /\ <Dead>`, `May(<Risk>) /\ <Action>`, `\E $m \in msgs, $p \in node[?p].peers : <accepts> /\ <action>`, `\E $m \in msgs : (<accepts> /\ <action>) \/ (<accepts> /\ <action>)`,
		`\E $p \in DOMAIN count : count[$p] < 2 /\ <test> /\ <action>`, `\E $i \in DOMAIN node[?p].log : <test> /\ <action>`,
		`\E $m \in {$m \in msgs : <accepts>} : <accepts> /\ <action>`, `\E $m \in {$m \in msgs : $m.n > 0}, $p \in node[?p].peers : <action>`,
		`\E $p \in {$p \in DOMAIN count : count[$p] < 2 /\ <test>} : <action>`},
	"Step": {"count'[?p] >= count[?p]", "UNCHANGED node", `msgs \subseteq msgs'`, "count' = <Count>", "node' = <Node>", "msgs' = <Msgs>", "seen' = <Ints>", `<Step> \/ <Step>`, `<Test> /\ <Step>`, `\E $p \in <Procs> : <step>`,
		"(<Count>)' = <Count>", "(<Procs>)' = <Procs>", "(<Test>)'", "UNCHANGED <Count>", `[$p \in Procs |-> node[$p].n]' = [[$p \in Procs |-> node[$p].n] EXCEPT ![<Proc>] = <Int>]`,
		`[$p \in Procs |-> <int>]' = [[$p \in Procs |-> <int>] EXCEPT ![?p] = <Int>]`, "<<<Count>, <Int>>>' = <<<Count>, <Int>>>", "<Node> # <Node>", "<Action>", `<Action> \/ <Action> \/ <Step> \/ <Action>`},
}

var grammarToken = regexp.MustCompile(`<[A-Za-z]+>|[$?][pimk]`)

// deriveStructured expands a symbol. The names are those in scope, each starting with its type.
func deriveStructured(r *rand.Rand, grammar map[string][]string, symbol string, depth int, names []string) string {
	rules := grammar[symbol]
	if depth <= 0 {
		rules = rules[:3]
	}
	rule, inner := rules[r.IntN(len(rules))], slices.Clip(names)
	for _, kind := range []string{"p", "i", "m"} {
		if strings.Contains(rule, "$"+kind) {
			inner = append(inner, fmt.Sprint(kind, depth+10))
		}
	}
	return "(" + grammarToken.ReplaceAllStringFunc(rule, func(token string) string {
		switch {
		case token[0] == '$':
			return fmt.Sprint(token[1:], depth+10)
		case token[0] == '?':
			return pickName(r, token[1], names)
		case token[1] >= 'a':
			return deriveStructured(r, grammar, strings.ToUpper(token[1:2])+token[2:len(token)-1], depth-1, inner)
		}
		return deriveStructured(r, grammar, token[1:len(token)-1], depth-1, names)
	}) + ")"
}

func pickName(r *rand.Rand, kind byte, names []string) string {
	candidates := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name[0] != kind })
	if len(candidates) == 0 || r.IntN(6) == 0 {
		candidates = map[byte][]string{'p': {"a", "b", "c"}, 'i': {"0", "1", "2"}, 'm': {"[to |-> a, n |-> 0]", "[to |-> b, n |-> 1]"}}[kind]
	}
	return candidates[r.IntN(len(candidates))]
}

// structuredSpec returns a random module named Test and its configuration. Unless it is risky, few of its states have errors.
func structuredSpec(seed int, risky bool) (module, config string) {
	r := rand.New(rand.NewPCG(uint64(seed), 50))
	derive := func(symbol string, names ...string) string {
		return deriveStructured(r, structuredGrammar, symbol, 1+r.IntN(4), names)
	}
	key := func() string { return []string{"a", "<<a, b>>[1]", "p"}[r.IntN(3)] }
	update := fmt.Sprintf("[count EXCEPT ![%s] = %d, ![%s] = (@ + 1) %% 3]", key(), r.IntN(3), key())
	module = `---- MODULE Test ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS a, b, c, Nobody
VARIABLES node, count, msgs, seen, lead
Procs == {a, b, c}
vars == <<node, count, msgs, seen, lead>>
RECURSIVE Sum(_, _)
Sum(f, s) == IF s = {} THEN 0 ELSE LET e == CHOOSE e \in s : TRUE IN f[e] + Sum(f, s \ {e})
Off == FALSE
May(risk) == IF ` + strings.ToUpper(fmt.Sprint(risky)) + ` THEN risk ELSE TRUE
RECURSIVE Updated(_, _), Shares(_)
Updated(k, p) == IF k <= 0 THEN ` + update + ` ELSE Updated(k - 1, p)
Shares(k) == IF k = 0 THEN [p \in Procs |-> IF May(2 \div (3 - count[p] - node[p].n) > 0) THEN count[p] ELSE 0] ELSE Shares(k - 1)
Init == /\ node \in {[p \in Procs |-> [n |-> k, peers |-> {p}, log |-> <<>>]] : k \in 0..1} /\ count = [p \in Procs |-> 0]
        /\ msgs \in {{}, {[to |-> b, n |-> 1]}} /\ seen = {0} /\ lead \in {a, b}
Symmetry == Permutations(Procs)
View == <<node, msgs>>
Sizes == <<count, Cardinality(msgs)>>
Mixed == LET own == count[lead]  rest == <<May(6 \div (2 - own) > 0), {m.to : m \in msgs}>>
         IN [peers |-> [p \in Procs |-> node[p].peers], lead |-> lead, both |-> <<rest, count>>]
`
	module += fmt.Sprintf("A(p0) == %s\nB == %s\nC(p0) == %s\n", derive("Action", "p0"), derive("Action"), derive("Action", "p0"))
	module += "D == " + derive("Special") + "\nNext == B \\/ D \\/ \\E p \\in Procs : A(p) \\/ C(p)\nSpec == Init /\\ [][Next]_vars /\\ WF_vars(A(a))\n"
	module += fmt.Sprintf("Inv == %s\nBound == %s\nAllowed == %s\nSteps == [][%s]_vars\nLive == <>%s\n====\n", derive("Test"), derive("Test"), derive("Step"), derive("Step"), derive("Test"))
	options := []string{"", "", "", "SYMMETRY Symmetry", "SYMMETRY Symmetry", "VIEW View", "VIEW Sizes", "VIEW View SYMMETRY Symmetry", "VIEW Mixed SYMMETRY Symmetry", "CONSTRAINT Bound", "ACTION_CONSTRAINT Allowed", "PROPERTY Live", "PROPERTY Live"}
	return module, "CONSTANTS a = a b = b c = c Nobody = Nobody SPECIFICATION Spec INVARIANT Inv PROPERTY Steps CHECK_DEADLOCK FALSE " + options[r.IntN(len(options))]
}
