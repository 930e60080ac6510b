---- MODULE GraphViz ----
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL Ext == INSTANCE SequencesExt

\* The identifier of a node is its position in g.node. TLC uses its fingerprint.
DotDiGraph(g, NodeLabel(_), EdgeLabel(_)) ==
  LET nodes == Ext!SetToSeq(g.node)
      Id(n) == ToString(Ext!SelectInSeq(nodes, LAMBDA m : m = n))
      AddNode(text, n) == text \o Id(n) \o "[label=" \o ToString(NodeLabel(n)) \o "];"
      AddEdge(text, e) == text \o Id(e[1]) \o "->" \o Id(e[2]) \o "[label=" \o ToString(EdgeLabel(e)) \o "];"
  IN Ext!FoldLeft(AddEdge, Ext!FoldLeft(AddNode, "digraph MyGraph {", nodes), Ext!SetToSeq(g.edge)) \o "}"
====
