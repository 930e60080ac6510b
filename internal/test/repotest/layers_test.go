package repotest

import (
	"cmp"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// layersPage has the table of directories.
const layersPage = "internal/README.md"

// layerMap has the row of each directory in the table. Row 0 is the top.
type layerMap map[string]int

func readMap(t *testing.T) layerMap {
	t.Helper()
	_, table, _ := strings.Cut(readSource(t, layersPage), "| Directories | Contents |\n|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	m := layerMap{}
	for row, line := range strings.Split(table, "\n") {
		directories, _, _ := strings.Cut(strings.TrimPrefix(line, "|"), "|")
		for _, match := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(directories, -1) {
			if _, err := os.Stat(match[1]); err != nil {
				t.Errorf("the table lists a directory that does not exist: %v", err)
			}
			m["mc/"+match[1]] = row
		}
	}
	return m
}

// directory returns the entry to which a package belongs, or "".
func (m layerMap) directory(path string) (longest string) {
	for entry := range m {
		if within(path, entry) && len(entry) > len(longest) {
			longest = entry
		}
	}
	return longest
}

// refusal says why the table does not let from import to. It returns "" if the import is allowed.
func (m layerMap) refusal(from, to string) string {
	importer, imported := m.directory(from), m.directory(to)
	switch {
	case importer == "":
		return "the table in " + layersPage + " has no row for the importer"
	case !ours(to) || importer == imported || m[imported] > m[importer]:
		return ""
	}
	return imported + " is not below " + importer + " in " + layersPage
}

// concreteModels are the packages that define a particular model.
var concreteModels = []string{"mc/model/kafka", "mc/model/examples", "mc/invariants", "mc/specs"}

// modelUsers are the packages that may name a particular model.
var modelUsers = []string{"mc/cmd", "mc/kafkatest", "mc/brokers", "mc/internal/forensics/postmortem",
	"mc/internal/forensics/recording", "mc/internal/forensics/windows"}

// modelRefusal says why a package that serves every model must not depend on to.
func modelRefusal(from, to string) string {
	isThirdParty := strings.Contains(strings.Split(to, "/")[0], ".")
	isModelAPI := within(from, "mc/model") && !atHome(from, []string{"mc/model/tla", "mc/model/view"})
	switch {
	case atHome(from, concreteModels) || atHome(from, modelUsers):
		return ""
	case isModelAPI && isThirdParty:
		return "the model API needs no third-party module"
	case atHome(to, concreteModels):
		return "the importer serves every model"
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
		{"mc/model", "github.com/google/go-cmp/cmp"},
		{"mc/model/transition", "mc/explorer"},
		{"mc/model/transition", "mc/model/tla"},
		{"mc/model/modeltest", "mc/model/kafka"},
		{"mc/model/small", "mc/model/examples/paxos"},
		{"mc/model/kafka", "mc/explorer"},
		{"mc/model/kafka", "mc/invariants/kafka"},
		{"mc/model/kafka/internal/protocol", "mc/internal/forensics/kafkaconfig"},
		{"mc/explorer", "mc/model/examples/kafka2018"},
		{"mc/explorer", "mc/traces"},
		{"mc/explorer", "mc/internal/report"},
		{"mc/explorer", "mc/internal/tla"},
		{"mc/traces", "mc/explorer"},
		{"mc/traces/render", "mc/model/kafka"},
		{"mc/invariants/kafka", "mc/explorer"},
		{"mc/internal/tla", "mc/internal/prover"},
		{"mc/internal/report", "mc/internal/check/specfile"},
		{"mc/internal/check", "mc/internal/matrix"},
		{"mc/internal/check/suite", "mc/mctest"},
		{"mc/internal/matrix", "mc/specs"},
		{"mc/internal/forensics/assess", "mc/internal/cli"},
		{"mc/internal/cli", "mc/model/kafka"},
		{"mc/internal/base/term", "mc/model"},
		{"mc/run", "mc/cmd/mc"},
		{"mc/mctest", "mc/kafkatest"},
		{"mc/mctest", "mc/model/kafka"},
		{"mc/brokers/conform", "mc/cmd/mc"},
		{"mc/internal/unlisted", "mc/internal/base/term"},
	} {
		if forbidden(arrow[0], arrow[1]) == "" {
			t.Errorf("%s may depend on %s", arrow[0], arrow[1])
		}
	}
	for _, arrow := range [][2]string{
		{"mc/traces/tell", "mc/traces"},
		{"mc/traces", "mc/model/view"},
		{"mc/invariants/kafka", "mc/model/kafka"},
		{"mc/model/tla", "mc/internal/tla"},
	} {
		if why := forbidden(arrow[0], arrow[1]); why != "" {
			t.Errorf("%s may not depend on %s: %s", arrow[0], arrow[1], why)
		}
	}
}
