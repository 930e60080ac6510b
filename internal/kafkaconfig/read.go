// Package kafkaconfig reads the replication settings of a Kafka cluster from
// configuration files and from the output of Kafka's tools.
//
// Each format has a reader that records settings in the scope of a node or topic.
// resolve.go then applies Kafka's precedence and defaults. A relevant setting that
// is present but unreadable is an error; it never falls back to a default.
package kafkaconfig

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf16"

	"mc/internal/lazyregexp"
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
}

// Group is a configuration and the topics that have it.
type Group struct {
	Topics   []string         // empty for the broker defaults
	Settings map[string]Value // excludes the settings that arguments override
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
	envFiles      []*envFile
	overridden    map[string]string // arguments by canonical name
	rest          []Property
	listed        map[string]bool // the names in rest
	warnings      []string
	release       Release

	recognized int    // counts the settings and resources that identify Kafka
	sawBroker  bool   // the input includes a broker's static configuration
	supplied   bool   // the input includes a configuration that a container could mount
	chart      bool   // a chart or an operator may add settings
	msk        bool   // the cluster runs on Amazon MSK
	ensemble   string // the place of a ZooKeeper ensemble that is deployed beside Kafka
	unpinned   string // the place of a version such as "latest"
}

// Read returns the distinct topic configurations that a request describes.
func Read(request Request) (*Cluster, error) {
	r := &reader{Request: request, shared: newScope(""), containers: map[string]*container{},
		overridden: map[string]string{}, listed: map[string]bool{}}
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
		switch p.Value = strings.TrimSpace(p.Value); {
		case slices.Contains(clusterSettings, name):
			r.addAt(r.shared, Property{name, p.Value, CommandLine}, argument)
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
	toolFormat
	brokerFormat
	fragmentFormat
)

type input struct {
	name, text string
	format     format
}

func (r *reader) readFiles() error {
	var inputs []input
	for _, f := range r.Files {
		text, err := decode(f)
		if err != nil {
			return err
		}
		r.msk = r.msk || strings.Contains(text, "arn:aws:kafka:") || strings.Contains(text, "AWS::MSK::") || strings.Contains(text, `"aws_msk_`)
		inputs = append(inputs, input{f.Name, text, detect(f.Name, text)})
	}
	slices.SortStableFunc(inputs, func(a, b input) int { return int(a.format - b.format) })
	readers := [...]func(name, text string) error{
		envFormat: r.readEnvFile, yamlFormat: r.readYAML, toolFormat: r.readToolOutput,
		brokerFormat: r.readProperties, fragmentFormat: r.readProperties,
	}
	for _, in := range inputs {
		before := r.recognized
		if err := readers[in.format](in.name, in.text); err != nil {
			return err
		}
		if r.recognized == before && in.format != envFormat {
			return unrecognized(in.name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.containers)) {
		r.addContainer(r.containers[name])
	}
	return r.addEnvFiles()
}

func unrecognized(file string) error {
	return fmt.Errorf("%s: found no Kafka broker, topic or producer settings; give a properties, environment, Compose, Kubernetes or Helm values file, "+
		"or the describe output of kafka-topics, kafka-configs or kafka-features", file)
}

var (
	yamlLine = lazyregexp.New(`(?m)\A\s*(\{\s*"|\[\s*\{)|^(apiVersion|kind):|^ *["']?[\w.-]+["']?:[ \t]*([|>&][\w+-]*)?[ \t]*(#.*)?\n(\s*#.*\n)*\n*[ -]`)
	// Text that was copied from a web page or a terminal has these characters.
	colorCode = lazyregexp.New(`\x1b\[[0-9;]*[mK]`)
	cleaner   = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\ufeff", "", "\u200b", "", "\u00a0", " ")
)

// detect determines the format of a file from its content and extension.
func detect(name, text string) format {
	extension := strings.ToLower(filepath.Ext(name))
	if slices.Contains([]string{".yaml", ".yml", ".json"}, extension) {
		return yamlFormat
	}
	text = text[:min(len(text), 256<<10)]
	variables, dotted, broker := 0, 0, false
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		key := line[:strings.IndexAny(line+"=", "=: \t")]
		switch {
		case toolLine.MatchString(line):
			return toolFormat
		case envLine.MatchString(line):
			variables++
		case dottedName.MatchString(key):
			dotted++
			broker = broker || brokerOnly(key)
		}
	}
	switch {
	case extension != ".properties" && yamlLine.MatchString(text):
		return yamlFormat
	case variables > dotted || extension == ".env" && dotted == 0:
		return envFormat
	case broker:
		return brokerFormat
	}
	return fragmentFormat
}

// decode converts UTF-8 or UTF-16 to text with Unix line endings.
func decode(f File) (string, error) {
	text := string(f.Data)
	for mark, order := range map[string]binary.ByteOrder{"\xff\xfe": binary.LittleEndian, "\xfe\xff": binary.BigEndian} {
		if bytes.HasPrefix(f.Data, []byte(mark)) {
			units := make([]uint16, len(f.Data)/2)
			for i := range units {
				units[i] = order.Uint16(f.Data[2*i:])
			}
			text = string(utf16.Decode(units))
		}
	}
	if strings.Contains(text, "\x00") {
		return "", fmt.Errorf("%s: the file is binary; unpack it or save it as UTF-8 text", f.Name)
	}
	return cleaner.Replace(colorCode.ReplaceAllString(text, "")), nil
}

func place(file string, line int) string { return fmt.Sprintf("%s:%d", file, line) }

// warn adds a warning unless it is a repetition.
func (r *reader) warn(format string, args ...any) {
	const maxWarnings = 20
	text := fmt.Sprintf(format, args...)
	if len(r.warnings) >= maxWarnings {
		text = "Further warnings are omitted."
	}
	if !slices.Contains(r.warnings, text) {
		r.warnings = append(r.warnings, text)
	}
}
