package traces

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"mc/traces/internal/limits"
)

// resealed gives a modified file with edits valid checksums.
func resealed(t *testing.T, text string) string {
	var e editedFile
	if err := decodeStrict([]byte(text), &e); err != nil {
		t.Fatal(err)
	}
	for i := range e.Steps {
		e.Steps[i].Sum = e.Steps[i].sum()
	}
	e.Checksum = e.sum()
	sealed, _ := e.encode()
	return string(sealed)
}

func TestInvalidEditsWithValidChecksumsAreRefused(t *testing.T) {
	t.Cleanup(limits.Lower(0, 0))
	_, f := lossFile(t)
	var written strings.Builder
	if err := f.Write(&written); err != nil {
		t.Fatal(err)
	}
	text := written.String()
	header, steps, _ := strings.Cut(text, `"steps":[`)
	header += `"steps":[`
	firstCopy := regexp.MustCompile(`\[\d+,\d+\]`).FindString(steps)
	bomb := header + `{"edits":{"state":["x"]}}`
	for length := 1; length < 1<<30; length *= 2 {
		bomb += fmt.Sprintf(`,{"edits":{"state":[[0,%d],[0,%[1]d]]}}`, length)
	}
	for _, c := range []struct{ text, want string }{
		{header + strings.Replace(steps, firstCopy, "[9223372036854775807,1]", 1), "previous state does not have"},
		{header + strings.Replace(steps, firstCopy, `"\""`, 1), "previous state does not have"},
		{header + `{"edits":{"state":["["]}}]}`, "valid state"},
		{bomb + "]}", "exceeds the limit"},
	} {
		if _, err := Read(strings.NewReader(resealed(t, c.text))); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}
