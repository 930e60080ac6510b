package kafkatest

import (
	"errors"
	"fmt"
	"slices"

	"mc/invariants/kafka"
	"mc/model"
)

// An Option configures [Check]. A size or a fault bound without an option has the
// default of mc check, or the value in the spec. The zero Option has no effect.
type Option struct{ apply func(*config) }

// Mode selects a design of Kafka's replication protocol, without the bugs of any release. The mode
// "legacy" has neither KIP-101 nor KIP-966. The mode "epoch" has the leader epochs of KIP-101, and
// "elr" adds the eligible leader replicas of KIP-966.
func Mode(name string) Option { return version("mode", name) }

// Release selects the behavior of a Kafka release, such as "3.9". Without a size, a
// fault bound or a spec, mc searches many configurations, which can take minutes.
func Release(name string) Option { return version("release", name) }

// Spec selects a spec, which is a YAML file that describes one check. The name is that of a file, a
// directory of such files, or a built-in spec of the Kafka model. The other options override the
// spec's settings.
func Spec(name string) Option {
	return Option{func(c *config) { c.specs = append(c.specs, name) }}
}

// Replicas sets the number of replicas of the partition, which is its replication factor.
func Replicas(n int) Option { return flag("replicas", n) }

// MinISR sets min.insync.replicas.
func MinISR(n int) Option { return flag("min-isr", n) }

// Records sets the maximum number of records that producers write in one trace.
func Records(n int) Option { return flag("records", n) }

// Crashes sets the maximum number of broker crashes in one trace. A crash keeps unflushed records.
func Crashes(n int) Option { return flag("crashes", n) }

// PowerFailures sets the maximum number of power failures in one trace. A power failure stops a
// broker and loses its unflushed records.
func PowerFailures(n int) Option { return flag("power-failures", n) }

// Set sets a Kafka setting or a constant of the model, as mc check --set does. To list the
// constants, run mc list constants.
func Set(name, value string) Option { return flag("set", name+"="+value) }

// Invariants makes [Check] check your own properties, which [model.Invariant] or
// [model.ActionProperty] returns. With a mode or a release, they replace the built-in guarantees. A
// spec keeps its own checks, and the invariants get a second search with its settings.
//
// Several goroutines call each property's function at once. The function must not modify or retain
// a state, and it must return an error instead of calling t.Fatal.
//
// The model fills some fields of the state only under certain settings. List those settings in
// [model.Property.Needs], as in "reads", so that Check turns them on or fails without them. Unless
// Needs mentions track_acks, an invariant needs that constant, and Check turns it on if it is
// unset.
//
// Without [Symmetric], the search uses no state reduction, so start with Records(1).
func Invariants(properties ...model.Property[kafka.State]) Option {
	return Option{func(c *config) { c.invariants = append(c.invariants, properties...) }}
}

// Symmetric declares that the [Invariants] treat all brokers alike, so that the search can skip
// states that differ only in broker IDs. A wrong declaration can hide a violation.
func Symmetric() Option {
	return Option{func(c *config) { c.symmetry = "on" }}
}

func flag(name string, value any) Option {
	return Option{func(c *config) { c.flags = append(c.flags, fmt.Sprintf("--%s=%v", name, value)) }}
}

func version(kind, name string) Option {
	return Option{func(c *config) {
		c.versions = append(c.versions, name)
		flag(kind, name).apply(c)
	}}
}

type config struct {
	versions   []string // modes and releases
	specs      []string
	flags      []string
	invariants []property
	symmetry   string // of the search for the invariants
}

func newConfig(options []Option) (*config, error) {
	c := &config{symmetry: "off"}
	for _, option := range options {
		if option.apply != nil {
			option.apply(c)
		}
	}
	switch names := slices.Concat(c.versions, c.specs); {
	case len(names) == 0:
		return nil, errors.New("nothing to check; add Mode, Release or Spec")
	case slices.Contains(names, ""):
		return nil, errors.New(`a mode, release or spec needs a name, as in Mode("elr")`)
	case len(c.versions) > 1:
		return nil, fmt.Errorf("cannot check both %q and %q; call Check once for each", c.versions[0], c.versions[1])
	}
	return c, prepare(c.invariants)
}

func (c *config) commandLine(extra ...string) []string {
	return slices.Concat([]string{"check", "--quiet", "--strict"}, c.flags, extra, []string{"--"}, c.specs)
}
