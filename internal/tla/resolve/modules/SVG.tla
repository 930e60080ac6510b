---- MODULE SVG ----
LOCAL INSTANCE IOUtils
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

SVGElem(tag, style, parts, text) == [name |-> tag, attrs |-> style, children |-> parts, innerText |-> text]

LOCAL AsText(numbers) == [k \in DOMAIN numbers |-> ToString(numbers[k])]
LOCAL Shape(tag, numbers, style) == SVGElem(tag, AsText(numbers) @@ style, <<>>, "")

Line(x1, y1, x2, y2, style) == Shape("line", [x1 |-> x1, y1 |-> y1, x2 |-> x2, y2 |-> y2], style)
Circle(x, y, radius, style) == Shape("circle", [cx |-> x, cy |-> y, r |-> radius], style)
Rect(x, y, width, height, style) == Shape("rect", [x |-> x, y |-> y, width |-> width, height |-> height], style)
Text(x, y, text, style) == [Shape("text", [x |-> x, y |-> y], style) EXCEPT !.innerText = text]
Image(x, y, width, height, url, style) == [Rect(x, y, width, height, ("xlink:href" :> url) @@ style) EXCEPT !.name = "image"]
Group(parts, style) == SVGElem("g", style, parts, "")
Svg(parts, style) == SVGElem("svg", style, parts, "")
SVGDoc(parts, x, y, width, height, style) ==
  LET box == ToString(x) \o " " \o ToString(y) \o " " \o ToString(width) \o " " \o ToString(height)
  IN Svg(<<parts>>, [viewBox |-> box, xmlns |-> "http://www.w3.org/2000/svg"]
                    @@ ("xmlns:xlink" :> "http://www.w3.org/1999/xlink") @@ style)

SVGElemToString(element) == NATIVE
LOCAL pointOnCircle(center, radius, fraction) == NATIVE
NodeOfRingNetwork(x, y, radius, i, count) == pointOnCircle([x |-> x, y |-> y], radius, <<i, count>>)
PointOnLine(a, b, divisor) == NATIVE

\* The result depends on the layout algorithms of a Java library.
NodesOfDirectedMultiGraph(nodes, edges, settings) == UNSUPPORTED

LOCAL Replacing == [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"CREATE", "TRUNCATE_EXISTING", "WRITE">>]
SVGSerialize(element, prefix, frame) == Serialize(SVGElemToString(element), prefix \o zeroPadN(frame, 3) \o ".svg", Replacing)
====
