---- MODULE UndirectedGraphs ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences

\* A graph is a record with a set of nodes and a set of edges, which are sets of
\* one or two nodes.
LOCAL Edges(nodes) == {{a, b} : a, b \in nodes}
UndirectedGraphs(nodes) == [node : {nodes}, edge : SUBSET Edges(nodes)]
IsUndirectedGraph(g) == DOMAIN g = {"node", "edge"} /\ g.edge \subseteq Edges(g.node)
IsLoopFreeUndirectedGraph(g) == IsUndirectedGraph(g) /\ \A a \in g.node : {a} \notin g.edge
UndirectedSubgraph(g) == UNION {[node : {S}, edge : SUBSET (g.edge \cap Edges(S))] : S \in SUBSET g.node}

Path(g) == {s \in Seq(g.node) : Len(s) > 0 /\ \A i \in 2..Len(s) : {s[i - 1], s[i]} \in g.edge}
SimplePath(g) == NATIVE
AreConnectedIn(a, b, g) == NATIVE
ConnectedComponents(g) == NATIVE
IsStronglyConnected(g) == g.node \in ConnectedComponents(g)
====
