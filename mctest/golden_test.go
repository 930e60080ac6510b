package mctest

import "testing"

func TestCountsIgnoreFormatting(t *testing.T) {
	const want = "states 16\nrule Fill 3\n"
	if got := normalizeCounts("\ufeffstates  16 \r\n\r\nrule\tFill 3"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
