package logbundle

import (
	"bytes"
	"encoding/hex"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// field is the meaning of a key in a JSON log line.
type field uint8

const (
	messageField field = iota
	timeField
	nanosField
	levelField
	loggerField
	threadField
	streamField
	hostField // This field and the following ones identify the source.
	podField
	containerField
	processField
	fieldCount
)

// jsonKeys covers the log4j, Logstash, ECS and GELF layouts, and the output of
// Docker, journald, Fluent Bit, Loki and cloud log services.
var jsonKeys = func() map[string]field {
	keys := map[string]field{}
	for f, names := range [fieldCount]string{
		messageField:   "message msg log line body textpayload short_message formattedmessage @message",
		timeField:      "timestamp @timestamp time ts date datetime timemillis epochsecond instant __realtime_timestamp",
		nanosField:     "nanoofsecond",
		levelField:     "level log.level loglevel log_level severity severitytext lvl",
		loggerField:    "logger logger_name loggername log.logger _logger",
		threadField:    "thread thread_name threadname process.thread.name _thread",
		streamField:    "stream",
		hostField:      "host hostname host.name source_host _hostname",
		podField:       "pod pod_name podname logstream logstreamname",
		containerField: "container container_name",
		processField:   "_pid",
	} {
		for name := range strings.FieldsSeq(names) {
			keys[name] = field(f)
		}
	}
	return keys
}()

const maxJSONDepth = 64

// record holds the known fields of a JSON object, still escaped. It is a
// scanner of its own because encoding/json allocates for every line.
type record struct {
	values [fieldCount][]byte
	depths [fieldCount]int
}

// scan reads one value, whose meaning is f, or fieldCount for none. If a field
// occurs twice, the less deeply nested value wins. Arrays supply no fields.
func (r *record) scan(b []byte, f field, depth int, inArray bool) (rest []byte, ok bool) {
	var value []byte
	switch b = trimLeft(b); byteAt(b, 0) {
	case '{', '[':
		return r.scanMembers(b, f, depth+1, inArray || b[0] == '[')
	case '"':
		value, rest, ok = cutString(b)
	default:
		n := bytes.IndexAny(b, ",}] ")
		if n <= 0 {
			return nil, false
		}
		if rest, ok = b[n:], true; f != messageField && is(b, 0, digit) {
			value = b[:n]
		}
	}
	if f < fieldCount && value != nil && !inArray && (r.values[f] == nil || depth < r.depths[f]) {
		r.values[f], r.depths[f] = value, depth
	}
	return rest, ok
}

func (r *record) scanMembers(b []byte, parent field, depth int, inArray bool) (rest []byte, ok bool) {
	closer := byte(']')
	if b[0] == '{' {
		closer = '}'
	}
	for b = trimLeft(b[1:]); depth <= maxJSONDepth; {
		if byteAt(b, 0) == closer {
			return b[1:], true
		}
		f := fieldCount
		if closer == '}' {
			key, after, ok := cutString(b)
			if after = trimLeft(after); !ok || byteAt(after, 0) != ':' {
				break
			}
			f, b = fieldNamed(key, parent), after[1:]
		}
		if b, ok = r.scan(b, f, depth, inArray); !ok {
			break
		}
		if b = trimLeft(b); byteAt(b, 0) == ',' {
			b = trimLeft(b[1:])
		} else if byteAt(b, 0) != closer {
			break
		}
	}
	return nil, false
}

func fieldNamed(key []byte, parent field) field {
	var folded [24]byte
	n := copy(folded[:], key)
	for i, c := range folded[:n] {
		if classes[c] == upper {
			folded[i] += 'a' - 'A'
		}
	}
	if f, ok := jsonKeys[string(folded[:n])]; ok {
		return f
	}
	if string(key) == "name" && parent != messageField {
		return parent // as in "host": {"name": "b1"}
	}
	return fieldCount
}

// cutString returns the content of a JSON string. The content of an unterminated
// string is the rest of b.
func cutString(b []byte) (content, rest []byte, ok bool) {
	if byteAt(b, 0) != '"' {
		return nil, nil, false
	}
	for i := 1; ; i++ {
		n := bytes.IndexByte(b[i:], '"')
		if n < 0 {
			return b[1:], nil, false
		}
		i += n
		backslashes := 0
		for b[i-1-backslashes] == '\\' {
			backslashes++
		}
		if backslashes%2 == 0 {
			return b[1:i], b[i+1:], true
		}
	}
}

// unescape decodes the content of a JSON string in place.
func unescape(b []byte) []byte {
	out := b[:0]
	for {
		i := bytes.IndexByte(b, '\\')
		if i < 0 || i == len(b)-1 {
			return append(out, b...)
		}
		out, b = append(out, b[:i]...), b[i:]
		if c := codeUnit(b); c >= 0 {
			b = b[6:]
			if pair := utf16.DecodeRune(c, codeUnit(b)); pair != utf8.RuneError {
				c, b = pair, b[6:]
			}
			out = utf8.AppendRune(out, c)
			continue
		}
		c := b[1]
		if i := strings.IndexByte("ntrbf", c); i >= 0 {
			c = "\n\t\r\b\f"[i]
		}
		out, b = append(out, c), b[2:]
	}
}

// codeUnit returns the value of a leading \uXXXX, or -1.
func codeUnit(b []byte) rune {
	if len(b) < 6 || !hasPrefix(b, `\u`) {
		return -1
	}
	var v [2]byte
	if _, err := hex.Decode(v[:], b[2:6]); err != nil {
		return -1
	}
	return rune(v[0])<<8 | rune(v[1])
}

func (r *record) time() timestamp {
	t, _, ok := cutTimestamp(r.values[timeField])
	if !ok {
		t, _, _ = cutUnixTime(r.values[timeField])
	}
	if n := span(r.values[nanosField], digit); t.coarse && 0 < n && n <= 9 {
		t.millis, t.coarse = t.millis+digits(r.values[nanosField], 0, n)/1e6, false
	}
	return t
}

func (r *record) level() Level {
	name := r.values[levelField]
	if len(name) == 1 && name[0]-'0' < 8 { // a syslog severity
		return [...]Level{Fatal, Fatal, Fatal, Error, Warn, Info, Info, Debug}[name[0]-'0']
	}
	return levelNamed(name)
}

// appendSource appends the fields that identify the writer of the record.
func (r *record) appendSource(name []byte) []byte {
	for _, v := range r.values[hostField:] {
		if len(v) > 0 && len(name) > 0 {
			name = append(name, ' ')
		}
		name = append(name, v...)
	}
	return name
}
