package tla_test

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

var stringOrInterval = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|-?\d+\.\.-?\d+`)

// evaluateWithTLC returns TLC's result for each expression. It starts TLC again only
// after an exception that AssertError does not catch.
func evaluateWithTLC(t *testing.T, command, expressions []string) (results []string) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for len(results) < len(expressions) {
		var check strings.Builder
		check.WriteString("Check ==\n")
		for i := len(results); i < len(expressions); i++ {
			fmt.Fprintf(&check, "  /\\ Report(%d, E%[1]d(0))\n", i)
		}
		path := writeExpressions(t, expressions, check.String(), "Check")
		tlc := exec.CommandContext(ctx, command[0], append(command[1:], "-nowarning", filepath.Base(path))...)
		tlc.Dir = filepath.Dir(path)
		output, err := tlc.CombinedOutput()
		before := len(results)
		for line := range strings.SplitSeq(string(output), "\n") {
			if strings.HasPrefix(line, "Error:") { // TLC then repeats the evaluation.
				break
			}
			if line == strconv.Itoa(len(results)) {
				results = append(results, failed)
			} else if text, err := strconv.Unquote(line); err == nil && strings.HasPrefix(text, "<<") {
				results[len(results)-1] = listIntervals(text[2 : len(text)-2])
			}
		}
		switch last := len(results) - 1; {
		case last < before:
			t.Fatalf("TLC evaluated no expression (%v):\n%.3000s", err, output)
		case ctx.Err() != nil:
			t.Fatalf("TLC timed out in expression %d: %s", last, expressions[last])
		case err != nil:
			t.Logf("TLC stopped (%v) in expression %d: %s", err, last, expressions[last])
		}
	}
	return results
}

// listIntervals writes the intervals in TLC's text of a value as mc does.
func listIntervals(text string) string {
	return stringOrInterval.ReplaceAllStringFunc(text, func(token string) string {
		if token[0] == '"' {
			return token
		}
		low, high, _ := strings.Cut(token, "..")
		var elements []string
		for i, last := must(strconv.Atoi(low)), must(strconv.Atoi(high)); i <= last; i++ {
			elements = append(elements, strconv.Itoa(i))
		}
		return "{" + strings.Join(elements, ", ") + "}"
	})
}
