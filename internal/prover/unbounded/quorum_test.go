package unbounded_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// quorumGrammar gives closed claims about P and the constants that depend on it. A Family is
// a set of subsets, a Guard is an assumption, and a K moves a comparison by one, as from > to >=.
var quorumGrammar = grammar{
	'T': forms(`\A v, z \in $F : $B; \A v, z \in $F : v \cap z # {}; \A v \in $F, z \in $F : $B; \A v \in $F : \E z \in $F : $B;
		(\A v, z \in $F : $B) => \A v, z \in $F : $B; (\E v, z \in $F : $B) => \E v, z \in $F : $B; \A v, z \in SUBSET P : $C /\ $C => $B;
		\A v, z \in SUBSET P : $C; \A g, h \in [P -> 0..1] : LET v == {p \in P : g[p] = 1} z == {p \in P : h[p] + $K > g[Root]} IN $B => $B;
		\A g \in [1..Cardinality(P) -> SUBSET P] : LET v == g[1] z == g[Cardinality(P)] IN $B \/ $B`),
	'F': forms(`Quorums; Quorums; SUBSET P; SUBSET Part; {Part, P}; {m \in SUBSET P : 2 * Cardinality(m) + $K > Cardinality(P)};
		{m \in SUBSET P : Cardinality(m) + $K > Cardinality(P) \div 2}; {m \in Quorums : Root \in m}; {P \ m : m \in Quorums}`),
	'G': forms(`TRUE; \A m, n \in Quorums : m \cap n # {}; \A m, n \in Quorums : m \cup n # {}; \A m \in Quorums : Root \in m; Root \in Part;
		\A m \in Quorums : 2 * Cardinality(m) + $K > Cardinality(P); \A m \in Quorums : m \cap Part # {}`),
	'K': forms(`0; 0; 1; -1`),
	'U': forms(`v; z; v; z; v; z; P; Part; {Root}; $U \cup $U; $U \cap $U; $U \ $U`),
	'C': forms(`2 * Cardinality(v) > Cardinality(P); 2 * Cardinality(z) >= Cardinality(P); Cardinality($U) + Cardinality($U) + $K > Cardinality($U);
		Cardinality(v) + Cardinality(z) + $K <= Cardinality($U) + Cardinality(v \cap z); 2 * Cardinality($U) + $K > Cardinality(P)`),
	'B': forms(`v \cap z # {}; v # {}; v = z; Root \in v; $U \cap $U # {}; $U \subseteq $U; Root \in $U; $C; $B \/ $B; $B => $B`),
}

// countGrammar gives closed claims about finite sets of integers.
var countGrammar = grammar{
	'T': forms(`$B; $B => $B; $B /\ $B => $B`),
	'I': forms(`x; y; 0; 1; 2; Cardinality(t); $I + $I; $I - $I; Cardinality($S); Cardinality($S); Cardinality($S); Greatest($S \cup {0})`),
	'S': forms(`t; t; x..y; 0..x; $S \cup {$I}; $S \ {$I}; $S \cap $S; $S \cup $S; $S \ $S; {%i \in $S : %i < $I}; {%i + 1 : %i \in $S}; $S \cap Nat`),
	'B': forms(`x \in t; t \subseteq 0..x; $I <= $I; $I < $I; $I \in $S; $S \subseteq $S; Cardinality($S) <= Cardinality($S) + $I;
		Cardinality($S) <= Cardinality($S); IsFiniteSet($S)`),
}

const (
	dependentConstants = "CONSTANTS Quorums, Part, Root\n"
	dependentValues    = "Quorums = {{p1, p2}} Part = {p1} Root = p1"
	noSteps            = "VARIABLE x\nInit == x = 0\nNext == UNCHANGED x\n"
)

var (
	quorumConstants = []string{"P", "Quorums", "Part", "Root"}
	constantPattern = regexp.MustCompile(`\b(P|Quorums|Part|Root)\b`)
)

// forSmallConstants returns a formula that says that a claim holds for all small values of its constants.
func forSmallConstants(claim string) string {
	used, maxSize := constantPattern.FindAllString(claim, -1), 4
	if slices.Contains(used, "Quorums") || strings.Contains(claim, "-> SUBSET") {
		maxSize = 3
	}
	for _, c := range [][2]string{{"Root", "P"}, {"Part", "SUBSET P"}, {"Quorums", "SUBSET SUBSET P"}} {
		if slices.Contains(used, c[0]) {
			claim = fmt.Sprintf(`\A %s \in %s : %s`, c[0], c[1], claim)
		}
	}
	return fmt.Sprintf(`\A eachP \in {1..size : size \in 1..%d} : `, maxSize) + constantPattern.ReplaceAllString(claim, "each$1")
}

// TestRandomQuorums compares a proof for any constants with an evaluation for all small ones.
func TestRandomQuorums(t *testing.T) {
	eachSeed(t, 100, 3000, []string{"false"}, func(c tally, seed int) {
		g := newGenerator(quorumGrammar, seed)
		assumption, claim := g.expression('G', 1), g.expression('T', 2+g.IntN(2))
		m := load(t, dependentConstants+noSteps+"ASSUME "+assumption+"\nClaim == "+claim, dependentValues+" INVARIANT Claim"+initAndNext)
		states, err := m.search(1)
		m.check(err)
		flaw := m.flawIn(states, forSmallConstants(assumption+" => "+claim))
		c.record(m, seed, "Claim", flaw, m.proveUnbounded("x = 0", randomWork, quorumConstants...))
	})
}

