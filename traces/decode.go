package traces

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"mc/internal/base/bounded"
	"mc/internal/base/textenc"
)

// Size limits of a file. The lower one applies unless the file begins like a trace,
// so that a wrong file is refused quickly.
const (
	maxFile      = 64 << 20
	maxTraceFile = 1 << 30
)

// FileError reports that a trace file is damaged, or belongs to another model or another version of
// mc.
type FileError struct {
	Where   string // the place in the file, such as "line 12, column 3" or "step 3"
	Problem string // what is wrong there
	Remedy  Remedy // what the user can do about it
}

// Remedy is the advice in a [FileError], as an English instruction to the user.
type Remedy string

// Two common remedies. A program can compare [FileError.Remedy] with them, and print its own advice
// instead.
const (
	WriteAgain Remedy = "get the file again, or write a new one" // the file is damaged or incomplete
	GiveTrace  Remedy = "give a trace file"                      // the file is not a trace
)

// Error returns the place, the problem and the remedy in one line.
func (e *FileError) Error() string {
	return fmt.Sprintf("%s: %s; %s", e.Where, e.Problem, e.Remedy)
}

// Read reads a trace file of at most 1 GiB and verifies its checksums. White space, line endings,
// key order and a byte order mark do not matter. Read returns a *[FileError] for a malformed or
// modified file. Other errors come from r.
func Read(r io.Reader) (*File, error) {
	text, err := ReadText(r)
	if err != nil {
		return nil, err
	}
	return parseUTF8(text)
}

// ReadText reads all of r and converts it to UTF-8, without parsing it. Readers of other trace
// formats use it to apply the size limits of [Read]. The limit is 1 GiB if the text begins like a
// trace, and otherwise 64 MiB.
func ReadText(r io.Reader) ([]byte, error) {
	limit := maxFile
	text, err := io.ReadAll(io.LimitReader(r, maxFile+1))
	if err == nil && len(text) > limit && beginsLikeTrace(text[:1<<16]) {
		limit = maxTraceFile
		text, err = io.ReadAll(io.LimitReader(io.MultiReader(bytes.NewReader(text), r), maxTraceFile+1))
	}
	if err == nil && len(text) > limit {
		return nil, tooLarge(limit, WriteAgain)
	}
	if err != nil {
		return nil, err
	}
	return toUTF8(text)
}

// toUTF8 decodes the bytes of a trace file.
func toUTF8(data []byte) ([]byte, error) {
	text, err := textenc.Strict(data)
	if at, ok := errors.AsType[*textenc.LineError](err); ok {
		return nil, &FileError{fmt.Sprintf("line %d", at.Line), "the file is damaged, or has an unsupported encoding", "restore it, or save the file as UTF-8"}
	}
	return text, err
}

func tooLarge(limit int, remedy Remedy) error {
	return &FileError{"the file", fmt.Sprintf("exceeds the %d MiB limit for traces", limit>>20), remedy}
}

// Parse is [Read] for a trace file that is already in memory.
func Parse(text []byte) (*File, error) {
	text, err := toUTF8(text)
	if err != nil {
		return nil, err
	}
	return parseUTF8(text)
}

func parseUTF8(text []byte) (*File, error) {
	schema, err := checkSchema(text)
	if err != nil {
		return nil, err
	}
	if hasEdits(schema) {
		return parseEdited(text)
	}
	f := new(File)
	if err := decodeStrict(text, f); err != nil {
		return nil, err
	}
	if err := f.Verify(); err != nil {
		return nil, err
	}
	return f, nil
}

// checkSchema looks at the version alone, so that a file of a later mc is
// told apart from a damaged one.
func checkSchema(text []byte) (schema string, err error) {
	if len(bytes.TrimSpace(text)) == 0 {
		return "", &FileError{"line 1", "the file is empty", WriteAgain}
	}
	var head struct{ Schema, MC string }
	if err := json.Unmarshal(text, &head); err != nil {
		return "", syntax(text, err)
	}
	switch {
	case slices.Contains(Schemas, head.Schema):
		return head.Schema, nil
	case head.Schema == "":
		return "", &FileError{"line 1", "the key \"schema\" is missing, so this is not an mc trace file", GiveTrace}
	}
	by := ""
	if head.MC != "" {
		by = " (mc " + head.MC + " wrote it)"
	}
	return "", &FileError{`key "schema"`, fmt.Sprintf("%q is not a format that this mc reads%s", head.Schema, by),
		Remedy(fmt.Sprintf("read it with the mc that wrote it; this one reads %s to %s", Schemas[0], schemaEdited))}
}

func decodeStrict(text []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := checkSize(text, into); err != nil {
		return err
	}
	if err := d.Decode(into); err != nil {
		if place := d.InputOffset(); place > 0 && place < int64(len(text)) {
			return strictError(text, place, err)
		}
		return syntax(text, err)
	}
	return nil
}

