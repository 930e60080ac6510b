package builtin

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"testing/fstest"
)

func TestRecordedFindsTheRelease(t *testing.T) {
	files := fstest.MapFS{}
	for name, text := range map[string]string{"tla/M.tla": "m3", "tla/M.cfg": "c2",
		"released/one/tla/M.tla": "m1", "released/one/tla/M.cfg": "c1", "released/one/tla/Gone.tla": "",
		"released/two/tla/M.tla": "m1", "released/two/tla/M.cfg": "c2"} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	Mount(files)
	digest := func(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
	module, config := Path("tla/M.tla"), Path("tla/M.cfg")
	for _, c := range []struct{ module, config, want string }{
		{"m3", "c2", "tla/M.tla"},
		{"m1", "c1", "released/one/tla/M.tla"},
		{"m1", "c2", "released/two/tla/M.tla"},
		{"m3", "c1", "tla/M.tla"}, // No release had both files.
	} {
		convert := Recorded(map[string]string{module: digest(c.module), config: digest(c.config), "Own.tla": digest("own")})
		if got := convert(module); got != Path(c.want) || convert("Own.tla") != "Own.tla" {
			t.Errorf("%v: got %s and %s", c, got, convert("Own.tla"))
		}
	}
	for texts, want := range map[[2]string]string{{"m1", "c1"}: "one", {"m1", "c2"}: "two", {"m1", "own"}: "one",
		{"m3", "c2"}: "", {"m3", "c1"}: "", {"own", "c2"}: "", {"own", "own"}: ""} {
		if got := ReleaseWith([]string{digest(texts[0]), digest(texts[1]), ""}); got != want {
			t.Errorf("the release with %q is %q, want %q", texts, got, want)
		}
	}
	if earlier := InRelease("one", module); InRelease("two", earlier) != earlier {
		t.Errorf("InRelease moved %s to another release", earlier)
	}
	if name, ok := Find(files, "Gone.tla"); ok {
		t.Errorf("Find returned %s, a file of an earlier release", name)
	}
}
