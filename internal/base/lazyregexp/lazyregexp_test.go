package lazyregexp

import (
	"os"
	"testing"
)

func panics(f func()) (panicked bool) {
	defer func() { panicked = recover() != nil }()
	f()
	return false
}

func TestOnlyTestBinariesCompileEarly(t *testing.T) {
	defer func(args []string) { os.Args = args }(os.Args)
	for program, early := range map[string]bool{"mc": false, "x.test": true, "x.test.exe": true} {
		os.Args = []string{program}
		if got := panics(func() { New("(") }); got != early {
			t.Errorf("%s: New panics: %t, want %t", program, got, early)
		}
		if !panics(func() { New("(").MatchString("") }) {
			t.Errorf("%s: an invalid pattern was accepted", program)
		}
		if r := New("^a+$"); !r.MatchString("aa") || r.MatchString("ab") {
			t.Errorf("%s: wrong match", program)
		}
	}
}
