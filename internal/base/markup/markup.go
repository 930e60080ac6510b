// Package markup escapes text for export formats, so that a viewer shows the text
// itself. The callers have already removed control characters.
package markup

import (
	"fmt"
	"regexp"
	"strings"
)

var markdown = strings.NewReplacer("\n", " ", "\r", " ", "<", "&lt;", ">", "&gt;", "&", "&amp;",
	`\`, `\\`, "|", `\|`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "~", `\~`, "$", `\$`)

// blockMarker matches the start of a heading, list or rule, and the end of a heading.
var blockMarker = regexp.MustCompile(`^ *(#|[-+=]( |$)|--|==|\d+[.)]( |$))|#+ *$`)

// Markdown escapes text for a paragraph, heading or table cell of GitHub's Markdown.
func Markdown(text string) string {
	return blockMarker.ReplaceAllStringFunc(markdown.Replace(text), func(marker string) string {
		i := strings.IndexAny(marker, "#-+=.)")
		return marker[:i] + `\` + marker[i:]
	})
}

// Graphviz decodes HTML entities even in plain labels.
var dot = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "&", "&amp;")

// DOT returns text as a quoted string of Graphviz.
func DOT(text string) string { return `"` + dot.Replace(text) + `"` }

// mermaidOption matches the words that make Mermaid interpret a later colon.
var mermaidOption = regexp.MustCompile(`(?i)wrap|style|classDef`)

// Mermaid escapes the text of a message, note or participant in a sequence diagram.
func Mermaid(text string) string {
	special := "#;<>&%$`"
	if mermaidOption.MatchString(text) {
		special += ":"
	}
	return encode(text, "#%d;", func(i int) bool {
		return strings.IndexByte(special, text[i]) >= 0 || strings.HasPrefix(text[i:], `\n`)
	})
}

// PlantUML escapes the text of a message, note or participant in a sequence diagram.
func PlantUML(text string) string {
	return encode(text, "<U+%04X>", func(i int) bool {
		c := text[i]
		switch {
		case strings.IndexByte(`"<\~&%$`, c) >= 0:
			return true
		case i == 0 && strings.IndexByte("#*=|[", c) >= 0: // lists, headings and tables
			return true
		}
		// Doubled signs select a font or start a link, and /' starts a comment.
		rest := text[i+1:]
		return strings.IndexByte("*/-_[{=.", c) >= 0 && strings.HasPrefix(rest, string(c)) || c == '/' && strings.HasPrefix(rest, "'")
	})
}

// encode formats the bytes of text that are special, and joins its lines.
func encode(text, format string, special func(i int) bool) string {
	var out strings.Builder
	for i := range len(text) {
		switch {
		case text[i] == '\n':
			out.WriteByte(' ')
		case special(i):
			fmt.Fprintf(&out, format, text[i])
		default:
			out.WriteByte(text[i])
		}
	}
	return out.String()
}
