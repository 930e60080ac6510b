// Package kafkaconfig reads the replication settings of a Kafka cluster from
// configuration files and from the output of Kafka's tools.
//
// Each format has a reader that records settings in the scope of a node or topic.
// table.go says which places and nodes count for each setting, and resolve.go applies
// Kafka's precedence and defaults. A relevant setting that
// is present but unreadable is an error; it never falls back to a default. audit.go
// reports whatever looks relevant in a file although no reader used it.
package kafkaconfig

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
	"mc/internal/base/textenc"
)

// Model is the name of the model that these settings configure.
const Model = "kafka"

// Sources of values that no file defines.
const (
	CommandLine  = "command line"
	KafkaDefault = "Kafka default"
)

// Request is the input of Read.
type Request struct {
	Files     []File
	Arguments []Property // settings that override the files
	Release   string     // overrides the files unless it is empty
	Newest    string     // the release to assume if nothing names one
	Known     []string   // further setting names that identify a Kafka configuration
}

// File is the name and content of an input.
type File struct {
	Name string
	Data []byte
}

// Cluster is the result of Read.
type Cluster struct {
	Release  Value
	Groups   []Group    // at least one, least safe first
	Rest     []Property // the arguments that apply to every group, and uninterpreted settings
	Warnings []string
	Problems []Problem // of the cluster as a whole

	hasDefaults bool // a group has the broker defaults
}

// Group is a configuration and the topics that have it.
type Group struct {
	Topics   []string         // empty for the broker defaults
	Settings map[string]Value // excludes the settings that arguments override
	Target   Target

	// Unknown names the settings that may be less safe than Settings says, as an argument spells them.
	Unknown []string
	// MinISRMayBeHigher says that the topics inherit min.insync.replicas from brokers that the input omits.
	MinISRMayBeHigher bool
}

// Value is the value of a setting and its source.
type Value struct {
	Text, From string
	Assumed    bool // no input states the value
}

// reader collects the settings of all inputs.
type reader struct {
	Request
	nodes, topics scopes
	shared        *scope // applies to every node
	containers    map[string]*container
	fileUsers     []*container // the containers that take log.dirs from a separate file
	runs          []*scope     // the storage of the brokers that a script starts, except the last
	otherDirs     []Property   // the log directories of hosts and pools that share a scope
	envFiles      []*envFile
	overridden    map[string]string // arguments by canonical name
	rest          []Property
	listed        map[string]bool // the names in rest
	warnings      []string
	problems      []Problem
	messages      map[string]*message // by their text without locations
	release       Release
	module        terraform

	deployment     Deployment
	declaredFactor entry             // the default of a topic that a file declares, which an admin client creates
	controllerPool string            // the place of a pool of nodes that are only controllers
	misplaced      []Property        // settings in a place where Kafka ignores them
	unseen         map[role][]string // the settings that depend on nodes that the input omits
	layout         *layout

	used     map[usage]string // the values that the readers accounted for
	recorded map[string]bool  // the subjects in used
	guessed  []clue           // names that were read despite an unknown prefix
	clues    []clue           // that no reader used

	identified    []identification
	platform      *platform // nil if the cluster is not on a known platform
	platformPlace string
	msk           mskFacts
	mskVersion    string // the place of a version that only Amazon MSK has
	brokers       Value  // the number of brokers; assumed if the input may show only some

	recognized  int     // counts the settings and resources that identify Kafka
	sawBroker   bool    // the input includes a broker's static configuration
	inBrokerMap bool    // the current key of a manifest has a sibling that only brokers have
	sawProducer bool    // the input includes a producer's configuration
	supplied    bool    // the input includes a configuration that a container could mount
	chart       bool    // a chart or an operator may add settings
	selfManaged bool    // the input deploys brokers itself
	ensemble    string  // the place of a ZooKeeper ensemble that is deployed beside Kafka
	pools       bool    // the input includes Strimzi node pools
	kraftPool   string  // the place of a node pool of KRaft controllers
	compatible  []*node // the versions that may use an MSK configuration
	unpinned    string  // the place of a version such as "latest"
}

