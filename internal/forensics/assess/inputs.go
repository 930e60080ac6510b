package assess

import (
	"cmp"
	"slices"

	"mc/internal/forensics/kafkaconfig"
)

// releaseKey is the key of the release in Setup.Sources.
const releaseKey = "release"

// Inputs describe a cluster. The other fields take precedence over Files.
type Inputs struct {
	Release    string // if empty, the release that the files name, or else the newest
	Controller string // zookeeper or kraft; if empty, the mode that the files name
	Settings   []Given
	Files      []File
}

// File is a configuration file or the saved output of a Kafka tool.
type File struct {
	Name string
	Data []byte
}

// Setups returns one setup for each distinct topic configuration, least safe first.
func (k *Know) Setups(in Inputs) ([]*Setup, error) {
	given := slices.Clone(in.Settings)
	if in.Controller != "" {
		given = append(given, Given{Name: kafkaconfig.Controller, Value: in.Controller})
	}
	if k.Model != kafkaconfig.Model {
		return k.propertiesSetup(in, given)
	}
	request := kafkaconfig.Request{Release: in.Release, Newest: k.Newest(), Known: k.names()}
	for _, g := range given {
		request.Arguments = append(request.Arguments, kafkaconfig.Property(g))
	}
	for _, f := range in.Files {
		request.Files = append(request.Files, kafkaconfig.File(f))
	}
	cluster, err := kafkaconfig.Read(request)
	if err != nil {
		return nil, &Mistake{err.Error()}
	}
	var setups []*Setup
	for _, group := range cluster.Groups {
		s, err := k.groupSetup(cluster, group)
		if err != nil {
			return nil, err
		}
		setups = append(setups, s)
	}
	setups[0].addProblems(cluster.Problems)
	return setups, nil
}

// groupSetup returns the setup of the topics that share one configuration.
func (k *Know) groupSetup(cluster *kafkaconfig.Cluster, group kafkaconfig.Group) (*Setup, error) {
	var given []Given
	for _, p := range cluster.Rest {
		given = append(given, Given(p))
	}
	for name, v := range group.Settings {
		given = append(given, Given{name, v.Text, v.From})
	}
	s, err := k.Setup(cluster.Release.Text, given)
	if err != nil {
		return nil, err
	}
	for name, source := range s.Sources {
		if group.Settings[name].Assumed {
			s.Sources[name] = Source{source.From, true}
		}
	}
	if cluster.Release.From != kafkaconfig.CommandLine {
		s.Sources[releaseKey] = Source{cluster.Release.From, cluster.Release.Assumed}
	}
	s.Topics, s.target, s.unknown = group.Topics, group.Target, group.Unknown
	s.minISRMayBeHigher = group.MinISRMayBeHigher
	s.warnOfInput(cluster.Warnings...)
	return s, nil
}

// propertiesSetup is Setups for other models, whose files are properties files.
func (k *Know) propertiesSetup(in Inputs, given []Given) ([]*Setup, error) {
	for _, f := range in.Files {
		settings, err := Properties(f.Name, string(f.Data))
		if err != nil {
			return nil, err
		}
		given = append(given, slices.DeleteFunc(settings, func(g Given) bool { return k.index(in.Settings, g.Name) >= 0 })...)
	}
	s, err := k.Setup(cmp.Or(in.Release, k.Newest()), given)
	if err != nil {
		return nil, err
	}
	if in.Release == "" {
		s.Sources[releaseKey] = Source{"assumed", true}
	}
	return []*Setup{s}, nil
}
