// Package jsonsplice writes a JSON document with values that are too large to hold in memory.
package jsonsplice

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"strconv"
)

// Encoder writes one document. The zero value is ready to use.
type Encoder struct {
	values []func(io.Writer) error
}

// marker begins a placeholder. A JSON string cannot contain it, because of its quotes.
const marker = `{"mc.splice":`

// Placeholder returns a value to store in the document. Encode replaces it with the
// output of write, which must be one JSON value on one line.
func (e *Encoder) Placeholder(write func(io.Writer) error) json.RawMessage {
	e.values = append(e.values, write)
	return json.RawMessage(marker + strconv.Itoa(len(e.values)-1) + "}")
}

// Encode writes document as one line.
func (e *Encoder) Encode(w io.Writer, document any) error {
	text, err := json.Marshal(document)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w) // Flush reports the first error of any write.
	for {
		before, after, found := bytes.Cut(text, []byte(marker))
		_, _ = out.Write(before)
		if !found {
			break
		}
		number, rest, _ := bytes.Cut(after, []byte("}"))
		i, err := strconv.Atoi(string(number))
		if err != nil || i < 0 || i >= len(e.values) { // The document has a map with that key.
			_, _ = out.WriteString(marker)
			text = after
			continue
		}
		if err := e.values[i](out); err != nil {
			return err
		}
		text = rest
	}
	_ = out.WriteByte('\n')
	return out.Flush()
}