// Read returns the distinct topic configurations that a request describes.
func Read(request Request) (*Cluster, error) {
	r := &reader{Request: request, shared: newScope(""), containers: map[string]*container{},
		overridden: map[string]string{}, listed: map[string]bool{}, used: map[usage]string{}, recorded: map[string]bool{},
		unseen: map[role][]string{}, layout: &layout{}}
	if err := r.readArguments(); err != nil {
		return nil, err
	}
	if err := r.readFiles(); err != nil {
		return nil, err
	}
	return r.resolve()
}

func (r *reader) readArguments() error {
	for _, p := range r.Arguments {
		if name, ok := envSetting(p.Name); ok {
			p.Name = name
		}
		name := canonical(p.Name)
		r.shared.noteDirs(Property{name, p.Value, CommandLine})
		switch p.Value = strings.TrimSpace(p.Value); {
		case slices.Contains(clusterSettings, name):
			r.addFrom(r.shared, Property{name, p.Value, CommandLine}, nodeConfig, argument)
			continue
		case p.Value == "" && (name == Controller || r.release.Default(name) != ""):
			return fmt.Errorf("%s has no value; write %[1]s=VALUE", p.Name)
		case name == Acks:
			p.Value = strings.ToLower(p.Value)
		}
		r.overridden[name], r.listed[p.Name] = p.Value, true
		r.rest = append(r.rest, p)
	}
	return nil
}

// format is a kind of input. Files are read in this order: Compose files need the
// environment files, and the role of a fragment depends on all other files.
type format int

const (
	envFormat format = iota
	yamlFormat
	terraformFormat
	toolFormat
	brokerFormat
	fragmentFormat
)

type input struct {
	name, text string
	data       []byte // the file before decoding
	format     format
}

// newInput decodes a file and determines its format.
func newInput(f File) (input, error) {
	decoded := textenc.Decode(f.Data)
	if strings.Contains(decoded, "\x00") {
		return input{}, fmt.Errorf("%s: the file is binary, or UTF-16 without a byte order mark; unpack it, or save the file as UTF-8", f.Name)
	}
	text := visible(decoded)
	in := input{f.Name, text, f.Data, detect(f.Name, text)}
	if in.format == envFormat || in.format == yamlFormat || in.format == terraformFormat {
		return in, checkVisible(f.Name, decoded)
	}
	return in, nil
}

