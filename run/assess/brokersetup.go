package assess

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/kafkaconfig"
)

// brokerSetup is Setup for Kafka. It adds vendor versions, the controller mode and
// the defaults that depend on the release. If the release does not support a
// setting, that is an error on the command line and a warning in a file.
func (k *Know) brokerSetup(release string, given []Given) (*Setup, error) {
	version, err := kafkaconfig.ParseRelease(release)
	if _, _, preset := k.Entry.Variants().Find(release); preset {
		version.Name, version.Vendor = release, ""
	} else if err != nil {
		return nil, fmt.Errorf("release %s: %w", release, err)
	}
	mode := Given{Name: kafkaconfig.Controller}
	var settings []Given
	var warnings []string
	for _, g := range given {
		switch noELR := g.Name == kafkaconfig.ELR && version.Before(4, 0); {
		case g.Name == kafkaconfig.Controller:
			if mode.Value != "" && !strings.EqualFold(mode.Value, g.Value) {
				return nil, g.wrong("controller=%s contradicts controller=%s; keep one", g.Value, mode.Value)
			}
			mode = g
		case noELR && g.Value == "0":
		case noELR && g.Place != "":
			warnings = append(warnings, fmt.Sprintf("Kafka %s has no eligible leader replicas, so mc ignores %s (%s).", version.Name, g.Name, g.Place))
		default:
			settings = append(settings, g)
		}
	}
	mode.Value = cmp.Or(mode.Value, version.Controller)
	defaults := k.brokerDefaults(version, settings)
	s, err := k.translate(version.Name, append(settings, defaults...))
	if err != nil {
		return nil, err
	}
	s.warnOfInput(warnings...)
	s.Sources[releaseKey] = Source{From: version.Source(kafkaconfig.CommandLine)}
	for name, source := range s.Sources {
		if d := version.Default(name); source.Assumed && d != "" && d != s.Value(name) {
			s.Sources[name] = Source{"assumed by mc; Kafka's own default is " + d, true}
		}
	}
	for _, g := range defaults {
		s.Sources[g.Name] = Source{g.Place, true}
	}
	if err := k.setController(s, version, mode); err != nil {
		return nil, err
	}
	if s.Controller == kafkaconfig.KRaft && version.Before(3, 9) && s.Value(kafkaconfig.Unclean) == "true" {
		s.Warnings = append(s.Warnings, "KRaft ignores unclean.leader.election.enable before Kafka 3.9.0 (KAFKA-12670). "+
			"If all ISR members fail, the partition stays offline until one returns or an administrator elects a leader.")
	}
	return s, nil
}

// brokerDefaults returns the Kafka defaults that apply even without a file.
func (k *Know) brokerDefaults(version kafkaconfig.Release, given []Given) (defaults []Given) {
	names := []string{kafkaconfig.Unclean}
	if i := k.index(given, kafkaconfig.Factor); i >= 0 && strings.TrimSpace(given[i].Value) == "1" {
		names = append(names, kafkaconfig.MinISR)
	}
	for _, name := range names {
		if k.index(given, name) < 0 {
			defaults = append(defaults, Given{name, version.Default(name), kafkaconfig.KafkaDefault})
		}
	}
	return defaults
}

// setController applies the controller mode, or the model's default if mode has no value.
func (k *Know) setController(s *Setup, version kafkaconfig.Release, mode Given) error {
	const name = kafkaconfig.Controller
	value, only := strings.ToLower(strings.TrimSpace(mode.Value)), version.OnlyController()
	s.Controller, s.Sources[name] = value, mode.source()
	switch {
	case !slices.Contains([]string{"", kafkaconfig.ZooKeeper, kafkaconfig.KRaft}, value):
		return mode.wrong("controller=%s: the controller mode must be zookeeper or kraft", mode.Value)
	case only != "" && value == only:
	case only != "" && value != "" && mode.Place == "":
		return mode.wrong("Kafka %s has no %s mode; both modes exist only in 2.8 to 3.9", s.Release, value)
	case only != "":
		if value != "" {
			s.warnOfInput(fmt.Sprintf("Kafka %s has no %s mode (%s), so mc assesses it in %s mode.", s.Release, value, mode.Place, only))
		}
		s.Controller, s.Sources[name] = only, Source{From: "Kafka " + s.Release + " supports only this mode"}
	case value != "":
		s.Set[name], s.own[name] = value, value
		_, err := k.Entry.Vocabulary(s.Set)
		return err
	default:
		constants, err := k.Entry.Constants(s.Set)
		for _, c := range constants {
			if c.Name == name {
				s.Controller = c.Default
			}
		}
		s.Sources[name] = Source{"assumed", true}
		return err
	}
	return nil
}

// fitReplicas lowers counts from files to what the model supports, so that one
// unusual topic does not prevent the assessment. It returns a warning for each change.
func (k *Know) fitReplicas(given []Given) (warnings []string) {
	i, j := k.index(given, kafkaconfig.Factor), k.index(given, kafkaconfig.MinISR)
	if i < 0 || j < 0 {
		return nil
	}
	factor, minISR := &given[i], &given[j]
	replicas, _ := strconv.Atoi(factor.Value) // Setup reports an invalid number.
	needed, _ := strconv.Atoi(minISR.Value)
	if replicas < 1 || factor.Place == "" && minISR.Place == "" {
		return nil
	}
	if needed > replicas {
		warnings = append(warnings, fmt.Sprintf("min.insync.replicas=%d exceeds the replication factor, so mc uses %d, as Kafka does from 3.7. "+
			"Earlier releases reject every acks=all write.", needed, replicas))
	}
	lower := func(g *Given) {
		g.Place, g.Value = g.source().From+", lowered from "+g.Value, strconv.Itoa(replicas)
	}
	constants, _ := k.Entry.Constants(nil) // Read has reported any error.
	for _, c := range constants {
		if c.Name == "replicas" && replicas > c.Max && factor.Place != "" {
			warnings = append(warnings, fmt.Sprintf("The model supports at most %d replicas, so mc did not search replication factor %d itself.", c.Max, replicas))
			replicas = c.Max
			lower(factor)
		}
	}
	if needed > replicas {
		lower(minISR)
	}
	return warnings
}