// Decode unmarshals one JSON value into into. It returns a *[FileError] for invalid JSON, an
// unknown key, text after the value, or text that would decode to far more memory than its own
// size. mc's reader of the Informal Trace Format (ITF) uses it for the parts of a trace.
func Decode(text []byte, into any) error {
	if err := checkSize(text, into); err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return strictError(text, d.InputOffset(), err)
	}
	if d.More() {
		return &FileError{place(text, d.InputOffset()), "unexpected text after the JSON object", WriteAgain}
	}
	return nil
}

// checkSize refuses text that would decode to far more memory than its own size.
func checkSize(text []byte, into any) error {
	if err := bounded.CheckJSON(text, into); err != nil {
		return &FileError{place(text, err.Offset), err.Error(), WriteAgain}
	}
	return nil
}

// strictError reports a key that the format does not have, or a value of
// another type than it has.
func strictError(text []byte, at int64, err error) error {
	var typ *json.UnmarshalTypeError
	if errors.As(err, &typ) {
		return &FileError{place(text, typ.Offset), fmt.Sprintf("key %q has the wrong type (%s)", typ.Field, typ.Value), WriteAgain}
	}
	var bad *json.SyntaxError
	if errors.As(err, &bad) {
		return syntax(text, err)
	}
	return &FileError{place(text, at), trimPrefix(err), WriteAgain}
}

// syntax reports text that is not JSON, or not all of it.
func syntax(text []byte, err error) error {
	var bad *json.SyntaxError
	var typ *json.UnmarshalTypeError
	switch {
	case errors.As(err, &typ):
		return &FileError{place(text, typ.Offset), fmt.Sprintf("unexpected %s", typ.Value), WriteAgain}
	case !errors.As(err, &bad):
		return &FileError{"the file", trimPrefix(err), WriteAgain}
	case bad.Offset >= int64(len(text)):
		return &FileError{place(text, bad.Offset), "the file ends too early", WriteAgain}
	}
	return &FileError{place(text, bad.Offset), trimPrefix(err), WriteAgain}
}

func trimPrefix(err error) string {
	return string(bytes.TrimPrefix([]byte(err.Error()), []byte("json: ")))
}

// place names the line, and the column, of an offset.
func place(text []byte, offset int64) string {
	before := text[:min(offset, int64(len(text)))]
	line := bytes.Count(before, []byte("\n")) + 1
	column := len(before) - bytes.LastIndexByte(before, '\n') - 1
	return fmt.Sprintf("line %d, column %d", line, max(column, 1))
}

// Verify checks that f has all required fields and that its checksums match. It then recomputes
// Change.What and Change.Offset, which files do not store, and renames constants as [ConvertNames]
// does. [Read] and [Parse] already do all this, so only a reader of another format needs Verify.
func (f *File) Verify() error {
	if err := f.complete(); err != nil {
		return err
	}
	if hasEdits(f.Schema) {
		return f.verifyEdited()
	}
	if err := f.verifyContent(); err != nil {
		return err
	}
	for i := range f.Steps {
		recognise(f.Steps[i].Changes, f.Frame(i).View, f.Steps[i].View)
	}
	return f.convertFormerNames()
}

// intact holds the checksums against the contents.
func (f *File) intact() error {
	for i := range f.Steps {
		if want := f.Steps[i].sum(); f.Steps[i].Sum != want {
			return damagedStep(i + 1)
		}
	}
	if f.Checksum != f.sum() {
		return damagedHeader()
	}
	return nil
}

func damagedStep(i int) error {
	return &FileError{fmt.Sprintf("step %d", i), "its checksum does not match; the step was changed or damaged", WriteAgain}
}

func damagedHeader() error {
	return &FileError{"the file header", "the checksum does not match; it was changed or damaged", WriteAgain}
}

// complete asks for the parts without which a trace cannot be shown or
// replayed.
func (f *File) complete() error {
	switch {
	case f.Model == "":
		return MissingKey("the file header", "model")
	case f.MC == "":
		return MissingKey("the file header", "mc")
	case f.Constants == nil:
		return MissingKey("the file header", "constants")
	case f.Verdict == "":
		return MissingKey("the file header", "verdict")
	case f.Steps == nil:
		return MissingKey("the end of the file", "steps")
	case len(f.Start.State) == 0:
		return MissingKey("the initial state", "state")
	case f.hasFixVerdict() && !f.Closed.Check.isValid():
		return &FileError{`key "closed"`, "the verdict on the fix is unknown, or does not match its remaining violation", WriteAgain}
	}
	if f.Loop != nil {
		if err := f.Loop.sound(len(f.Steps)); err != nil {
			return err
		}
	}
	for i, e := range f.Steps {
		where := fmt.Sprintf("step %d", i+1)
		switch {
		case e.Rule == "":
			return MissingKey(where, "rule")
		case e.Action == "":
			return MissingKey(where, "action")
		case len(e.State) == 0 && !f.elided(i+1):
			return MissingKey(where, "state")
		}
	}
	return nil
}

// MissingKey returns the *[FileError] for a required JSON key that a trace file lacks. The argument
// where names the place in the file, such as "step 3". mc's reader of the Informal Trace Format
// (ITF) uses it.
func MissingKey(where, key string) error {
	return &FileError{where, fmt.Sprintf("%q is missing", key), WriteAgain}
}