func (r *reader) readFiles() error {
	var inputs []input
	for _, f := range r.Files {
		in, err := newInput(f)
		if err != nil {
			return err
		}
		inputs = append(inputs, in)
	}
	slices.SortStableFunc(inputs, func(a, b input) int { return int(a.format - b.format) })
	empty, err := r.runReaders(inputs)
	if err != nil {
		return err
	}
	for _, in := range inputs {
		r.clues = append(r.clues, r.scan(in)...)
	}
	r.choosePlatform()
	for _, file := range empty {
		if err := r.unrecognized(file); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) readInput(in input) error {
	switch in.format {
	case envFormat:
		return r.readEnvFile(in.name, in.text)
	case yamlFormat:
		return r.readYAML(in.name, in.text, textenc.IsValid(in.data))
	case terraformFormat:
		return r.readTerraform(in.name, in.text)
	case toolFormat:
		return r.readToolOutput(in.name, in.text)
	}
	return r.readProperties(in.name, in.data)
}

// runReaders reads the inputs and returns the names of those in which it recognized nothing.
func (r *reader) runReaders(inputs []input) (empty []string, err error) {
	for i, in := range inputs {
		before := r.recognized
		err := r.readInput(in)
		if in.format == terraformFormat && err == nil {
			if i+1 < len(inputs) && inputs[i+1].format == terraformFormat {
				continue // The files form one module.
			}
			err = r.addTerraform()
		}
		if err != nil {
			return nil, err
		}
		if r.recognized == before && in.format != envFormat {
			empty = append(empty, in.name)
		}
	}
	r.addContainers()
	stated := r.recorded[software]
	for _, version := range r.compatible {
		if r.use(understood, "", version.place()); !stated {
			r.addRelease(version.text, version.place())
		}
	}
	return append(empty, r.addEnvFiles()...), nil
}

// unrecognized returns the error for a file without settings, or nil if the file matters nevertheless.
func (r *reader) unrecognized(file string) error {
	clues := slices.DeleteFunc(slices.Clone(r.clues), func(c clue) bool { return c.file != file })
	switch identifies := r.identifiesPlatform(file); {
	case slices.ContainsFunc(clues, func(c clue) bool { return c.critical }), identifies && r.platform.defaults != nil:
		return nil
	case identifies:
		return fmt.Errorf("%s: the file is for %s and shows no replication settings, and mc does not know that platform's defaults; "+
			"give the describe output of kafka-topics", r.platformPlace, r.platform.name)
	}
	found := ""
	if len(clues) > 0 {
		found = " (mc cannot use " + listClues(clues) + ")"
	}
	return fmt.Errorf("%s: found no Kafka broker, topic or producer settings%s; give a properties, environment, Compose, Kubernetes, Helm values or Terraform file, "+
		"or the describe output of kafka-topics, kafka-configs or kafka-features", file, found)
}

var (
	yamlLine       = lazyregexp.New(`(?m)\A\s*(\{\s*"|\[\s*\{)|^(apiVersion|kind):|^ *["']?[\w.-]+["']?:[ \t]*([|>&][\w+-]*)?[ \t]*(#.*)?\n(\s*#.*\n)*\n*[ -]`)
	terraformBlock = lazyregexp.New(`^((resource|module|variable|provider|data) +"[^=]*|(locals|terraform) *)\{`)
	terraformValue = lazyregexp.New(`^[a-z][a-z0-9]*(_[a-z0-9]+)+\s*=`)
	topicCommand   = lazyregexp.New(`^[^#]*kafka-topics\S*\s+(--|\\)`)
	colorCode      = lazyregexp.New(`\x1b\[[0-9;]*[mK]`)
)

// commentLine matches a comment that fills a line of a properties file or a script.
var commentLine = lazyregexp.New(`(?m)^[ \t]*[#!].*`)

// detect determines the format of a file from its content and extension.
func detect(name, text string) format {
	extension := strings.ToLower(filepath.Ext(name))
	if slices.Contains([]string{".yaml", ".yml", ".json"}, extension) {
		return yamlFormat
	}
	if slices.Contains([]string{".tf", ".tfvars", ".hcl", ".tofu"}, extension) {
		return terraformFormat
	}
	text = text[:min(len(text), 256<<10)]
	if topicSummary.MatchString(strings.Join(strings.Fields(commentLine.ReplaceAllString(text, "")), "")) {
		return toolFormat
	}
	variables, dotted, snake, broker := 0, 0, 0, false
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		key := line[:strings.IndexAny(line+"=", "=: \t")]
		switch {
		case toolLine.MatchString(line):
			return toolFormat
		case terraformBlock.MatchString(line):
			return terraformFormat
		case envLine.MatchString(line), topicCommand.MatchString(line):
			variables++
		case terraformValue.MatchString(line):
			snake++
		case dottedName.MatchString(key):
			dotted++
			broker = broker || brokerOnly(key)
		}
	}
	switch {
	case extension != ".properties" && yamlLine.MatchString(text):
		return yamlFormat
	case extension != ".properties" && snake > max(variables, dotted):
		return terraformFormat
	case variables > dotted || extension == ".env" && dotted == 0:
		return envFormat
	case broker:
		return brokerFormat
	}
	return fragmentFormat
}

func place(file string, line int) string { return fmt.Sprintf("%s:%d", file, line) }