// TestRandomCounts compares a proof with an evaluation for all small sets of integers.
func TestRandomCounts(t *testing.T) {
	eachSeed(t, 100, 3000, []string{"false"}, func(c tally, seed int) {
		g := newGenerator(countGrammar, seed)
		claim := g.expression('T', 2+g.IntN(2))
		m := load(t, declare([]string{"t", "x", "y"}, "")+"Init == t = {} /\\ x = 0 /\\ y = 0\nNext == UNCHANGED Others\nClaim == "+claim, "INVARIANT Claim"+initAndNext)
		states, err := m.search(1)
		m.check(err)
		flaw := m.flawIn(states, `\A ex \in 0..4, ey \in -2..4, et \in SUBSET (-1..3) : `+regexp.MustCompile(`\b[txy]\b`).ReplaceAllString(claim, "e$0"))
		c.record(m, seed, "Claim", flaw, m.proveUnbounded("TypeOK", randomWork))
	})
}

func TestQuorums(t *testing.T) {
	const intersect = `\A v, z \in Quorums : v \cap z # {}`
	for _, c := range []struct{ name, assumption, claim, want string }{
		{"majorities intersect", `\A v \in Quorums : 2 * Cardinality(v) > Cardinality(P)`, intersect, "proved"},
		{"halves need not intersect", `\A v \in Quorums : 2 * Cardinality(v) >= Cardinality(P)`, intersect, "open"},
		{"majorities by division", `\A v \in Quorums : Cardinality(v) > Cardinality(P) \div 2`, intersect, "proved"},
		{"halves by division", `\A v \in Quorums : Cardinality(v) >= Cardinality(P) \div 2`, intersect, "open"},
		{"nonempty quorums need not intersect", `{} \notin Quorums`, intersect, "open"},
		{"three majorities need not intersect", intersect, `\A v, z, m \in Quorums : v \cap z \cap m # {}`, "open"},
		{"there may be no quorum", intersect, `Quorums # {}`, "open"},
		{"a counted set is a subset", `\A v \in SUBSET P : Cardinality(v) > 1 => Root \in v`, `Cardinality(P \ {Root}) <= 1`, "proved"},
		{"a subset may be empty", "TRUE", `Part # {}`, "open"},
		{"a subset may be the whole set", "TRUE", `Part # P`, "open"},
		{"an element need not be in the subset", "TRUE", `Root \in Part`, "open"},
		{"an element is in its set", "TRUE", `Root \in P /\ Part \subseteq P /\ Root \notin Q`, "proved"},
		{"the quorums are finitely many", "TRUE", `IsFiniteSet(Quorums)`, "proved"},
		{"the quorums need not cover the set", intersect, `UNION Quorums = P`, "open"},
		{"a quorum may be empty", "TRUE", `\A v \in Quorums : (CHOOSE p \in v : TRUE) \in v`, "open"},
		// A proof uses only the assumptions that the configured values satisfy.
		{"contradictory assumptions", `Root \in Part /\ Root \notin Part`, "FALSE", "open"},
		{"a contradictory assumption about quorums", `Quorums # {} /\ \A v \in Quorums : Cardinality(v) > Cardinality(P)`, "FALSE", "open"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := load(t, dependentConstants+noSteps+"ASSUME "+c.assumption+"\nClaim == "+c.claim, dependentValues+" INVARIANT Claim"+initAndNext)
			expect(m, m.proveUnbounded("x = 0", caseWork, quorumConstants...), c.want)
		})
	}
}

// TestRing needs an instance for the neighbor of a process.
func TestRing(t *testing.T) {
	for initial, want := range map[string]string{"x[(i - 1) % N]": "proved", "0": "open"} {
		m := load(t, `ASSUME N > 0
VARIABLES x, y, pc
Procs == 0..N - 1
Init == x = [i \in Procs |-> 0] /\ y = [i \in Procs |-> 0] /\ pc = [i \in Procs |-> 0]
Write(i) == pc[i] = 0 /\ pc' = [pc EXCEPT ![i] = 1] /\ x' = [x EXCEPT ![i] = 1] /\ y' = y
Read(i) == pc[i] = 1 /\ pc' = [pc EXCEPT ![i] = 2] /\ y' = [y EXCEPT ![i] = `+initial+`] /\ x' = x
Next == \E i \in Procs : Write(i) \/ Read(i)
Ind == /\ x \in [Procs -> 0..1] /\ y \in [Procs -> 0..1] /\ pc \in [Procs -> 0..2]
       /\ \A i \in Procs : pc[i] > 0 => x[i] = 1
       /\ (\A i \in Procs : pc[i] = 2) => \E i \in Procs : y[i] = 1`, initAndNext)
		expect(m, m.proveUnbounded("Ind", caseWork, "N"), want)
	}
}
