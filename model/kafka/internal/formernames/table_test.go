package formernames

import (
	"os"
	"strings"
	"testing"

	"mc/model"
	"mc/model/kafka/internal/catalog"
)

// TestFormerPresets compares the frozen presets with the constants that mc f4025b4 reported.
func TestFormerPresets(t *testing.T) {
	text, err := os.ReadFile("../../../../internal/testdata/released/f4025b4/presets/constants.txt")
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		for _, change := range words[1:] {
			name, value, _ := strings.Cut(change, "=")
			want[Table.Constant(name)] = value
		}
		got := resolved(t, catalog.Variants.Former(map[string]string{"generation": words[0]}))
		for name, value := range want {
			if got[name] != value {
				t.Errorf("%s has %s=%s, want %s", words[0], name, got[name], value)
			}
		}
	}
}

func TestEveryFormerConstantHasACurrentOne(t *testing.T) {
	current := resolved(t, nil)
	for name, successor := range Table.Constants {
		_, isInUse := current[name]
		if _, exists := current[successor]; isInUse || !exists {
			t.Errorf("%s must be a former name, and %s a current one", name, successor)
		}
	}
}

func resolved(t *testing.T, set map[string]string) map[string]string {
	t.Helper()
	constants, err := catalog.Constants(set)
	if err != nil {
		t.Fatal(err)
	}
	values, err := model.Resolve(constants, set)
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for _, c := range constants {
		texts[c.Name] = c.Text(values[c.Name])
	}
	return texts
}
