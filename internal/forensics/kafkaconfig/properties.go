package kafkaconfig

import (
	"errors"
	"fmt"
	"iter"
	"strings"

	"github.com/magiconair/properties"

	"mc/internal/base/bounded"
)

// maxSettings is the number of settings that a properties file may have.
const maxSettings = 10_000

// Property is a setting with the file and line that define it.
type Property struct{ Name, Value, Place string }

// Properties parses a Java properties file and returns its settings in file
// order, each with its line number. If a name occurs twice, the last value applies.
func Properties(file, text string) (all []Property, err error) {
	if len(text) > bounded.MiB {
		return nil, fmt.Errorf("%s: %w", file, bounded.TooLarge(bounded.MiB))
	}
	if strings.Contains(text, "\x00") {
		return nil, fmt.Errorf("%s: the file is binary or UTF-16; save it as UTF-8 text", file)
	}
	count := 0
	index := map[string]int{}
	for number, line := range logicalLines(text) {
		place := fmt.Sprintf("%s:%d", file, number)
		if count++; count > maxSettings {
			return nil, fmt.Errorf("%s: the file has more than %d settings; check that it is a properties file", place, maxSettings)
		}
		name, value, err := parseProperty(line)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", place, err)
		}
		if i, repeated := index[name]; repeated {
			all[i] = Property{name, value, place}
			continue
		}
		index[name] = len(all)
		all = append(all, Property{name, value, place})
	}
	return all, nil
}

// logicalLines yields each setting, with its continuation lines joined, and the
// number of its first line. The library is given one setting at a time because
// it does not report positions.
func logicalLines(text string) iter.Seq2[int, string] {
	const blank = " \t\f"
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimPrefix(text, "\ufeff"))
	return func(yield func(int, string) bool) {
		var joined strings.Builder
		number, first := 0, 0
		for line := range strings.SplitSeq(text+"\n", "\n") {
			number++
			line = strings.TrimLeft(line, blank)
			if joined.Len() == 0 {
				if line == "" || line[0] == '#' || line[0] == '!' {
					continue
				}
				first = number
			}
			if continued(line) {
				joined.WriteString(line[:len(line)-1])
				continue
			}
			if !yield(first, joined.String()+line) {
				return
			}
			joined.Reset()
		}
	}
}

// continued reports whether a line ends in an odd number of backslashes.
func continued(line string) bool {
	return (len(line)-len(strings.TrimRight(line, `\`)))%2 == 1
}

var errNoName = errors.New("there is no name before the value; write name=value")

// parseProperty parses one non-empty logical line.
func parseProperty(line string) (name, value string, err error) {
	if line[0] == '=' || line[0] == ':' {
		return "", "", errNoName
	}
	// Kafka passes ${...} to its config providers, so the parser must not expand it.
	loader := properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}
	parsed, err := loader.LoadBytes([]byte(line))
	switch {
	case err != nil && strings.Contains(line, `\u`):
		return "", "", errors.New(`\u takes four hexadecimal digits, as in \u0041`)
	case err != nil:
		return "", "", err
	case parsed.Len() == 0:
		return "", "", errNoName
	}
	name = parsed.Keys()[0]
	value, _ = parsed.Get(name)
	return name, value, nil
}
