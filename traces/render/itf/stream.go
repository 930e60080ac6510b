package itf

// This file writes and reads the ITF of a large trace one state at a time.
//
// ITF has every state in full. The file's #meta therefore holds the trace in mc's own
// format, whose size follows its changes, and a state's #meta holds only a checksum.

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"mc/traces"
	"mc/traces/internal/jsontext"
)

// streamPrefix is the start of every file that writeStream writes.
const streamPrefix = `{"#meta":{"format":"` + format + `","mc.file":`

// maxPart limits the text of the #meta of a file, and that of each state.
const maxPart = 1 << 30

type streamHead struct {
	Format      string          `json:"format"`
	File        json.RawMessage `json:"mc.file"`
	Description string          `json:"description"`
}

type streamStateHead struct {
	Index int             `json:"index"`
	Sum   string          `json:"mc.sum"`
	Picks json.RawMessage `json:"mbt::nondetPicks,omitempty"`
}

// streamSum returns the checksum of the variables in the JSON of a state.
func streamSum(variables []jsontext.RawMember) string {
	return fmt.Sprintf("%016x", jsontext.HashObject(variables))
}

func writeStream(w io.Writer, f *traces.File, states stateSource) error {
	var trace bytes.Buffer
	if err := f.Write(&trace); err != nil {
		return err
	}
	meta, err := jsontext.Compact(streamHead{format, trace.Bytes(), description(f)})
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w)
	for i := range f.States() {
		s, err := states(i)
		if err != nil {
			return fmt.Errorf("state %d: %w", i, err)
		}
		if i == 0 {
			vars, _ := jsontext.Compact(keysOf(s.variables)) // Strings can always be encoded.
			fmt.Fprintf(out, "{\"#meta\":%s,\n\"vars\":%s,\n\"states\":[\n", meta, vars)
		} else {
			out.WriteString(",\n")
		}
		var variables []jsontext.RawMember
		for _, m := range s.variables {
			variables = append(variables, jsontext.RawMember{Key: m.Key, Value: m.Value.Text(nil)})
		}
		head, _ := jsontext.Compact(streamStateHead{i, streamSum(variables), s.picks})
		text := withMeta(head, s.variables)
		if len(text) > maxPart || len(meta) > maxPart {
			return fmt.Errorf("state %d is too large for ITF; use the json format", i)
		}
		if _, err := out.Write(text); err != nil {
			return err
		}
	}
	out.WriteString("]")
	if f.Loop != nil {
		fmt.Fprintf(out, ",\n\"loop\":%d", f.Loop.To)
	}
	out.WriteString("}\n")
	return out.Flush()
}

// Read reads a trace in ITF or in mc's own format. It does not hold all of a large
// ITF file in memory, unless another program has reformatted the file.
func Read(r io.Reader) (*traces.File, error) {
	in := bufio.NewReaderSize(r, 1<<16)
	if head, _ := in.Peek(len(streamPrefix)); string(head) == streamPrefix {
		return readStream(in)
	}
	text, err := traces.ReadText(in)
	if err != nil {
		return nil, err
	}
	if Is(text) {
		return Parse(text)
	}
	return traces.Parse(text)
}

// streamReader holds what readStream has read so far.
type streamReader struct {
	in      io.LimitedReader
	decoder *json.Decoder

	head           streamHead
	vars, declared []string // of the first state, and under "vars"
	states         int
	loop           *int
}

func readStream(in io.Reader) (*traces.File, error) {
	r := &streamReader{in: io.LimitedReader{R: in, N: maxPart}}
	r.decoder = json.NewDecoder(&r.in)
	if err := r.document(); err != nil {
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			err = errors.New("the file ends too early")
		}
		return nil, inside(err, fmt.Sprintf("byte %d", r.decoder.InputOffset()))
	}
	f, err := traces.Parse(r.head.File)
	switch {
	case err != nil:
		return nil, inside(err, `key "#meta"`)
	case r.states != f.States():
		return nil, inside(fmt.Errorf("the file has %d states, but its trace has %d", r.states, f.States()), `key "states"`)
	case !slices.Equal(r.vars, slices.Sorted(slices.Values(r.declared))):
		return nil, inside(errors.New("the states have other variables"), `key "vars"`)
	}
	return f, checkLoop(r.loop, f)
}

func (r *streamReader) expect(delimiter json.Delim) error {
	token, err := r.decoder.Token()
	if err == nil && token != delimiter {
		return fmt.Errorf("expected %v", delimiter)
	}
	return err
}

func (r *streamReader) document() error {
	err := r.expect('{')
	for err == nil && r.decoder.More() {
		var key json.Token
		switch key, err = r.decoder.Token(); {
		case err != nil:
		case key == "#meta":
			err = r.decoder.Decode(&r.head)
		case key == "vars":
			err = r.decoder.Decode(&r.declared)
		case key == "loop":
			err = r.decoder.Decode(&r.loop)
		case key == "states":
			err = r.allStates()
		default:
			err = fmt.Errorf("unknown key %.100q", key)
		}
	}
	if err == nil {
		err = r.expect('}')
	}
	if err == nil {
		if _, end := r.decoder.Token(); end != io.EOF {
			return errors.New("unexpected text after the JSON object")
		}
	}
	return err
}

func (r *streamReader) allStates() error {
	if err := r.expect('['); err != nil {
		return err
	}
	for ; r.decoder.More(); r.states++ {
		r.in.N = maxPart
		if err := r.decoder.Decode(r); err != nil {
			return err
		}
	}
	return r.expect(']')
}

// UnmarshalJSON checks the next state against its checksum.
func (r *streamReader) UnmarshalJSON(text []byte) error {
	var head streamStateHead
	var names []string
	variables := slices.DeleteFunc(jsontext.Members(text), func(m jsontext.RawMember) bool {
		if m.Key != "#meta" {
			names = append(names, m.Key)
		}
		return m.Key == "#meta" && json.Unmarshal(m.Value, &head) == nil
	})
	if head.Index != r.states || head.Sum != streamSum(variables) {
		return fmt.Errorf("state %d does not match its index and checksum", r.states)
	}
	if r.states == 0 {
		r.vars = slices.Sorted(slices.Values(names))
	}
	return nil
}
