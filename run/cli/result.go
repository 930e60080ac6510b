package cli

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"unicode"

	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/traces"
)

// kafkaSetup summarizes the main constants of the kafka model. It returns "" for other models.
func kafkaSetup(out *report.Outcome, variants *model.Variants) string {
	values := map[string]string{}
	for _, c := range out.Constants {
		values[c.Name] = c.Text
	}
	version := values["generation"]
	if out.Model != "kafka" || version == "" {
		return ""
	}
	if !unicode.IsDigit(rune(version[0])) {
		version = withRelease(version, variants)
	}
	return fmt.Sprintf("Kafka %s, replication.factor=%s, min.insync.replicas=%s", version, values["replicas"], values["min_insync_replicas"])
}

// compareCommand builds the command that replays a counterexample of p with its fix.
// Only an unmodified built-in spec can be replayed by name; other traces need a file.
func (c *checking) compareCommand(p plan) func(*report.Report, *traces.File) string {
	return func(r *report.Report, f *traces.File) string {
		fix := ""
		for _, word := range strings.Fields(f.Closed.Rules) {
			if strings.Contains(word, "=") {
				fix += " --set " + quoted(wording.Text(f.Model, word))
			} else {
				fix += " --as " + quoted(word)
			}
		}
		if r.Saved != "" && (!c.manyTraces() || r.Wrong() == f) {
			return "mc replay " + quoted(r.Saved) + fix
		}
		name, changed := p.spec.File(), c.overrides.words()
		if builtin, err := c.w.Embedded(p.spec.Name); err == nil && builtin.File() == name {
			name = p.spec.Name
			if _, err := os.Stat(name); err != nil && changed == "" && c.looking == nil && !c.dives() {
				return "mc replay " + quoted(name) + fix
			}
		}
		check := cmp.Or(r.Again, strings.TrimSpace("mc check "+quoted(name)+" "+changed))
		return check + " -o trace.json; mc replay trace.json" + fix
	}
}

// withRelease names a protocol version with the release that matches it, or else
// with the first release that is based on it.
func withRelease(version string, variants *model.Variants) string {
	near := ""
	for _, v := range variants.All() {
		if v.Of != version {
			continue
		}
		if len(v.Set) == 0 {
			return v.Name + " (" + version + ")"
		}
		near = cmp.Or(near, " (close to release "+v.Name+")")
	}
	return "protocol " + version + near
}
