---- MODULE HTML ----
\* Operators that build the text of a web page. They do not escape their arguments.
LOCAL INSTANCE Sequences
LOCAL Ext == INSTANCE SequencesExt

LOCAL Join(parts, separator) == Ext!FoldLeft(LAMBDA s, p : IF s = "" THEN p ELSE s \o separator \o p, "", parts)
LOCAL Lines(parts) == Join(parts, "\n")
LOCAL Block(open, parts, close) == Lines(<<open, Lines(parts), close>>)
LOCAL Has(key, text) == " " \o key \o "=\"" \o text \o "\""
LOCAL Div(attributes, parts) == Block("<div" \o attributes \o ">", parts, "</div>")

HTMLFill(text, pairs) == Ext!FoldLeft(LAMBDA s, p : Ext!ReplaceFirstSubSeq(p[2], p[1], s), text, pairs)
HTMLNewLine == "<br>"

HTMLAttribute(key, text) == key \o ": " \o text \o ";"
HTMLClass(selector, attributes) == Block(selector \o " {", attributes, "}")
HTMLSize(width, height) == HTMLAttribute("width", width) \o " " \o HTMLAttribute("height", height)
HTMLFlexCenterAttributes == "display: flex;\nalign-items: center;\njustify-content: center;"
HTMLDefaultStyle == Lines(<<HTMLClass(".default_grid", <<"display: grid;">>),
                            HTMLClass(".default_box", <<"border: 1px solid black;">>),
                            HTMLClass(".default_circle", <<"border-radius: 50%;">>)>>)
HTMLStyleSheet(classes) == Block("<style type=\"text/css\">\n" \o HTMLDefaultStyle, classes, "</style>")

HTMLDocument(head, body, scripts) == Block(Lines(<<"<!DOCTYPE html>\n<html>", head, body>>), scripts, "</html>")
HTMLHeader(title, links, classes) ==
  Block("<head>\n<meta charset=\"UTF-8\">\n<title>" \o title \o "</title>", links, HTMLStyleSheet(classes) \o "\n</head>")
HTMLBody(body) == Block("<body>", <<body>>, "</body>")
HTMLLink(url, relation) == "<link" \o Has("href", url) \o Has("rel", relation) \o "/>"
HTMLScriptFile(url) == "<script" \o Has("src", url) \o "></script>"
HTMLScript(parts) == Block("<script>", parts, "</script>")

HTMLFrame(id, parts) == Div(Has("id", id), parts)
HTMLGridContainer(id, classes, parts) == Div(Has("id", id) \o Has("class", "default_grid " \o Join(classes, " ")), parts)
HTMLBox(id, classes, size, parts) == Div(Has("id", id) \o Has("class", "default_box " \o Join(classes, " ")) \o Has("style", size), parts)
HTMLCircle(id, classes, size, parts) == HTMLBox(id, <<"default_circle">> \o classes, size, parts)
HTMLText(id, text) == Block("<span" \o Has("id", id) \o ">", <<text>>, "</span>")
HTMLSVG(id, box, size, svg) == Block("<svg" \o Has("id", id) \o Has("viewBox", box) \o Has("style", size) \o ">", <<svg>>, "</svg>")

LOCAL Element(id) == "document.getElementById(\"" \o id \o "\")"
HTMLJSLineElems(from, to) == Element(from) \o ", " \o Element(to)
LOCAL Arrow(from, to, options) == "new LeaderLine(" \o HTMLJSLineElems(from, to) \o ", " \o options \o "})"
LOCAL Stroke(color, size) == "{color: '" \o color \o "', size: " \o size
HTMLJSLine(from, to, color, size) == Arrow(from, to, Stroke(color, size))
HTMLJSLineDash(from, to, color, size) == Arrow(from, to, " " \o Stroke(color, size) \o ", dash: true")
HTMLJSKeyListener(handlers) == Block("window.onkeyup = function(event) {\nlet key = event.key.toUpperCase();", handlers, "}")
HTMLJSNavigationKey(key, url) == "if(key == '" \o key \o "'){\nwindow.location.replace(\"" \o url \o "\");\n}"
====
