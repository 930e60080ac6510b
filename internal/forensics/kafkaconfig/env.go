package kafkaconfig

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/lazyregexp"
)

// envFile is a list of environment variables.
type envFile struct {
	name      string
	variables []Property
	values    map[string]Property // the last definition of each variable
	unread    []Property          // lines that assign no variable
	used      bool                // a Compose file refers to the file or to one of its variables
}

var (
	envLine        = lazyregexp.New(`^(?:(?:export|ENV|declare -x|-|.*(?:-e|--env))\s+|Environment=)?["']?[A-Z][A-Z0-9_]*\s*(=|: )`)
	bareAssignment = lazyregexp.New(`^(export\s+)?\w+\s*=`)
	envAssignment  = lazyregexp.New(`(?:^|[\s"'=])([A-Z][A-Z0-9_]*)(?:\s+=\s*|=|:\s+)("[^"]*"|'[^']*'|[^\s"';]*)`)
	variable       = lazyregexp.New(`\$\$|\$(\w+)|\$\{(\w+)(?:(:?[-?])([^{}]*))?\}`)
	envSeparators  = strings.NewReplacer("___", "-", "__", "_", "_", ".")
	plainPrefix    = lazyregexp.New(`(^|/)(apache|confluentinc|wurstmeister)/`)

	// bitnamiAliases are the relevant settings that Bitnami's image also accepts with the prefix KAFKA_.
	bitnamiAliases = []string{defaultFactor, Flush, messageFormat, offsetsFactor, transactionFactor, transactionMinISR}
)

// envSetting returns the setting that a variable such as KAFKA_LOG_DIRS defines.
func envSetting(variable string) (string, bool) {
	name, ok := strings.CutPrefix(variable, "KAFKA_")
	return envSeparators.Replace(strings.ToLower(strings.TrimPrefix(name, "CFG_"))), ok
}

func unquote(text string) string { return strings.Trim(strings.TrimSpace(text), `"'`) }

// parseEnvLine returns the variables that a line assigns and the rest of the line.
func parseEnvLine(line, at string) (variables []Property, rest string) {
	line, _, _ = strings.Cut(strings.ReplaceAll(line, "\t", " "), " #")
	rest = envAssignment.ReplaceAllString(line, " ")
	for _, m := range envAssignment.FindAllStringSubmatch(line, -1) {
		variables = append(variables, Property{m[1], unquote(m[2]), at})
		if strings.Contains(m[2], "=") {
			rest += " " + m[2]
		}
	}
	return variables, rest
}

// envContinuation distinguishes a list of variables, which has no continuation lines, from a script.
func envContinuation(name, text string) continuation {
	for _, line := range logicalLines(text, always(noContinuation)) {
		isCommand := !bareAssignment.MatchString(line) && filepath.Ext(name) != ".env"
		if isCommand || strings.HasPrefix(line, "export ") {
			return shellContinuation
		}
	}
	return noContinuation
}

func (r *reader) readEnvFile(name, text string) error {
	if len(text) > bounded.MiB {
		return fmt.Errorf("%s: %w", name, bounded.TooLarge(bounded.MiB))
	}
	f := &envFile{name: name, values: map[string]Property{}}
	for number, line := range logicalLines(text, always(envContinuation(name, text))) {
		if proseCommand.MatchString(line) {
			r.use(unrelated, "", place(name, number))
			continue
		}
		variables, rest := parseEnvLine(line, place(name, number))
		f.variables = append(f.variables, variables...)
		f.unread = append(f.unread, Property{Value: rest, Place: place(name, number)})
	}
	if len(f.variables) > maxSettings {
		return fmt.Errorf("%s: the file has more than %d variables; check that it is the right file", name, maxSettings)
	}
	for _, v := range f.variables {
		if !strings.Contains(v.Value, "${"+v.Name) {
			f.values[v.Name] = v
		}
	}
	r.envFiles = append(r.envFiles, f)
	return nil
}

