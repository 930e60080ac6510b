---- MODULE Graphs ----
EXTENDS Naturals, Sequences, FiniteSets, SequencesExt, Relation

\* A graph is a record with a set of nodes and a set of edges, which are pairs.
EmptyGraph == [node |-> {}, edge |-> {}]
Graphs(nodes) == [node : {nodes}, edge : SUBSET (nodes \X nodes)]
GraphUnion(g, h) == [field \in {"node", "edge"} |-> g[field] \cup h[field]]
Transpose(g) == [node |-> g.node, edge |-> {<<b, a>> : <<a, b>> \in g.edge}]
IsDirectedGraph(g) == DOMAIN g = {"node", "edge"} /\ \A e \in g.edge : e \in g.node \X g.node
IsUndirectedGraph(g) == IsDirectedGraph(g) /\ g = Transpose(g)
DirectedSubgraph(g) == UNION {[node : {S}, edge : SUBSET (g.edge \cap (S \X S))] : S \in SUBSET g.node}
UndirectedSubgraph(g) == {h \in DirectedSubgraph(g) : h = Transpose(h)}

AllSuccessors(g, S) == {b \in g.node : \E a \in S : <<a, b>> \in g.edge}
AllPredecessors(g, S) == {a \in g.node : \E b \in S : <<a, b>> \in g.edge}
Successors(g, a) == AllSuccessors(g, {a})
Predecessors(g, a) == AllPredecessors(g, {a})
OutDegree(g, a) == Cardinality(Successors(g, a))
InDegree(g, a) == Cardinality(Predecessors(g, a))
Roots(g) == g.node \ AllSuccessors(g, g.node)
Leaves(g) == g.node \ AllPredecessors(g, g.node)

Path(g) == {s \in Seq(g.node) : Len(s) > 0 /\ \A i \in 2..Len(s) : <<s[i - 1], s[i]>> \in g.edge}
SimplePath(g) == NATIVE
AreConnectedIn(a, b, g) == NATIVE
IsStronglyConnected(g) == NATIVE
ConnectionsIn(g) == [a, b \in g.node |-> AreConnectedIn(a, b, g)]
Descendants(g, a) == {c \in g.node : \E b \in Successors(g, a) : AreConnectedIn(b, c, g)}
Ancestors(g, a) == Descendants(Transpose(g), a)

HasCycle(g) == \E <<a, b>> \in g.edge : AreConnectedIn(b, a, g)
IsDag(g) == IsDirectedGraph(g) /\ ~HasCycle(g)
\* The edges of a tree point toward its root.
IsTreeWithRoot(g, root) ==
  /\ IsDirectedGraph(g)
  /\ root \in Leaves(g)
  /\ \A a \in g.node \ {root} : OutDegree(g, a) = 1 /\ AreConnectedIn(a, root, g)
IsBipartiteWithPartitions(g, S, T) ==
  /\ \A a \in S : a \notin T
  /\ \A a \in g.node : a \in S \cup T
  /\ g.edge \subseteq (S \X T) \cup (T \X S)
====
