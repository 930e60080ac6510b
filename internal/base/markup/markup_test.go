package markup

import "testing"

// The expected texts were rendered with markdown-it, Graphviz, Mermaid and PlantUML.
func TestEscapes(t *testing.T) {
	for _, c := range []struct {
		escape     func(string) string
		text, want string
	}{
		{Markdown, `a_b | "&lt;" ~~x~~`, `a\_b \| "&amp;lt;" \~\~x\~\~`},
		{Markdown, "# s # {0}", `\# s # {0}`},
		{Markdown, "1. x #", `1\. x \#`},
		{Markdown, "3.9 is -1", "3.9 is -1"},
		{DOT, `s \cup {"&lt;"}`, `"s \\cup {\"&amp;lt;\"}"`},
		{Mermaid, "violated: s # {0}; <<1>>", "violated: s #35; {0}#59; #60;#60;1#62;#62;"},
		{Mermaid, `x \notin s \cup t`, `x #92;notin s \cup t`},
		{Mermaid, "wrap: %%{init}", "wrap#58; #37;#37;{init}"},
		{PlantUML, `s # {0} \notin <<"a--b">>`, "s # {0} <U+005C>notin <U+003C><U+003C><U+0022>a<U+002D>-b<U+0022>>>"},
	} {
		if got := c.escape(c.text); got != c.want {
			t.Errorf("%s: got %s, want %s", c.text, got, c.want)
		}
	}
}
