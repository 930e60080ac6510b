package logbundle

import (
	"bufio"
	"encoding/binary"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

// utf16Order returns the byte order of UTF-16 text, or nil for other content.
// Text without a byte order mark must start with eight ASCII characters.
func utf16Order(head []byte) binary.ByteOrder {
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		for i := 0; i+2 <= len(head); i += 2 {
			c := order.Uint16(head[i:])
			if i == 0 && c == 0xfeff || i == 16 {
				return order
			}
			if c < '\t' || c > '~' {
				break
			}
		}
	}
	return nil
}

// utf16Reader converts UTF-16, which Windows PowerShell writes, to UTF-8.
type utf16Reader struct {
	in           *bufio.Reader
	order        binary.ByteOrder
	buffer, rest []byte
}

func (u *utf16Reader) Read(p []byte) (int, error) {
	if len(u.rest) == 0 {
		if err := u.fill(); err != nil {
			return 0, err
		}
	}
	n := copy(p, u.rest)
	u.rest = u.rest[n:]
	return n, nil
}

func (u *utf16Reader) fill() error {
	b, err := u.in.Peek(headSize + 2) // The extra unit completes a surrogate pair.
	if len(b) == 1 && err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	if len(b) < 2 {
		return err
	}
	u.buffer = u.buffer[:0]
	i := 0
	for ; i < headSize && i+2 <= len(b); i += 2 {
		c := rune(u.order.Uint16(b[i:]))
		if utf16.IsSurrogate(c) && i+4 <= len(b) {
			if c = utf16.DecodeRune(c, rune(u.order.Uint16(b[i+2:]))); c != utf8.RuneError {
				i += 2
			}
		}
		u.buffer = utf8.AppendRune(u.buffer, c)
	}
	u.rest = u.buffer
	_, err = u.in.Discard(i)
	return err
}
