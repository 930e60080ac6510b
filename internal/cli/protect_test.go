package cli

import (
	"errors"
	"io"
	"os"
	"reflect"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/cli/cireport"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestCommandsWithOutputsAreProtected(t *testing.T) {
	for _, command := range commandsWithOutput(reflect.TypeFor[commands]()) {
		if !reflect.PointerTo(command).Implements(reflect.TypeFor[cmdbase.FileWriter]()) {
			t.Errorf("%s has -o but no files method", command)
		}
	}
}

func TestNoCommandReplacesAnInput(t *testing.T) {
	testtier.Long(t)
	files := map[string]string{
		"Brace.tla": braceModule, "Brace.cfg": braceConfig, "lib/Base.tla": baseModule, "other.conf": braceConfig,
		"s.yaml": "name: s\nmodel: Brace.tla\nconfig: other.conf\nlibrary: [lib]\n",
	}
	workspace(t, files)
	runLine(t, judge.Safety, "check s.yaml -o t.json")
	if err := errors.Join(os.Symlink("lib/Base.tla", "soft"), os.Link("lib/Base.tla", "hard")); err != nil {
		t.Skip(err)
	}
	for _, command := range []string{
		"check s.yaml -o ", "check s.yaml --report junit=", "check . --library lib --report sarif=", "check s.yaml --check Nothing --report markdown=",
		"check Brace.tla --library lib --config other.conf --report junit=", "simulate s.yaml -o ", "graph s.yaml --format dot -o ",
		"graph --around t.json --format dot -o ", "show t.json -o ", "bench s.yaml --profile ",
		"tests s.yaml -o ", "prove s.yaml --invariant Inv -o ", "prove s.yaml --invariant Inv --report junit=",
	} {
		for _, output := range []string{"Brace.tla", "other.conf", "lib/Base.tla", "soft", "hard"} {
			_, stderr := runLine(t, judge.Usage, command+output)
			wantText(t, stderr, "would replace the input")
		}
	}
	t.Setenv(cireport.StepSummary, "hard")
	runLine(t, judge.Usage, "check s.yaml --report github")
	wantUnchanged(t, files)
}

func TestErrorReportsReplaceNoInput(t *testing.T) {
	for broken, text := range map[string]string{
		"Brace.tla": "---- MODULE Brace ----\nEXTENDS Base\nInit == (\n====\n", "Base.tla": "no module", "Brace.cfg": "INIT", "s.yaml": "model: [Brace.tla",
	} {
		files := map[string]string{"Brace.tla": braceModule, "Brace.cfg": braceConfig, "Base.tla": baseModule, "s.yaml": "name: s\nmodel: Brace.tla\n"}
		files[broken] = text
		workspace(t, files)
		for output := range files {
			_, stderr := runLine(t, judge.Usage, "check s.yaml --report junit="+output)
			wantText(t, stderr, "would replace")
		}
		wantUnchanged(t, files)
		for range 2 { // The second report replaces the first.
			Main(suite.Suite{}, []string{"check", "s.yaml", "--report", "junit=report"}, io.Discard, io.Discard)
			wantText(t, readText(t, "report"), `errors="1"`)
		}
	}
}

func TestRedirectedOutputExtendsNoInput(t *testing.T) {
	files := map[string]string{"Brace.tla": braceModule, "Brace.cfg": "INIT", "Base.tla": baseModule}
	workspace(t, files)
	for name := range files {
		stream, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			t.Fatal(err)
		}
		if code := Main(suite.Suite{}, []string{"check", "Brace.tla", "--json"}, stream, stream); code == judge.OK {
			t.Errorf("%s: exit code 0", name)
		}
		stream.Close()
	}
	wantUnchanged(t, files)
}

func wantUnchanged(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if got := readText(t, name); got != text {
			t.Errorf("%s is now:\n%s", name, got)
		}
	}
}
