package kafka

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"mc/model"
)

// Generations are the stretches of Kafka's history in which the protocol was
// one protocol, oldest first.
var Generations = withKips([]model.Variant{
	{Name: "hw-truncation", Doc: "A follower truncates to its own high watermark before it fetches from a new leader (Kafka " +
		"0.10.2 and earlier)."},
	{Name: "kip-101", Ref: "KIP-101", Doc: "A follower sends OffsetsForLeaderEpoch and truncates to the end offset that the " +
		"leader returns (Kafka 0.11 to 1.x)."},
	{Name: "kip-279", Ref: "KIP-279", Doc: "The OffsetsForLeaderEpoch response also names the epoch that its end offset belongs to. The follower can " +
		"therefore find the last epoch that both logs share (Kafka 2.0)."},
	{Name: "kip-320", Ref: "KIP-320", Doc: "Leaders reject follower requests from another leader epoch. A follower must reach" +
		" the first offset of the leader's epoch to join the ISR (Kafka 2.1)."},
	{Name: "kip-497", Ref: "KIP-497", Doc: "Fetch responses report log divergence (KIP-595), and leaders change the ISR " +
		"through AlterPartition requests (Kafka 3.1)."},
	{Name: "kip-903", Ref: "KIP-903", Doc: "A broker that is fenced or has a stale broker epoch cannot join the ISR (KIP-841," +
		" KIP-903; Kafka 3.6)."},
	{Name: "kip-966", Ref: "KIP-966", Doc: "The high watermark does not advance while the ISR is smaller than min.insync.replicas. Eligible leader replicas " +
		"(ELR) can be elected when the ISR is empty (Kafka 4.1)."},
})

// Variants are the generations, by name of the constant, and the releases.
var Variants = &model.Variants{
	Subject:  "Kafka's replication protocol",
	Constant: "generation",
	Families: []model.Family{
		{Name: "generations", One: "generation", List: withCells(Generations)},
		{Name: "releases", One: "release", Label: "Kafka", List: Releases, Also: otherReleases(), Versions: true},
	},
	Releases: &model.ReleaseTable{Version: versionKey, Mode: controllerKey, Uncorrected: uncorrected,
		Former: formerConstants, FixedIn: fixedIn},
}

// withCells gives each generation its column of the table.
func withCells(generations []model.Variant) []model.Variant {
	out := slices.Clone(generations)
	for i := range out {
		out[i].Set = map[string]string{}
		for _, c := range Columns {
			out[i].Set[c.Name] = c.Cells[i]
		}
	}
	return out
}

// notAPreset explains why the template does not accept a name.
func notAPreset(name string) error {
	meant, err := Variants.Resolve(name)
	if err == nil {
		err = fmt.Errorf("%s is not a preset; set generation=%s and %s=%s", name, meant.Name, versionKey,
			cmp.Or(meant.Set[versionKey], meant.Name))
	}
	return fmt.Errorf("kafka: %w", err)
}

// byDefault are the constants where nothing is set, which are asked for before any
// others: they have the names.
var byDefault = sync.OnceValues(func() ([]model.Constant, error) { return constantsUnder(nil) })

// constants lists every parameter, with the defaults of the generation in
// set, and refuses keys that have no meaning there.
func constants(set map[string]string) ([]model.Constant, error) {
	if len(set) == 0 {
		list, err := byDefault()
		return slices.Clone(list), err
	}
	return constantsUnder(set)
}

func constantsUnder(set map[string]string) ([]model.Constant, error) {
	name := generationIn(set)
	preset, ok := presetNamed(name)
	if !ok {
		return nil, notAPreset(name)
	}
	selected, err := selectionOf(set)
	if err != nil {
		return nil, err
	}
	list := append(make([]model.Constant, 0, 3+len(sizes)+len(budgets)+len(options)+len(Columns)), model.Constant{Name: "generation",
		Doc: "The protocol version or Kafka release to model.", Formerly: []string{"release"}, Default: name, Choices: Variants.Names()})
	list = fixed(list...)
	fitMinIsr(list, set)
	effective := make(map[string]string, len(Columns))
	own := make(map[string]string, len(Columns))
	var problems []error
	for i := range Columns {
		c := Columns[i]
		own[c.Name], _ = selected.defaultOf(&c, own, own)
		c.Default, c.NotThere = selected.defaultOf(&c, effective, own)
		effective[c.Name] = c.Default
		if v, overridden := set[c.Name]; overridden {
			effective[c.Name] = normal(c.Constant, v)
			// Traces from logs restart brokers in steps, and they must replay on every version.
			if c.Name == "restart" && effective[c.Name] == "in-steps" {
				c.NotThere = false
			}
			if c.NotThere {
				problems = append(problems, c.refusal(effective))
			}
		}
		list = append(list, c.Constant)
	}
	list = append(list, preset.selectors()...)
	for i := range list {
		list[i].Alias = constantAliases[list[i].Name]
	}
	return list, errors.Join(problems...)
}

// normal is a value in its canonical spelling ("on" for "true").
func normal(c model.Constant, text string) string {
	if v, err := c.Parse(text); err == nil {
		return c.Text(v)
	}
	return text
}

// satisfied reports whether the axis that gives the key a meaning has a
// fitting value, and the axis's name.
func (c *Column) satisfied(effective map[string]string) (key string, ok bool) {
	if c.needs == "" {
		return "", true
	}
	key, values, _ := strings.Cut(c.needs, "=")
	for value := range strings.SplitSeq(values, "|") {
		if value == effective[key] {
			return key, true
		}
	}
	return key, false
}

// cell is the default of the column in a generation, under the values of the
// axes before it: off, or the first choice, where they give the key no meaning.
// Where an axis gives it one that has another value in the generation itself,
// the nearest generation that knows the key decides.
func (c *Column) cell(row int, effective map[string]string) (value string, absent bool) {
	if _, ok := c.satisfied(effective); ok {
		for d := range len(c.Cells) {
			for _, r := range [2]int{row + d, row - d} {
				if r >= 0 && r < len(c.Cells) && c.Cells[r] != notThere {
					return c.Cells[r], false
				}
			}
		}
	}
	if c.Switch {
		return "off", true
	}
	return c.Choices[0], true
}

// refusal says why the key may not be set, to any value: nothing gives it a
// meaning.
func (c *Column) refusal(effective map[string]string) error {
	key, ok := c.satisfied(effective)
	if ok {
		return nil
	}
	return fmt.Errorf("kafka: %s does not apply: it requires %s, but %s is %s",
		c.Name, c.needs, key, effective[key])
}
