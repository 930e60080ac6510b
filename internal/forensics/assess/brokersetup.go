package assess

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/forensics/kafkaconfig"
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
	internal := map[string]kafkaconfig.Value{}
	for _, g := range given {
		switch noELR := g.Name == kafkaconfig.ELR && version.Before(4, 0); {
		case g.Name == kafkaconfig.Controller:
			if mode.Value != "" && !strings.EqualFold(mode.Value, g.Value) {
				return nil, g.wrong("controller=%s contradicts controller=%s; keep one", g.Value, mode.Value)
			}
			mode = g
		case kafkaconfig.Internal(g.Name):
			if n, err := strconv.Atoi(strings.TrimSpace(g.Value)); err != nil || n < 1 {
				return nil, g.wrong("%s must be a positive integer", g.Name)
			}
			internal[g.Name] = kafkaconfig.Value{Text: strings.TrimSpace(g.Value), From: g.source().From}
		case noELR && g.Value == "0":
		case noELR && g.Place != "":
			warnings = append(warnings, fmt.Sprintf("Kafka %s has no eligible leader replicas, so mc ignores %s (%s).", version.Name, g.Name, g.Place))
		default:
			settings = append(settings, g)
		}
	}
	mode.Value = cmp.Or(mode.Value, version.Controller)
	defaults := k.brokerDefaults(version, settings)
	settings = append(settings, defaults...)
	lowered, problems := k.fitReplicas(version, settings)
	s, err := k.translate(version.Name, settings)
	if err != nil {
		return nil, err
	}
	s.Problems, s.tooFewReplicas = problems, len(problems) > 0
	s.addProblems(kafkaconfig.InternalProblems(version, internal))
	s.warnOfInput(append(warnings, lowered...)...)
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
			"The setting starts to risk data loss when you upgrade to 3.9.")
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

// setController applies the controller mode, or the release's likely mode if mode has no value.
func (k *Know) setController(s *Setup, version kafkaconfig.Release, mode Given) error {
	const name = kafkaconfig.Controller
	value, only := strings.ToLower(strings.TrimSpace(mode.Value)), version.OnlyController()
	s.Controller, s.Sources[name] = value, mode.source()
	if likely, why := version.LikelyController(s.Value(kafkaconfig.Unclean) == "true"); value == "" && only == "" && likely != "" {
		value, s.Controller, s.Sources[name] = likely, likely, Source{"assumed; " + why, true}
	}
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

// fitReplicas lowers the replica counts in given to values that the model supports and that
// let writes succeed. It reports each change as a warning or a problem.
func (k *Know) fitReplicas(version kafkaconfig.Release, given []Given) (warnings []string, problems []Problem) {
	find := func(name string) *Given {
		if i := k.index(given, name); i >= 0 {
			return &given[i]
		}
		i := slices.IndexFunc(k.Settings, func(one Setting) bool { return one.Names[0] == name })
		return &Given{Name: name, Value: k.Settings[i].Usual}
	}
	factor, minISR := find(kafkaconfig.Factor), find(kafkaconfig.MinISR)
	replicas, _ := strconv.Atoi(strings.TrimSpace(factor.Value)) // translate reports an invalid number.
	needed, _ := strconv.Atoi(strings.TrimSpace(minISR.Value))
	excess := fmt.Sprintf("min.insync.replicas=%d exceeds the replication factor, %d.", needed, replicas)
	switch {
	case replicas < 1:
		return nil, nil
	case version.RejectsWrites(replicas, needed):
		problems = append(problems, Problem{Blocks: "no acks=all write can succeed",
			Text:   fmt.Sprintf("%s The leader rejects every acks=all write with NOT_ENOUGH_REPLICAS. The risks below apply with min.insync.replicas=%d.", excess, replicas),
			Change: fmt.Sprintf("replication.factor=%d", needed+1)})
	case needed > replicas:
		warnings = append(warnings, fmt.Sprintf("%s From 3.7, Kafka then uses %d, and so does mc.", excess, replicas))
	}
	lower := func(g *Given) {
		g.Place, g.Value = g.source().From+", lowered from "+g.Value, strconv.Itoa(replicas)
	}
	if c, _ := k.constant(nil, "replicas"); replicas > c.Max && factor.Place != "" {
		warnings = append(warnings, fmt.Sprintf("The model supports at most %d replicas, so mc did not search replication factor %d itself.", c.Max, replicas))
		replicas = c.Max
		lower(factor)
	} else if needed >= replicas && replicas > 1 && problems == nil {
		warnings = append(warnings, "min.insync.replicas requires every replica, so acks=all writes fail while one broker is down. One more replica avoids this outage.")
	}
	if needed > replicas {
		lower(minISR)
	}
	return warnings, problems
}

func (s *Setup) addProblems(problems []kafkaconfig.Problem) {
	for _, p := range problems {
		s.Problems = append(s.Problems, Problem(p))
	}
}
