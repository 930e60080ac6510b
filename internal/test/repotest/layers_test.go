package repotest

import (
	"cmp"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// layerMap has the row of each directory in the map of DEVELOPING.md. Row 0 is the top.
type layerMap map[string]int

func readMap(t *testing.T) layerMap {
	t.Helper()
	_, table, _ := strings.Cut(readSource(t, "DEVELOPING.md"), "| Directories | Contents |\n|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	m := layerMap{}
	for row, line := range strings.Split(table, "\n") {
		directories, _, _ := strings.Cut(strings.TrimPrefix(line, "|"), "|")
		for _, match := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(directories, -1) {
			if _, err := os.Stat(strings.TrimSuffix(match[1], "/...")); err != nil {
				t.Errorf("the map lists a directory that does not exist: %v", err)
			}
			m["mc/"+match[1]] = row
		}
	}
	return m
}

// directory returns the entry to which a package belongs, or "".
func (m layerMap) directory(path string) (longest string) {
	if _, isListed := m[path]; isListed {
		return path
	}
	for entry := range m {
		if dir, isTree := strings.CutSuffix(entry, "/..."); isTree && within(path, dir) && len(entry) > len(longest) {
			longest = entry
		}
	}
	return longest
}

// refusal says why the map does not let from import to. It returns "" if the import is allowed.
func (m layerMap) refusal(from, to string) string {
	importer, imported := m.directory(from), m.directory(to)
	switch {
	case importer == "":
		return "the map in DEVELOPING.md has no row for the importer"
	case !ours(to) || importer == imported || m[imported] > m[importer]:
		return ""
	}
	return imported + " is not below " + importer + " in the map of DEVELOPING.md"
}

// modelRefusal says why a model, or a package that serves every model, must not depend on to.
func modelRefusal(from, to string) string {
	isConcrete := atHome(from, []string{"mc/model/kafka", "mc/model/kafkaspec", "mc/model/examples", "mc/invariants", "mc/specs"})
	readsLogs := atHome(from, []string{"mc/model/kafka/recording", "mc/model/kafka/windows"})
	isThirdParty := strings.Contains(strings.Split(to, "/")[0], ".")
	switch {
	case within(from, "mc/model") && !isConcrete && isThirdParty:
		return "the model API needs no third-party module"
	case !isConcrete || !ours(to):
		return ""
	case within(from, "mc/model") && within(to, "mc/invariants"):
		return "a model does not know the properties that are declared apart from it"
	case atHome(to, []string{"mc/explorer", "mc/traces", "mc/report", "mc/run", "mc/mctest", "mc/term"}):
		return "a model imports no search, trace or command"
	case within(to, "mc/internal/kafka") && !readsLogs:
		return "a model does not read a cluster's files"
	}
	return ""
}

func checkDependencies(t *testing.T, refusal func(from, to string) string) {
	for path, p := range list(t) {
		if !ours(path) {
			continue
		}
		for _, dep := range append(p.Deps, path) {
			if why := refusal(path, dep); why != "" {
				t.Errorf("%s depends on %s: %s", path, dep, why)
			}
		}
	}
}

func TestImportDirection(t *testing.T) {
	testtier.Long(t)
	checkDependencies(t, readMap(t).refusal)
}

func TestModelsStayApart(t *testing.T) {
	testtier.Long(t)
	checkDependencies(t, modelRefusal)
}

func TestWrongImportsAreRefused(t *testing.T) {
	m := readMap(t)
	forbidden := func(from, to string) string { return cmp.Or(m.refusal(from, to), modelRefusal(from, to)) }
	for _, arrow := range [][2]string{
		{"mc/model", "mc/traces"},
		{"mc/model", "mc/internal/core"},
		{"mc/internal/core", "mc/explorer"},
		{"mc/model", "github.com/google/go-cmp/cmp"},
		{"mc/model/modeltest", "mc/model/kafka"},
		{"mc/model/small", "mc/model/examples/paxos"},
		{"mc/model/kafka", "mc/explorer"},
		{"mc/model/kafka/internal/protocol", "mc/model/kafka/internal/narrate"},
		{"mc/model/kafka", "mc/traces"},
		{"mc/model/kafka", "mc/invariants/kafka"},
		{"mc/explorer", "mc/model/kafkaspec"},
		{"mc/explorer/internal/store", "mc/model/examples/diehard"},
		{"mc/explorer", "mc/traces"},
		{"mc/explorer", "mc/report"},
		{"mc/explorer", "mc/run/registry"},
		{"mc/traces", "mc/explorer"},
		{"mc/traces", "mc/model/kafka"},
		{"mc/report", "mc/run/specfile"},
		{"mc/report", "mc/model/kafka"},
		{"mc/run/matrix", "mc/model/kafka"},
		{"mc/run/matrix", "mc/specs"},
		{"mc/run/suite", "mc/run/cli"},
		{"mc/run", "mc/cmd/mc"},
		{"mc/run/suite", "mc/brokers/conform"},
		{"mc/cmd/mc", "mc/brokers/conform"},
		{"mc/brokers/conform", "mc/cmd/mc"},
		{"mc/traces", "mc/traces/tell"},
		{"mc/traces", "mc/traces/render"},
		{"mc/traces/tell", "mc/traces/render"},
		{"mc/traces/tell", "mc/traces/render/itf"},
		{"mc/internal/view/views", "mc/traces"},
		{"mc/traces/render", "mc/model/kafka"},
		{"mc/term", "mc/traces"},
		{"mc/mctest", "mc/run/suite"},
		{"mc/mctest", "mc/kafkatest"},
		{"mc/mctest", "mc/model/kafka"},
		{"mc/run/suite", "mc/mctest"},
		{"mc/invariants/kafka", "mc/explorer"},
		{"mc/model/tla", "mc/internal/kafka/kafkalog"},
		{"mc/run/internal/check", "mc/run/assess"},
		{"mc/model/kafka/internal/protocol", "mc/internal/kafka/kafkaconfig"},
		{"mc/invariants/kafka", "mc/model/kafka/windows"},
		{"mc/run/assess", "mc/run/cli"},
		{"mc/run/cli", "mc/model/kafka"},
		{"mc/internal/base/shell", "mc/model"},
		{"mc/internal/result/judge", "mc/report"},
		{"mc/internal/unlisted", "mc/internal/base/shell"},
	} {
		if forbidden(arrow[0], arrow[1]) == "" {
			t.Errorf("%s may depend on %s", arrow[0], arrow[1])
		}
	}
	for _, arrow := range [][2]string{
		{"mc/traces/tell", "mc/traces"}, {"mc/traces/render", "mc/traces/tell"}, {"mc/traces/render", "mc/traces"},
		{"mc/traces/render", "mc/traces/internal/fold"}, {"mc/traces", "mc/internal/view/views"},
	} {
		if why := forbidden(arrow[0], arrow[1]); why != "" {
			t.Errorf("%s may not depend on %s: %s", arrow[0], arrow[1], why)
		}
	}
	if why := forbidden("mc/invariants/kafka", "mc/model/kafka"); why != "" {
		t.Errorf("properties must know their model: %s", why)
	}
}
