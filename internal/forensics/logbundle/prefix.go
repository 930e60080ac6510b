package logbundle

import "bytes"

// maxPrefix is the length in bytes of the longest prefix that is recognized.
const maxPrefix = 400

// cutContainer reads the prefix of Docker Compose, "name | ", or of kubectl,
// "[pod/name/container] ".
func cutContainer(b []byte) (name, rest []byte, ok bool) {
	if hasPrefix(b, "[pod/") {
		name, rest, ok = bracketed(b)
		return name, skipSeparator(rest), ok
	}
	n := span(b, hostName)
	rest = trimLeft(b[n:])
	if n == 0 || byteAt(rest, 0) != '|' {
		return nil, b, false
	}
	return b[:n], skipSeparator(rest[1:]), true
}

// cutCollectorTime reads the timestamp of a prefix, after an optional syslog priority.
func cutCollectorTime(b []byte) (t timestamp, rest []byte, ok bool) {
	if byteAt(b, 0) == '<' {
		if n := 1 + span(b[1:], digit); byteAt(b, n) == '>' {
			b = bytes.TrimPrefix(b[n+1:], []byte("1 "))
		}
	}
	if t, rest, ok = cutTimestamp(b); !ok && byteAt(b, 10) == '.' {
		t, rest, ok = cutUnixTime(b)
	}
	return t, skipSeparator(rest), ok && endsField(rest)
}

// cutCRI reads the "stdout F " that follows the timestamp in the log of a
// Kubernetes container runtime. The tag P marks a part of a long line.
func cutCRI(b []byte) (stream []byte, partial bool, rest []byte, ok bool) {
	tag := byteAt(b, 7)
	if tag != 'F' && tag != 'P' || !hasPrefix(b, "stdout ") && !hasPrefix(b, "stderr ") || !endsField(b[8:]) {
		return nil, false, b, false
	}
	return b[:6], tag == 'P', skipSeparator(b[8:]), true
}

// cutProcess reads the "host program[pid]: " that follows the timestamp in
// journald and syslog output. The name includes the process ID, because one
// host can run several nodes.
func cutProcess(b []byte) (name, rest []byte, ok bool) {
	n := span(b, hostName)
	hasHost := n > 0 && byteAt(b, n) == ' ' && is(b, n+1, hostName)
	if hasHost {
		n += 1 + span(b[n+1:], hostName)
	}
	pid, rest, hasPID := bracketed(b[n:])
	if n == 0 || !hasHost && !hasPID || span(pid, digit) < len(pid) || byteAt(rest, 0) != ':' || !endsField(rest[1:]) {
		return nil, b, false
	}
	return b[:len(b)-len(rest)], unescapeTab(skipSeparator(rest[1:])), true
}

// cutRFC5424 reads the "host program pid messageID data " that follows the timestamp.
func cutRFC5424(b []byte) (name, rest []byte, ok bool) {
	n := 0
	for field := range 4 {
		n += span(b[n:], hostName)
		if byteAt(b, n) != ' ' {
			return nil, b, false
		}
		if field == 2 {
			name = b[:n]
		}
		n++
	}
	rest, ok = bytes.CutPrefix(b[n:], []byte("-"))
	for more := !ok; more; ok = ok || more {
		_, rest, more = bracketed(rest)
	}
	return name, unescapeTab(skipSeparator(rest)), ok
}

// unescapeTab restores the indentation that rsyslog writes as "#011".
func unescapeTab(b []byte) []byte {
	if hasPrefix(b, "#011") {
		b[3] = '\t'
		return b[3:]
	}
	return b
}

// findEntry returns the position of a dated entry after an unknown prefix, such
// as that of stern or grep, or zero. It ignores indented lines and the records
// of a segment dump, which can quote other programs' logs.
func findEntry(b []byte) int {
	if is(b, 0, space) || hasPrefix(b, "| offset") {
		return 0
	}
	head := b[:min(len(b), maxPrefix)]
	for i := 0; ; i++ {
		n := bytes.IndexByte(head[i:], '-')
		if n < 0 {
			return 0
		}
		i += n
		start := i - len("2006")
		if byteAt(b, start-1) == '[' {
			start--
		}
		if start <= 0 || byteAt(b, i+3) != '-' || !startsWithTimestamp(b[start:]) {
			continue
		}
		var e entry
		if e.parseHeader(b[start:]) {
			return start
		}
		if level := bytes.LastIndexByte(b[:start], '['); level > 0 && e.parseHeader(b[level:]) && e.time.clock >= Local {
			return level
		}
	}
}

// appendNames appends the words of an unknown prefix that can identify a node.
// It omits times, levels and line numbers, which differ between a node's lines.
func appendNames(names, prefix []byte) []byte {
	for len(prefix) > 0 {
		if _, rest, ok := cutTimestamp(prefix); ok {
			prefix = rest
			continue
		}
		n := span(prefix, hostName)
		word := prefix[:n]
		prefix = prefix[max(n, 1):]
		address := bytes.Count(word, []byte(".")) == 3
		if address || len(bytes.Trim(word, "0123456789.-/@")) > 0 && levelNamed(word) == NoLevel {
			if len(names) > 0 {
				names = append(names, ' ')
			}
			names = append(names, word...)
		}
	}
	return names
}

// unquoteCSV returns the rest of a quoted CSV field, which it unescapes in place.
func unquoteCSV(b []byte) []byte {
	out := b[:0]
	for i := 0; i < len(b); i++ {
		if b[i] == '"' {
			if i++; byteAt(b, i) != '"' {
				break
			}
		}
		out = append(out, b[i])
	}
	return out
}
