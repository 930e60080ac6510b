package program

import "testing"

func TestNameOf(t *testing.T) {
	for _, c := range [][3]string{
		{"bin/mcheck", "mc/cmd/mc", "mcheck"},
		{"go-build1/b001/exe/mc", "mc/cmd/mc", "mc"},
		{"js", "mc/cmd/mc", "mc"},
		{"java.exe", "mc/cmd/mc", "mc"},
		{"mc.wasm", "mc/cmd/mc", "mc"},
		{"mc.EXE", "mc/cmd/mc", "mc"},
		{"mc.test.exe", "mc/cmd/mc.test", "mc"},
		{"mc.test", "mc/cmd/mc.test", "mc"},
		{"bin/lock-2", "example.com/lock", "lock-2"},
		{"lock.exe", "example.com/other", "lock"},
		{"my %s; lock", "example.com/lock", "lock"},
		{"js", "example.com/lock", "lock"},
		{"", "", "mc"},
	} {
		if got := NameOf(c[0], c[1]); got != c[2] {
			t.Errorf("NameOf(%q, %q) = %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

func TestHint(t *testing.T) {
	defer SetName(Name())
	SetName("my-mc")
	for text, want := range map[string]string{
		"mc: no spec (mc list specs); see mc --help": "my-mc: no spec (my-mc list specs); see my-mc --help",
		"run `mc init` or mc\n  compare":             "run `my-mc init` or my-mc\n  compare",
		`run(["mc", "shard", "next"])`:               `run(["my-mc", "shard", "next"])`,
		"mc checks testdata/mc check; use mc show":   "mc checks testdata/mc check; use my-mc show",
	} {
		if got := Hint(text); got != want || Hint(got) != want {
			t.Errorf("Hint(%q) = %q, then %q; want %q", text, got, Hint(got), want)
		}
	}
}
