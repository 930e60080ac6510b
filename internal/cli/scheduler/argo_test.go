package scheduler

import (
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

type argoTemplate struct {
	Name   string
	Steps  [][]struct{ Template string }
	Script struct{ Source string }
}

func argoTemplates(t *testing.T) map[string]argoTemplate {
	t.Helper()
	var workflow struct {
		Spec struct{ Templates []argoTemplate }
	}
	if err := yaml.Unmarshal([]byte(must(Named("argo"))), &workflow); err != nil {
		t.Fatal(err)
	}
	templates := map[string]argoTemplate{}
	for _, template := range workflow.Spec.Templates {
		templates[template.Name] = template
	}
	return templates
}

// argoScript runs the workflow's scripts in a shell loop. Like Argo, it keeps the
// output of tasks out of the planner's log and runs spare rounds at the end.
func argoScript(t *testing.T) string {
	script := "RUN=$1\n"
	parameters := strings.NewReplacer("{{workflow.parameters.next}}", "", "{{inputs.parameters.line}}", "${1}")
	templates := argoTemplates(t)
	for _, name := range []string{"next", "do", "left"} {
		script += "pod_" + name + "() (\n" + parameters.Replace(templates[name].Script.Source) + "\n)\n"
	}
	return script + `for round in {1..8}; do
	count=$(pod_next) || exit
	for ((i = 1; i <= count; i++)); do pod_do $i &>/dev/null; done
done
exit $(pod_left)
`
}

func TestArgoLimits(t *testing.T) {
	if strings.Contains(must(Named("argo")), "<<:") {
		t.Error("Argo's strict parser rejects a merge key with overrides")
	}
	templates := argoTemplates(t)
	var rounds func(name string, depth int) int
	rounds = func(name string, depth int) (n int) {
		if _, ok := templates[name]; !ok {
			t.Fatalf("template %q is missing", name)
		}
		if depth >= 100 {
			return 0
		}
		if name == "next" {
			return 1
		}
		for _, group := range templates[name].Steps {
			n += rounds(group[0].Template, depth+1)
		}
		return n
	}
	if n := rounds("loop", 1); n < 1900 {
		t.Errorf("only %d rounds fit in Argo's recursion limit", n)
	}
}
