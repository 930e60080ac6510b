package logbundle

// class is a set of ASCII characters.
type class uint8

const (
	digit class = 1 << iota
	lower
	upper
	space
	javaPunctuation
	hostPunctuation

	letter   = lower | upper
	javaName = letter | digit | javaPunctuation
	hostName = letter | digit | hostPunctuation
)

var classes = func() (table [256]class) {
	for c, members := range map[class]string{
		digit:           "0123456789",
		lower:           "abcdefghijklmnopqrstuvwxyz",
		upper:           "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
		space:           " \t\r\n",
		javaPunctuation: "._$",
		hostPunctuation: "._-@/",
	} {
		for _, m := range members {
			table[m] |= c
		}
	}
	return table
}()

// byteAt returns b[i], or zero if i is out of range.
func byteAt(b []byte, i int) byte {
	if uint(i) < uint(len(b)) {
		return b[i]
	}
	return 0
}

func is(b []byte, i int, c class) bool { return classes[byteAt(b, i)]&c != 0 }

// span returns the number of leading bytes that belong to a class.
func span(b []byte, c class) int {
	for i, x := range b {
		if classes[x]&c == 0 {
			return i
		}
	}
	return len(b)
}

func hasPrefix(b []byte, s string) bool { return len(b) >= len(s) && string(b[:len(s)]) == s }

func trimLeft(b []byte) []byte { return b[span(b, space):] }

func trimRight(b []byte) []byte {
	for is(b, len(b)-1, space) {
		b = b[:len(b)-1]
	}
	return b
}

// endsField reports whether b is empty or starts with white space.
func endsField(b []byte) bool { return len(b) == 0 || is(b, 0, space) }

// skipSeparator removes one space, which preserves the indentation after a prefix.
func skipSeparator(b []byte) []byte {
	if is(b, 0, space) {
		return b[1:]
	}
	return b
}

// digits returns the number in b[i:i+n], or -1 if one of the bytes is no digit.
func digits(b []byte, i, n int) int64 {
	if i+n > len(b) {
		return -1
	}
	var v int64
	for _, c := range b[i : i+n] {
		if c-'0' > 9 {
			return -1
		}
		v = v*10 + int64(c-'0')
	}
	return v
}

// bracketed splits "[inside]rest", where inside is a short field.
func bracketed(b []byte) (inside, rest []byte, ok bool) {
	if byteAt(b, 0) != '[' {
		return nil, b, false
	}
	depth := 0
	for i, c := range b[:min(len(b), maxPrefix)] {
		if c == '[' {
			depth++
		} else if c == ']' {
			if depth--; depth == 0 {
				return b[1:i], b[i+1:], true
			}
		}
	}
	return nil, b, false
}
