package traces

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"reflect"
	"strings"

	"mc/traces/internal/jsontext"
)

// Write writes f as JSON, with one line for each header field and each step, so that two files can
// be compared line by line. It first calls [File.Seal], which modifies f. If [Read] would reject
// the file, Write returns an error and writes nothing.
func (f *File) Write(w io.Writer) error {
	edited, err := f.seal()
	if err != nil {
		return err
	}
	encode := f.encode
	if edited != nil {
		encode = edited.encode
	}
	text, err := encode()
	if err == nil && len(text) > maxTraceFile {
		err = unreadable(tooLarge(maxTraceFile, useSmallerModel))
	}
	if err == nil {
		_, err = w.Write(text)
	}
	return err
}

// Seal sets f.Schema and the checksums. The checksum of the whole file detects damage, and the
// checksum of each step locates it. Seal returns an error if f lacks a field that [Read] requires.
// [File.Write] calls Seal, so only a writer of another format needs it.
func (f *File) Seal() error {
	_, err := f.seal()
	return err
}

// seal also returns the edits of a large trace, and nil for any other.
func (f *File) seal() (*editedFile, error) {
	f.Schema = Schema
	if err := f.complete(); err != nil {
		return nil, unreadable(err)
	}
	if f.large() {
		f.Schema = schemaEdited
		edited, err := f.sealEdited()
		if err != nil {
			return nil, unreadable(err)
		}
		return edited, nil
	}
	for i := range f.Steps {
		f.Steps[i].Sum = f.Steps[i].sum()
	}
	f.Checksum = f.sum()
	return nil, nil
}

func unreadable(err error) error {
	return fmt.Errorf("refusing to write a trace that could not be read back: %w", err)
}

func (f *File) sum() string {
	c := *f
	c.Checksum = ""
	text, _ := c.encode() // an error shows again when the file is written
	return "sha256:" + digest(text, sha256.Size)
}

func (e *Event) sum() string {
	c := *e
	c.Sum = ""
	text, _ := jsontext.Compact(c)
	return digest(text, 8)
}

func digest(text []byte, size int) string {
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:size])
}

// encode is the one text of f.
func (f *File) encode() ([]byte, error) { return encodeFile(f, f.Start, f.Steps) }

// encodeFile encodes the header of f with the given initial state and steps.
func encodeFile[Step any](f *File, start any, steps []Step) ([]byte, error) {
	var out bytes.Buffer
	out.WriteByte('{')
	v := reflect.ValueOf(f).Elem()
	for i := range v.NumField() {
		key, options, _ := strings.Cut(v.Type().Field(i).Tag.Get("json"), ",")
		if key == "" || key == "-" || key == "steps" || options == "omitempty" && v.Field(i).IsZero() {
			continue
		}
		field := v.Field(i).Interface()
		if key == "start" {
			field = start
		}
		value, err := jsontext.Compact(field)
		if err != nil {
			return nil, err
		}
		out.WriteString("\n" + `"` + key + `":`)
		out.Write(value)
		out.WriteByte(',')
	}
	err := encodeSteps(&out, steps)
	return out.Bytes(), err
}

func encodeSteps[Step any](out *bytes.Buffer, steps []Step) error {
	out.WriteString("\n" + `"steps":[`)
	for i := range steps {
		text, err := jsontext.Compact(steps[i])
		if err != nil {
			return err
		}
		if i > 0 {
			out.WriteByte(',')
		}
		out.WriteByte('\n')
		out.Write(text)
	}
	out.WriteString("]}\n")
	return nil
}
