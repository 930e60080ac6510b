package cli

import (
	"io"
	"os"
	"reflect"
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/checkcmd"
	"mc/internal/forensics/postmortem"
	"mc/internal/forensics/recording"
	"mc/internal/forensics/validate"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/specs"
)

// commandsWithOutput returns the types of the commands that have -o.
func commandsWithOutput(command reflect.Type) (found []reflect.Type) {
	for _, field := range reflect.VisibleFields(command) {
		if _, isCommand := field.Tag.Lookup("cmd"); isCommand {
			found = append(found, commandsWithOutput(field.Type)...)
		}
		if field.Tag.Get("short") == "o" {
			found = append(found, command)
		}
	}
	return found
}

// A streamUse is a command line that writes one output if it gets -o.
type streamUse struct {
	line string
	code judge.Code // Usage if -o must name a directory

	jsonIsFormat bool // --json selects the format of that output
}

var streamUses = map[reflect.Type]streamUse{
	reflect.TypeFor[checkcmd.Command]():   {line: "check -q Stairs.tla", code: judge.Safety},
	reflect.TypeFor[compareCommand]():     {line: "compare -q", code: judge.Usage},
	reflect.TypeFor[simulateCommand]():    {line: "simulate -q Stairs.tla --seed 1", code: judge.Safety},
	reflect.TypeFor[proveCommand]():       {line: "prove -q Stairs.tla --invariant TypeOK --invariant Small --max-int 3", code: judge.Safety},
	reflect.TypeFor[testsCommand]():       {line: "tests Stairs.tla"},
	reflect.TypeFor[replayCommand]():      {line: "replay trace.json --config Stairs.cfg", code: judge.Unmet},
	reflect.TypeFor[showCommand]():        {line: "show trace.json --format json", jsonIsFormat: true},
	reflect.TypeFor[graphCommand]():       {line: "graph Stairs.tla", jsonIsFormat: true},
	reflect.TypeFor[matrixCommand]():      {line: "matrix -q --columns 0.10.2 kip-101-data-loss", jsonIsFormat: true},
	reflect.TypeFor[certNewCommand]():     {line: "cert new -q small.yaml"},
	reflect.TypeFor[certDiffCommand]():    {line: "cert diff -q cert.json cert.json", jsonIsFormat: true},
	reflect.TypeFor[exploreCommand]():     {line: "explore --engine mc.wasm"},
	reflect.TypeFor[learnLessonCommand](): {line: "learn kip-101 --exercise 1"},
	reflect.TypeFor[validateCommand]():    {line: "validate -q logs", code: judge.Inconclusive},
	reflect.TypeFor[runShowCommand]():     {line: "run show run", code: judge.Safety},
	reflect.TypeFor[shardShowCommand]():   {line: "shard show --run shards", code: judge.Safety},
}

// The script streams.txt of cmd/mc tests the kinds of streams that need a shell.
func TestEveryOutputObeysTheRulesForStreams(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Stairs.tla": stairsModule, "Stairs.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\nCHECK_DEADLOCK FALSE\n",
		"small.yaml": "name: small\nmodel: kafka\nset: {replicas: 1, records: 1}\ncheck: [committed-on-leader]\n",
		"mc.wasm":    "\x00asm\x01\x00\x00\x00", "wasm_exec.js": "",
		"logs/config.json": `{"version": "4.3.0", "minisr": 1}`,
		"logs/metadata.dump.txt": `baseOffset: 0 lastOffset: 1 count: 2 CreateTime: 1796081386858 size: 72
| payload: {"type":"TOPIC_RECORD","version":0,"data":{"name":"t","topicId":"A"}}
| payload: {"type":"PARTITION_RECORD","version":2,"data":{"partitionId":0,"topicId":"A","replicas":[1,2],"isr":[1,2],"leader":1,"leaderEpoch":0,"partitionEpoch":0}}
baseOffset: 2 lastOffset: 2 count: 1 CreateTime: 1796081387858 size: 72
| payload: {"type":"PARTITION_CHANGE_RECORD","version":2,"data":{"partitionId":0,"topicId":"A","leader":2}}
`,
	})
	runLine(t, judge.Safety, "check -q Stairs.tla -o trace.json")
	unread, broken := io.Pipe()
	unread.Close() // A finished run stays in its directory only if mc cannot print its result.
	Main(suite.Suite{}, strings.Fields("check -q Stairs.tla --dir run"), broken, io.Discard)
	runLine(t, judge.OK, "shard init Stairs.tla --run shards")
	runLine(t, judge.OK, "shard next -q --run shards")
	program := suite.Suite{Specs: suite.Specs{Files: specs.Files}, IsRecorded: true,
		Models: registry.Models{validate.Attach(registry.OfLanguage(*kafka.Template, script.Language()), recording.Open, postmortem.Check)}}
	Main(program, strings.Fields("cert new -q small.yaml -o cert.json"), io.Discard, io.Discard)
	for _, command := range commandsWithOutput(reflect.TypeFor[commands]()) {
		t.Run(command.Name(), func(t *testing.T) {
			use, isListed := streamUses[command]
			if !isListed {
				t.Fatal("the command has -o; add it to streamUses")
			}
			use.test(t, program, command.Name())
		})
	}
}

// test runs the command line with each kind of output. file must not exist.
func (u streamUse) test(t *testing.T, program suite.Suite, file string) {
	const earlier = "earlier\n"
	run := func(want judge.Code, flags string) (stdout string) {
		t.Helper()
		if err := os.WriteFile("log", []byte(earlier), 0o666); err != nil {
			t.Fatal(err)
		}
		log, err := os.OpenFile("log", os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer log.Close()
		var stderr strings.Builder
		if code := Main(program, strings.Fields(u.line+" "+flags), log, &stderr); code != want {
			t.Fatalf("mc %s %s: exit code %d, want %d\n%s", u.line, flags, code, want, &stderr)
		}
		stdout, isKept := strings.CutPrefix(readText(t, "log"), earlier)
		if !isKept {
			t.Errorf("mc %s %s has replaced the file behind standard output", u.line, flags)
		}
		return stdout
	}
	streamed := run(u.code, "-o -")
	if _, err := os.Stat("-"); err == nil {
		t.Fatal(`the command has created a file with the name "-"`)
	}
	if u.code == judge.Usage {
		return
	}
	if strings.HasPrefix(streamed, "<") {
		file += ".html"
	}
	run(u.code, "-o "+file)
	if saved := readText(t, file); saved == "" || strings.Count(streamed, "\n") != strings.Count(saved, "\n") { // The times can differ.
		t.Errorf("standard output has\n%.1000s\nbut the file has\n%.1000s", streamed, saved)
	}
	run(judge.Usage, "-o log")
	if !u.jsonIsFormat {
		run(judge.Usage, "-o - --json")
	}
}