// addEnvFiles treats the environment files that no container uses as the environments of
// brokers. It returns the names of those in which it recognized nothing.
func (r *reader) addEnvFiles() (empty []string) {
	var unused []*envFile
	for _, f := range r.envFiles {
		if !f.used && (len(r.containers) == 0 || filepath.Base(f.name) != ".env") {
			unused = append(unused, f)
			continue
		}
		for _, v := range f.variables {
			r.use(unrelated, "", v.Place)
		}
	}
	for _, f := range unused {
		before, image := r.recognized, ""
		var runs []*scope
		var overrides []Property
		for _, line := range f.unread {
			r.createTopics(line.Value, line.Place)
			for _, m := range overrideFlag.FindAllStringSubmatch(line.Value, -1) {
				overrides = append(overrides, Property{m[1], m[2], line.Place})
			}
			broker := ""
			if !runsImage.MatchString(line.Value) {
				continue
			}
			for word := range strings.FieldsSeq(line.Value) {
				if brokerImage.MatchString(word) && strings.Contains(word, "/") && !strings.Contains(word, ":/") {
					broker = word
				}
				if m := brokerImage.FindStringSubmatch(word); m != nil && m[2] != "" && parsed(m[2]).Name != "" {
					image = word
					r.addImage(word, line.Place)
				}
			}
			// A later command without settings runs one of the image's tools.
			if broker != "" && len(runs) < maxDirs {
				if run := r.readRun(f, line, broker); len(runs) == 0 || run.container.configured {
					runs = append(slices.DeleteFunc(runs, func(s *scope) bool { return !s.container.configured }), run)
				}
			} else if mounts := commandMounts(line); len(mounts) > 0 {
				r.fileUsers = append(r.fileUsers, &container{mounts: mounts})
			}
		}
		for _, v := range f.variables {
			if v.Name == "KAFKA_VERSION" {
				r.addRelease(v.Value, v.Place)
			}
		}
		if settings := r.fromEnvironment(f.variables, image); len(settings) > 0 || image != "" {
			s := r.addBroker(f.name, settings)
			for _, p := range overrides {
				s.noteDirs(p)
			}
			if last := len(runs) - 1; last >= 0 {
				s.container, r.runs = runs[last].container, append(r.runs, runs[:last]...)
				s.container.configured = len(settings) > 0
			}
		}
		if r.recognized == before {
			empty = append(empty, f.name)
		}
	}
	return empty
}

// fromEnvironment returns the settings that an image derives from variables.
func (r *reader) fromEnvironment(variables []Property, image string) (settings []Property) {
	for _, v := range variables { // A later definition replaces an earlier one, even in another file.
		if name, ok := envSetting(v.Name); ok && relevant(name) && name != Factor && name != topicFlush && name != Acks {
			r.use(name, v.Value, v.Place)
		}
	}
	for _, v := range lastWins(variables) {
		name, ok := envSetting(v.Name)
		bitnamiForm := strings.HasPrefix(v.Name, "KAFKA_CFG_")
		switch {
		case v.Name == "ZOOKEEPER_CONNECT": // Debezium's image
			settings = append(settings, Property{zookeeperConnect, v.Value, v.Place})
		case !ok, name == Factor, name == topicFlush, name == Acks: // These are not settings of a broker.
		case name == "create.topics": // name:partitions:replicas in wurstmeister/kafka
			for topic := range strings.SplitSeq(unquote(r.expand(v.Value)), ",") {
				if parts := strings.Split(strings.TrimSpace(topic), ":"); len(parts) >= 3 {
					r.topicNamed(parts[0]).definition = v.Place
					r.add(r.topicNamed(parts[0]), Property{Factor, parts[2], v.Place})
				}
			}
		case !relevant(name) && relevant(spellings[squash(name)]):
			r.ignoreVariable(v, "It does not spell the name of a broker setting.")
		case name == logDirs && bitnamiForm && plainPrefix.MatchString(image):
			r.ignoreVariable(v, "Use the prefix KAFKA_ without CFG_.")
		case !relevant(name), name == zookeeperConnect, name == processRoles:
			settings = append(settings, Property{name, v.Value, v.Place})
		case bitnamiForm && plainPrefix.MatchString(image):
			r.ignoreVariable(v, "Use the prefix KAFKA_ without CFG_.")
		case !bitnamiForm && strings.Contains(image, "bitnami") && !slices.Contains(bitnamiAliases, name):
			r.ignoreVariable(v, "Bitnami's image needs the prefix KAFKA_CFG_.")
		default:
			settings = append(settings, Property{name, r.expand(v.Value), v.Place})
		}
	}
	return settings
}

// ignoreVariable warns of a variable that has no effect on the broker.
func (r *reader) ignoreVariable(v Property, why string) {
	r.use(understood, "", v.Place)
	r.warn("The broker ignores %s, and so does mc. %s", v.Name, why)
}

// expand substitutes variables from the environment files, as Compose does.
// It leaves a reference unchanged if the variable has no value and no default.
func (r *reader) expand(text string) string {
	size := 0
	return variable.ReplaceAllStringFunc(text, func(reference string) string {
		m := variable.FindStringSubmatch(reference)
		name, operator, fallback := m[1]+m[2], m[3], m[4]
		if value, ok := r.lookup(name); ok && (value != "" || operator != ":-") {
			if size += len(value); size > bounded.MiB {
				return reference
			}
			return value
		}
		if !strings.HasSuffix(operator, "-") {
			return reference
		}
		r.warn("mc uses the default of the variable %s. If a .env file sets the variable, give that file too.", name)
		return fallback
	})
}

// lookup returns the last value that an environment file assigns to a variable.
func (r *reader) lookup(name string) (string, bool) {
	for _, f := range slices.Backward(r.envFiles) {
		if v, ok := f.values[name]; ok {
			f.used = true
			r.use(understood, "", v.Place)
			return v.Value, true
		}
	}
	return "", false
}
