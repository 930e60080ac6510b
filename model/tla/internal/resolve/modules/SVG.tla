---- MODULE SVG ----
SVGElem(tag, style, parts, text) == UNSUPPORTED
Line(x1, y1, x2, y2, style) == UNSUPPORTED
Circle(x, y, radius, style) == UNSUPPORTED
Rect(x, y, width, height, style) == UNSUPPORTED
Text(x, y, text, style) == UNSUPPORTED
Image(x, y, width, height, url, style) == UNSUPPORTED
Group(parts, style) == UNSUPPORTED
Svg(parts, style) == UNSUPPORTED
SVGDoc(parts, x, y, width, height, style) == UNSUPPORTED
SVGElemToString(element) == UNSUPPORTED
NodeOfRingNetwork(x, y, radius, i, count) == UNSUPPORTED
NodesOfDirectedMultiGraph(nodes, edges, settings) == UNSUPPORTED
PointOnLine(a, b, divisor) == UNSUPPORTED
SVGSerialize(element, prefix, frame) == UNSUPPORTED
====
