package logbundle

import "bytes"

// entry holds the fields of a log entry.
type entry struct {
	time                    timestamp
	level                   Level
	thread, logger, message []byte
}

// parseHeader reads a timestamp and a level in either order, with an optional
// thread between them. The timestamp may be missing. The rest becomes the message.
func (e *entry) parseHeader(b []byte) bool {
	*e = entry{}
	b = trimLeft(b)
	var timed bool
	if e.time, b, timed = cutTimestamp(b); timed {
		b = skipDelimiter(b)
	}
	level, rest := cutLevel(b)
	if level == NoLevel {
		thread, after, ok := bracketed(b)
		if !ok || startsWithTimestamp(b) || !timed && !is(thread, 0, digit) {
			return false
		}
		if timed { // Otherwise, the brackets hold a date in an unknown format.
			e.thread = thread
		}
		if level, rest = cutLevel(skipDelimiter(after)); level == NoLevel {
			return false
		}
	}
	e.level, e.message = level, skipDelimiter(rest)
	if timed {
		// Before a second timestamp, the first one is a collector's prefix.
		return !is(e.message, 1, digit) || !startsWithTimestamp(e.message)
	}
	if t, rest, ok := cutTimestamp(e.message); ok {
		e.time, e.message = t, skipDelimiter(rest)
		return true
	}
	thread, rest, _ := bracketed(e.message)
	if t, rest, ok := cutTimestamp(trimLeft(rest)); ok {
		e.time, e.thread, e.message = t, thread, skipDelimiter(rest)
		return true
	}
	return !is(b, 1, lower)
}

// cutJoinedEntry splits "... (logger) [timestamp] LEVEL ..." after the logger.
func cutJoinedEntry(b []byte) (first, rest []byte, ok bool) {
	const shortestEntry = 40
	i := -1
	if len(b) > 2*shortestEntry {
		i = bytes.Index(b[:len(b)-shortestEntry], []byte(") [20"))
	}
	if i < 0 {
		return nil, b, false
	}
	var next entry
	first, rest = b[:i+1], b[i+2:]
	_, logger := cutTrailingLogger(first)
	return first, rest, logger != nil && next.parseHeader(rest) && next.time.clock >= Local
}

func startsWithTimestamp(b []byte) bool {
	_, _, ok := cutTimestamp(b)
	return ok
}

// skipDelimiter skips white space and one "-", ":" or "|" between two fields.
func skipDelimiter(b []byte) []byte {
	b = trimLeft(b)
	if c := byteAt(b, 0); c == '|' || (c == '-' || c == ':') && is(b, 1, space) {
		return trimLeft(b[1:])
	}
	return b
}

// cutLevel reads a level such as "INFO", "info" or "[WARN ]". It rejects the
// word "Error", with which messages start.
func cutLevel(b []byte) (Level, []byte) {
	if inside, rest, ok := bracketed(b); ok {
		return levelNamed(trimLeft(trimRight(inside))), rest
	}
	n := span(b, letter)
	if !endsField(b[n:]) && b[n] != ':' && b[n] != '|' || string(b[:n]) == "Error" {
		return NoLevel, b
	}
	return levelNamed(b[:n]), b[n:]
}

func levelNamed(name []byte) Level {
	var folded [len("WARNING")]byte
	if len(name) > len(folded) {
		return NoLevel
	}
	for i, c := range name {
		folded[i] = c &^ ('a' - 'A')
	}
	switch string(folded[:len(name)]) {
	case "TRACE":
		return Trace
	case "DEBUG":
		return Debug
	case "INFO":
		return Info
	case "WARN", "WARNING":
		return Warn
	case "ERROR", "SEVERE":
		return Error
	case "FATAL":
		return Fatal
	}
	return NoLevel
}

// layout is the position of the logger in an entry, shown as a log4j pattern.
type layout uint8

const (
	unknownLayout   layout = iota
	loggerLast             // %m (%c), optionally followed by [%t]
	loggerDelimited        // [%t] %c:%L - %m, and similar
	loggerFirst            // %c{1} %m [%t]
)

