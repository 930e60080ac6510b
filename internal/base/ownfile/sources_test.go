package ownfile_test

import (
	"errors"
	"io"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/base/fileguard"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/report/judge"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
)

func TestNoCommandReplacesSource(t *testing.T) {
	testtier.Long(t)
	workspace(t)
	write(t, "Writer.tla", "---- MODULE Writer ----\nEXTENDS Json, IOUtils\nASSUME JsonSerialize(IOEnv.OUT, <<1>>)\n====\n")
	write(t, "Writer.cfg", "")
	write(t, "bit.yaml", "name: bit\nmodel: Bit.tla\n")
	mc(t, 12, "check Bit.tla --never b=1 -o t.json")
	mc(t, 0, "shard init Bit.tla --run shards")
	mc(t, 0, "shard next --run shards")
	for _, command := range []string{
		"check Bit.tla -o FILE", "check Bit.tla --never b=1 -o FILE", "check Bit.tla --report junit=FILE", "check missing.yaml --report sarif=FILE",
		"simulate Bit.tla --never b=1 -o FILE", "prove Bit.tla --invariant Zero -o FILE", "prove Bit.tla --invariant Zero --report markdown=FILE",
		"tests Bit.tla -o FILE", "show t.json --format json -o FILE", "show --source kip-101-fixed -o FILE", "graph Bit.tla --format dot -o FILE",
		"cert new kip-101-fixed -o FILE", "cert diff kip-101-fixed kip-101-fixed -o FILE", "matrix --columns 0.10.2 kip-101-data-loss -o FILE",
		"learn words --print -o FILE", "learn kip-101 --exercise 1 -o FILE", "bench bit.yaml --profile FILE", "check Writer.tla",
		"replay kip-101-data-loss --strict -o FILE", "shard show --run shards -o FILE", "tlc Bit -dumpTrace json FILE", "tlc Bit -userFile FILE",
	} {
		for _, name := range []string{"Mine.tla", "Mine.cfg", "mine.yaml", "mine.YML", "main.go"} {
			write(t, "out/"+name, notes)
			t.Setenv("OUT", "out/"+name)
			line := strings.Replace(command, "FILE", "out/"+name, 1)
			var output strings.Builder
			code := cli.Main(shipped, strings.Fields(line), &output, &output)
			isRefused := regexp.MustCompile(`is a source file|already exists`).MatchString(output.String())
			if contents()[name] != notes || code == judge.OK || !isRefused {
				t.Errorf("mc %s exits with %d, and leaves %.40q:\n%.500s", line, code, contents()[name], &output)
			}
		}
	}
}

func TestLinkDoesNotHideSource(t *testing.T) {
	workspace(t)
	if err := os.Symlink("Bit.cfg", "trace.json"); err != nil {
		t.Skip(err)
	}
	err := fileguard.Write("trace.json", func(io.Writer) error { return nil })
	if !errors.As(err, new(*fileguard.SourceError)) {
		t.Errorf("got the error %v", err)
	}
}

func TestExportReplacesOnlyItsOwnFiles(t *testing.T) {
	workspace(t)
	export := func(version string) error {
		return web.New(&suite.Suite{}, version).ExportSite("out", []byte("\x00asm\x01\x00\x00\x00"+version), []byte("// "+version))
	}
	write(t, "out/README.md", notes)
	if err := errors.Join(export("1"), export("2")); err != nil || contents()["README.md"] != notes {
		t.Fatalf("README.md has %.40q; error: %v", contents()["README.md"], err)
	}
	own := contents()
	for name, text := range map[string]string{"index.html": notes, "explore.css": own["explore.css"] + "p {}\n", web.EngineFile: notes} {
		write(t, "out/"+name, text)
		before := contents()
		if err := export("3"); !errors.As(err, new(*fileguard.ForeignError)) || !maps.Equal(before, contents()) {
			t.Errorf("the export ignores the user's %s; error: %v", name, err)
		}
		write(t, "out/"+name, own[name])
	}
	page, _, _ := strings.Cut(own["index.html"], "<!-- mc checksum")
	write(t, "out/index.html", page)
	write(t, "out/main.js", "// An earlier release wrote no checksums.\n")
	if err := export("3"); err != nil {
		t.Error(err)
	}
}
