package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// phraseReaders lists the code that may parse a text, and what it reads.
var phraseReaders = map[string]string{
	"internal/base/ownfile/seal.go":        "the checksum line of an output",
	"internal/forensics/":                  "Kafka's logs and configurations",
	"internal/tla/pluscal/":                "TLA+ that pcal.trans wrote",
	"internal/tla/effects.go":              "the identifier of an operator",
	"internal/forensics/assess/survive.go": "the user's list of faults",
	"internal/cli/list.go":                 "an error of package regexp",
	"internal/cli/main.go":                 "an error of the flag parser",
	"internal/teaching/web/onefile.go":     "JavaScript",
	"model/view_members.go":                "the sets in a stored trace",
	"model/kafka/script/refusal.go":        "the words that a user's script expects in a refusal",
	"traces/render/html_picture.go":        "JavaScript",
	"traces/explanation/cause/livelock.go": "the response in a stored state of the Kafka model",
}

// textSearches matches the functions that search, split or edit a text.
var textSearches = regexp.MustCompile(`^(strings\.(Contains|Cut|CutPrefix|CutSuffix|FieldsFunc|HasPrefix|HasSuffix|Index|LastIndex|NewReplacer|` +
	`Replace|ReplaceAll|Split|SplitSeq|TrimPrefix|TrimSuffix)|regexp\.MustCompile|lazyregexp\.New)$`)

var (
	phrase = regexp.MustCompile(`(^|[ ^(])[a-z]{3,} | [a-z]{3,}($|[ )])`)
	// displayText matches an expression that contains a message or the displayed value of a field.
	displayText = regexp.MustCompile(`\.Error\(\)|\.(Message|Detail|Witness)\b|\b(f|field)\.Value\b`)
	// separators matches the literals at which a printer may shorten a text or join its lines.
	separators = regexp.MustCompile(`^"(\\n|[.?;: ])+"$`)
)

// parsesText reports whether a call searches for a phrase, or takes a displayed text apart.
func parsesText(call *ast.CallExpr) bool {
	if !textSearches.MatchString(types.ExprString(call.Fun)) {
		return false
	}
	for _, arg := range call.Args {
		if literal, ok := arg.(*ast.BasicLit); ok && literal.Kind == token.STRING {
			if text, _ := strconv.Unquote(literal.Value); phrase.MatchString(text) {
				return true
			}
		}
	}
	if len(call.Args) < 2 {
		return false
	}
	text, pattern := types.ExprString(call.Args[0]), types.ExprString(call.Args[1])
	return displayText.MatchString(text) && !separators.MatchString(pattern)
}

// TestMessagesAreNotParsed forbids code that recovers facts from a message, or edits one. Such
// code breaks without notice when a message is reworded. Pass the facts in a field instead,
// and write the sentence in one place.
func TestMessagesAreNotParsed(t *testing.T) {
	testtier.Long(t)
	used := map[string]bool{}
	for _, dir := range []string{"run", "traces", "explorer", "model", "invariants", "internal", "cmd", "mctest", "kafkatest"} {
		each(t, dir, func(path string, file *ast.File) {
			for node := range ast.Preorder(file) {
				call, ok := node.(*ast.CallExpr)
				if !ok || !parsesText(call) {
					continue
				}
				allowed := false
				for prefix := range phraseReaders {
					if strings.HasPrefix(filepath.ToSlash(path), prefix) {
						allowed, used[prefix] = true, true
					}
				}
				if !allowed {
					t.Errorf("%s parses a text: %s", path, types.ExprString(call))
				}
			}
		})
	}
	for prefix := range phraseReaders {
		if !used[prefix] {
			t.Errorf("%s no longer parses a text; remove it from phraseReaders", prefix)
		}
	}
}

func TestParsedMessagesAreFound(t *testing.T) {
	for source, want := range map[string]bool{
		`strings.HasPrefix(line, "the leader ")`:                 true,
		`strings.FieldsFunc(f.Value, isSeparator)`:               true,
		`strings.Replace(err.Error(), cause.Error(), remedy, 1)`: true,
		`strings.TrimPrefix(err.Error(), "explorer: ")`:          true,
		`strings.Cut(err.Error(), "\n")`:                         false,
		`strings.Cut(setting, "=")`:                              false,
	} {
		call, err := parser.ParseExpr(source)
		if err != nil {
			t.Fatal(err)
		}
		if got := parsesText(call.(*ast.CallExpr)); got != want {
			t.Errorf("parsesText(%s) = %t, want %t", source, got, want)
		}
	}
}