// splitMessage moves the logger and thread out of the message and returns the
// layout. The source's previous layout decides ambiguous cases, such as the
// first line of a message that has several lines.
func (e *entry) splitMessage(previous layout) layout {
	body, thread := cutTrailingThread(e.message)
	message, logger := cutTrailingLogger(body)
	qualified := is(logger, 0, lower) && bytes.IndexByte(logger, '.') > 0
	if (!qualified || previous == loggerDelimited) && previous != loggerLast && previous != loggerFirst && e.cutDelimitedLogger() {
		return loggerDelimited
	}
	if qualified || previous != loggerFirst && (is(logger, 0, upper) && is(logger, 1, lower) || string(logger) == "logger") {
		e.message, e.logger = message, logger
		if thread != nil {
			e.thread = thread
		}
		return loggerLast
	}
	n := span(body, javaName)
	if previous != loggerLast && is(body, 0, letter) && is(body, n, space) &&
		(previous == loggerFirst || thread != nil && (isClassName(body[:n]) || byteAt(body, n+1) == '[' || e.time.clock == TimeOfDay)) {
		e.logger, e.message, e.thread = body[:n], trimLeft(body[n:]), thread
		return loggerFirst
	}
	if previous != unknownLayout && e.cutDelimitedLogger() {
		return loggerDelimited // An upgrade changed the layout.
	}
	return previous
}

// isClassName reports whether a word has a package or a second capital letter.
func isClassName(word []byte) bool {
	for i := 1; i < len(word); i++ {
		if is(word, i-1, lower) && is(word, i, upper) || word[i-1] == '.' && is(word, i, letter) {
			return true
		}
	}
	return false
}

// cutTrailingThread splits "rest [thread]". A list such as "[1, 2]" is no thread.
func cutTrailingThread(b []byte) (rest, thread []byte) {
	if byteAt(b, len(b)-1) != ']' {
		return b, nil
	}
	i := bytes.LastIndex(b, []byte(" ["))
	if i < 0 || byteAt(b, i-1) != ')' && (is(b, i+2, digit) || b[i+2] == ']') {
		return b, nil
	}
	return trimRight(b[:i]), b[i+2 : len(b)-1]
}

// cutTrailingLogger splits "rest (logger)" or "rest (logger:line)".
func cutTrailingLogger(b []byte) (rest, logger []byte) {
	end := len(b) - 1
	if byteAt(b, end) != ')' {
		return b, nil
	}
	i := end - 1
	for is(b, i, digit) {
		i--
	}
	if byteAt(b, i) == ':' {
		end, i = i, i-1
	}
	for i >= 0 && classes[b[i]]&javaName != 0 {
		i--
	}
	if byteAt(b, i) != '(' || i > 0 && !is(b, i-1, space) {
		return b, nil
	}
	return trimRight(b[:i]), b[i+1 : end]
}

// cutDelimitedLogger reads "[thread] logger:line method - " or "logger [thread]: ".
// The thread, line and method are optional. Strimzi and Confluent for Kubernetes
// use these layouts.
func (e *entry) cutDelimitedLogger() bool {
	thread, b, _ := bracketed(e.message)
	b = skipDelimiter(b)
	n := span(b, javaName)
	if !is(b, 0, letter) {
		return false
	}
	logger, b := b[:n], b[n:]
	qualified := is(logger, 0, lower) && bytes.IndexByte(logger[:n-1], '.') > 0 && !bytes.HasSuffix(logger, []byte("Exception"))
	numbered := byteAt(b, 0) == ':' && (is(b, 1, digit) || byteAt(b, 1) == '?')
	if numbered {
		b = b[2+span(b[2:], digit):]
	}
	if !qualified && !numbered && bytes.IndexByte(thread, '=') >= 0 {
		return false // The brackets hold the message's context.
	}
	b = trimLeft(b)
	if inside, rest, ok := bracketed(b); ok && thread == nil && bytes.IndexByte(inside, '=') < 0 && (hasPrefix(rest, " - ") || hasPrefix(rest, ": ")) {
		thread, b = inside, trimLeft(rest)
	} else if i := bytes.IndexByte(b, ' '); qualified && i > 0 && hasPrefix(b[i:], " - ") {
		b = b[i+1:]
	}
	if !hasPrefix(b, "- ") && !hasPrefix(b, "| ") && !(qualified && (hasPrefix(b, ": ") || thread != nil || e.thread != nil)) {
		return false
	}
	b = skipDelimiter(b)
	if hasPrefix(b, "app=") { // Confluent for Kubernetes adds labels.
		if _, rest, ok := bytes.Cut(b, []byte(" - ")); ok {
			b = rest
		}
	}
	e.logger, e.message = logger, b
	if thread != nil {
		e.thread = thread
	}
	return true
}
