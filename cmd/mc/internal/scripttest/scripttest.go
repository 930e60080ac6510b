// Package scripttest has the commands and conditions of mc's test scripts.
package scripttest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"mc/internal/test/testtier"
)

// Commands are the commands that a script can use in addition to those of testscript.
var Commands = map[string]func(*testscript.TestScript, bool, []string){
	"exits": exits, "files": files, "keeps-keys": keepsKeys, "same-messages": sameMessages,
}

// Condition implements [thorough], which is true in the full test tier, and [zero], [full]
// and [stdin], which are true if the system has the device of that name.
func Condition(name string) (bool, error) {
	switch name {
	case "quick":
		return testtier.Quick(), nil
	case "thorough":
		return testtier.Full(), nil
	case "zero", "full", "stdin":
		_, err := os.Stat("/dev/" + name)
		return err == nil && runtime.GOOS != "windows", nil // Wine shows the devices of its host.
	}
	return false, fmt.Errorf("there is no condition %q", name)
}

// exits runs a command that must end with an exact code, as in
// "exits 12 mc check x.yaml". No failure may show a stack.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE COMMAND ARGS...")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	got := 0
	var failed *exec.ExitError
	if err := ts.Exec(args[1], args[2:]...); errors.As(err, &failed) {
		got = failed.ExitCode()
	} else {
		ts.Check(err)
	}
	if got != want {
		ts.Fatalf("exit code %d, want %d", got, want)
	}
}

// keepsKeys implements "keeps-keys OLD NEW". It requires every key of the JSON or NDJSON file OLD in NEW.
func keepsKeys(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: keeps-keys OLD NEW")
	}
	if missing := MissingKeys(documents(ts, args[0]), documents(ts, args[1])); len(missing) > 0 {
		ts.Fatalf("%s lacks these keys of %s: %q", args[1], args[0], missing)
	}
}

// sameMessages implements "same-messages OLD NEW". It requires that two outputs of
// mc tlc -tool have the same message codes in the same order. The new output may also have
// the progress messages that TLC prints around a liveness check.
func sameMessages(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: same-messages OLD NEW")
	}
	start := regexp.MustCompile(`STARTMSG \d+:\d+`)
	old, current := start.FindAllString(ts.ReadFile(args[0]), -1), start.FindAllString(ts.ReadFile(args[1]), -1)
	var kept []string
	for _, code := range current {
		isProgress := slices.Contains([]string{"STARTMSG 2200:0", "STARTMSG 2212:0", "STARTMSG 2267:0"}, code)
		if !isProgress || len(kept) < len(old) && old[len(kept)] == code {
			kept = append(kept, code)
		}
	}
	if len(old) == 0 || !slices.Equal(old, kept) {
		ts.Fatalf("the messages are %q, want %q", current, old)
	}
}

// MissingKeys returns the keys of the JSON document old that current lacks or has with another type.
func MissingKeys(old, current any) (missing []string) {
	present := typedKeys("", current, map[string]bool{})
	for key := range typedKeys("", old, map[string]bool{}) {
		if !present[key] {
			missing = append(missing, key)
		}
	}
	return missing
}

// typedKeys adds the path and type of every value in a JSON document to keys.
// It skips raw states and the memory limit, which depends on the system.
func typedKeys(path string, value any, keys map[string]bool) map[string]bool {
	keys[fmt.Sprintf("%s (%T)", path, value)] = true
	switch value := value.(type) {
	case map[string]any:
		for key, child := range value {
			if key != "state" && key != "memory" {
				typedKeys(path+"."+key, child, keys)
			}
		}
	case []any:
		for _, child := range value {
			typedKeys(path+"[]", child, keys)
		}
	}
	return keys
}

// files implements "files DIR". It prints the paths of the files below DIR, sorted and with forward slashes.
func files(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: files DIR")
	}
	out := ts.Stdout()
	ts.Check(fs.WalkDir(os.DirFS(ts.MkAbs(".")), args[0], func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			_, err = fmt.Fprintln(out, name)
		}
		return err
	}))
}

// documents returns the JSON documents in a file, which must have at least one.
func documents(ts *testscript.TestScript, file string) (all []any) {
	for decoder := json.NewDecoder(strings.NewReader(ts.ReadFile(file))); ; {
		var document any
		err := decoder.Decode(&document)
		if err == io.EOF && len(all) > 0 {
			return all
		}
		ts.Check(err)
		all = append(all, document)
	}
}
