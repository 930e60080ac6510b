---- MODULE Community ----
\* Examples of the built-in operators that are written in TLA+. TLC accepts these assumptions.
EXTENDS Integers, Sequences, Functions, SVG, HTML, VectorClocks

ASSUME Circle(1, 2, 3, [r |-> "9", fill |-> "red"]) =
  [name |-> "circle", attrs |-> [cx |-> "1", cy |-> "2", r |-> "3", fill |-> "red"], children |-> <<>>, innerText |-> ""]
ASSUME Text(1, 2, "hi", <<>>).innerText = "hi" /\ Line(1, 2, 3, 4, <<>>).attrs.y2 = "4"
ASSUME LET i == Image(1, 2, 3, 4, "a.png", <<>>) IN <<i.name, i.attrs["xlink:href"], i.attrs.height>> = <<"image", "a.png", "4">>
ASSUME IsInjective([a: {1}, b: {2}]) /\ ~IsInjective([a: {1}, b: {1}])
ASSUME SVGDoc(Group(<<>>, <<>>), 0, -1, 20, 30, <<>>).attrs.viewBox = "0 -1 20 30"
ASSUME NodeOfRingNetwork(10, 20, 100, 1, 8) = [x |-> 80, y |-> 90]

Log == <<[n |-> "b", c |-> [a |-> 2, b |-> 1]], [n |-> "a", c |-> [a |-> 2]], [n |-> "a", c |-> [a |-> 1]]>>
ASSUME CausalOrder(Log, LAMBDA e : e.c, LAMBDA e : e.n, LAMBDA c : DOMAIN c) = <<Log[3], Log[2], Log[1]>>

ASSUME HTMLDocument("h", "", <<"s", "t">>) = "<!DOCTYPE html>\n<html>\nh\n\ns\nt\n</html>"
ASSUME HTMLCircle("i", <<"c">>, HTMLSize("1", "2"), <<HTMLText("t", "x")>>) =
  "<div id=\"i\" class=\"default_box default_circle c\" style=\"width: 1; height: 2;\">\n<span id=\"t\">\nx\n</span>\n</div>"
ASSUME HTMLJSLineDash("a", "b", "red", "2") =
  "new LeaderLine(document.getElementById(\"a\"), document.getElementById(\"b\"),  {color: 'red', size: 2, dash: true})"
====
