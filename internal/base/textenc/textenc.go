// Package textenc converts the bytes of a text file to UTF-8. It reads UTF-8, and UTF-16 with
// a byte order mark. It removes the mark, and never guesses an encoding.
//
// A format with comments or free text uses [NewReader], [Bytes] or [Decode], which replace
// undecodable bytes by U+FFFD, and calls [Check] for the text that has a meaning.
// Other formats use [NewStrictReader] or [Strict].
package textenc

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrNotUTF8 is the error for text in another encoding. The caller adds the place.
var ErrNotUTF8 = errors.New("the text is not UTF-8, or UTF-16 with a byte order mark; save the file as UTF-8")

// decoder returns the conversion to UTF-8, followed by the given treatment of invalid bytes.
func decoder(invalid transform.Transformer) transform.Transformer {
	return transform.Chain(unicode.BOMOverride(transform.Nop), invalid)
}

// NewReader returns the text of r with U+FFFD for undecodable bytes. Line endings are unchanged.
func NewReader(r io.Reader) io.Reader {
	return transform.NewReader(r, decoder(unicode.UTF8.NewDecoder()))
}

// Bytes is [NewReader] for data in memory. The result may share the memory of data.
func Bytes(data []byte) []byte {
	text, _ := convert(data, unicode.UTF8.NewDecoder()) // This decoder accepts all input.
	return text
}

// convert decodes data. It does not copy data that the decoder would leave unchanged, because a trace may have 1 GiB.
func convert(data []byte, invalid transform.Transformer) ([]byte, error) {
	isUnchanged := utf8.Valid(data) && !bytes.HasPrefix(data, []byte("\ufeff")) && bytes.IndexByte(data, 0) < 0
	if isUnchanged {
		return data, nil
	}
	text, _, err := transform.Bytes(decoder(invalid), data)
	return text, err
}

// Decode is like [Bytes], but also converts all line endings to LF.
func Decode(data []byte) string { return withLF(Bytes(data)) }

func withLF(text []byte) string {
	return strings.ReplaceAll(strings.ReplaceAll(string(text), "\r\n", "\n"), "\r", "\n")
}

// Digest returns the SHA-256 digest of the text of [Decode], in hexadecimal. An undecodable byte
// counts as the character with its number. Traces and saved runs store digests, so that must not change.
func Digest(data []byte) string {
	rest, _ := convert(data, transform.Nop)
	text := make([]byte, 0, len(rest))
	for len(rest) > 0 {
		r, size := utf8.DecodeRune(rest)
		if size == 1 {
			r = rune(rest[0])
		}
		text, rest = utf8.AppendRune(text, r), rest[size:]
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(withLF(text))))
}

// IsUndecoded reports whether r shows that a file has another encoding: U+FFFD stands for
// an undecodable byte, and UTF-16 without a byte order mark leaves NUL characters.
func IsUndecoded(r rune) bool { return r == '\ufffd' || r == 0 }

// Check returns [ErrNotUTF8] if decoded text has a character for which [IsUndecoded] is true.
func Check(text string) error {
	if strings.ContainsFunc(text, IsUndecoded) {
		return ErrNotUTF8
	}
	return nil
}

// NewStrictReader is like [NewReader], but fails with [ErrNotUTF8] at an undecodable byte or a NUL.
func NewStrictReader(r io.Reader) io.Reader { return transform.NewReader(r, decoder(validator{})) }

// Strict is [NewStrictReader] for data in memory. Its error names the line.
func Strict(data []byte) ([]byte, error) {
	text, err := convert(data, validator{})
	if err != nil {
		return nil, &LineError{1 + bytes.Count(text, []byte("\n"))}
	}
	return text, nil
}

// IsValid reports whether data has no undecodable byte, so that each U+FFFD in its text is the user's own.
func IsValid(data []byte) bool {
	_, err := Strict(data)
	return err == nil
}

// LineError is [ErrNotUTF8] at a line.
type LineError struct{ Line int }

func (e *LineError) Error() string { return fmt.Sprintf("line %d: %v", e.Line, ErrNotUTF8) }

// Unwrap returns [ErrNotUTF8].
func (e *LineError) Unwrap() error { return ErrNotUTF8 }

// validator copies UTF-8 up to the first invalid byte or NUL.
type validator struct{ transform.NopResetter }

func (validator) Transform(dst, src []byte, atEOF bool) (nDst, nSrc int, err error) {
	nDst, nSrc, err = encoding.UTF8Validator.Transform(dst, src, atEOF)
	if i := bytes.IndexByte(dst[:nDst], 0); i >= 0 {
		return i, i, ErrNotUTF8
	}
	if err == encoding.ErrInvalidUTF8 {
		err = ErrNotUTF8
	}
	return nDst, nSrc, err
}
