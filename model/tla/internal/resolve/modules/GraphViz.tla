---- MODULE GraphViz ----
DotDiGraph(g, NodeLabel(_), EdgeLabel(_)) == UNSUPPORTED
====
