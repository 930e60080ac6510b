package modes

// This file relates scenarios to the theorems about a TLA+ module of the same protocol.

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/internal/check/registry"
	"mc/model/transition"
	"mc/model/transition/readonly"
)

// Proof is a theorem that covers every guarantee of some scenarios, at any size.
type Proof struct {
	Mode string
	If   Conditions
	Text string // names the scenarios

	Spec string   // the built-in spec that states the theorem
	Set  []string // NAME=VALUE for each constant that the proof changes

	// Sample has the faults of a search of the default size. Only tests tie the model to the module,
	// so a table cites the theorem only if that search passes.
	Sample map[string]int
}

// Citation identifies the text from which the theorems were proved.
type Citation struct {
	Any    []string // the constants that the proofs leave arbitrary
	Files  []string
	Digest string
}

// Current returns the digest that the files have now.
func (c Citation) Current(files fs.FS) (string, error) {
	h := sha256.New()
	for _, file := range c.Files {
		data, err := registry.ReadData(files, file)
		if err != nil {
			return "", err
		}
		h.Write(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")))
	}
	return fmt.Sprintf("%x", h.Sum(nil)), nil
}

// Matches reports whether the files still have the text that was proved.
func (c Citation) Matches(files fs.FS) bool {
	digest, err := c.Current(files)
	return err == nil && digest == c.Digest
}

// Proof returns the theorem that covers the scenario, or nil.
func (s *Scenario) Proof() *Proof {
	for i, p := range s.Catalog.Proofs {
		if s.Mode != nil && s.Mode.Name == p.Mode && len(s.Changes) == 0 && p.If.Hold(s.Values) {
			return &s.Catalog.Proofs[i]
		}
	}
	return nil
}

// Proves reports whether the scenario has a theorem, and that theorem covers all the given properties.
func (s *Scenario) Proves(properties []string) bool {
	isOther := func(property string) bool {
		g, ok := s.Catalog.GuaranteeOf(property)
		return !ok || s.Catalog.Profile.Conjuncts.Main(property) != s.Property(g) && property != g.Weaker.Property
	}
	return s.Proof() != nil && len(properties) > 0 && !slices.ContainsFunc(properties, isOther)
}

// ObjectionToText returns a sentence that says how the module among the files, or the model, differs from what was proved, or "".
// m is the model of e with the constants set, and the check has the given properties.
func (c *Catalog) ObjectionToText(files fs.FS, e *registry.Entry, m *transition.System, set map[string]string, properties []string) string {
	if !c.Citation.Matches(files) {
		return "mc cites no theorem, because the built-in module differs from the one that was proved."
	}
	if !e.IsShipped(set) || readonly.HasUserProperty(m, properties) {
		return "mc cites no theorem, because this program defines a model or a checked property that differs from the built-in one."
	}
	return ""
}

// ProofCommand returns the command that proves a theorem. prefix precedes the name of an option.
func (c *Catalog) ProofCommand(p *Proof, prefix string) string {
	words := []string{program.Name(), "prove", p.Spec}
	for _, assignment := range p.Set {
		words = append(words, prefix+"set", assignment)
	}
	for _, constant := range c.Citation.Any {
		words = append(words, prefix+"any", constant)
	}
	return strings.Join(words, " ")
}

// theorems lists the conditions and the command of each theorem, on lines of their own.
func (c *Catalog) theorems(prefix string) (text string) {
	for _, p := range c.Proofs {
		text += "\n  " + p.Text + ":\n    " + c.ProofCommand(&p, prefix)
	}
	return text
}

// Unproved returns the scenario with the fewest faults of a table that no theorem covers, or nil.
// The theorems are tight, so that scenario violates the main guarantee.
func (s *Scenario) Unproved() *Scenario {
	for _, faults := range s.Rows() {
		other := *s
		other.Values = maps.Clone(s.Values)
		for _, p := range s.Catalog.Parameters {
			if p.Fault {
				other.Values[p.Name] = faults[p.Name]
			}
		}
		if other.Proof() == nil {
			return &other
		}
	}
	return nil
}
