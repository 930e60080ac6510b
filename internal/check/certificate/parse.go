package certificate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"

	"mc/internal/base/statelayout"
	"mc/internal/base/textenc"
	"mc/model/former"
)

// MaxFile bounds what is read, in bytes: far above any certificate.
const MaxFile = 64 << 20

const again = "restore the file or create a new certificate"

// Parse reads a certificate. The checksum covers its content, so any JSON formatting
// is accepted.
func Parse(text []byte) (*File, error) {
	wrong := func(format string, args ...any) (*File, error) { return nil, fmt.Errorf(format, args...) }
	if len(text) > MaxFile {
		return wrong("the file is larger than %d MiB, the limit for a certificate", MaxFile>>20)
	}
	text, err := textenc.Strict(text)
	if err != nil {
		return wrong("%v", err)
	}
	if len(bytes.TrimSpace(text)) == 0 {
		return wrong("the file is empty; %s", again)
	}
	var head struct {
		Schema string `json:"schema"`
	}
	err = json.Unmarshal(text, &head)
	switch {
	case !bytes.HasPrefix(bytes.TrimSpace(textenc.Bytes(text)), []byte("{")):
		return wrong("the file is not a certificate")
	case err != nil:
		return wrong("the file is damaged or truncated: %v; %s", err, again)
	case head.Schema == "":
		return wrong("the file is not a certificate: it has no schema field")
	case head.Schema != Schema && head.Schema != firstSchema:
		return wrong("the file has schema %.60q, but this version of mc reads %s", head.Schema, Schema)
	}
	if err := checkStructure(text); err != nil {
		return wrong("%v; %s", err, again)
	}
	f := &File{}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(f); err != nil {
		return wrong("the file is damaged: %.200v; %s", err, again)
	}
	checksum := f.Checksum
	if f.seal(); f.Checksum != checksum {
		return wrong("checksum mismatch: the file was changed or damaged; %s", again)
	}
	if problem := f.contradiction(); problem != "" {
		return wrong("the certificate contradicts itself: %s; %s", problem, again)
	}
	if f.Layout != "" {
		if _, err := statelayout.Parse(f.Layout); err != nil {
			return wrong("%v; %s", err, again)
		}
	}
	if f.Schema == firstSchema {
		f.ConvertNames(f.Model.Name)
	}
	return f, nil
}

// firstSchema is the format in which constants have their former names.
const firstSchema = "mc.cert/1"

// ConvertNames gives the constants of a certificate the names that they have now in a model. [Parse] has
// done so, unless the certificate is of a renamed copy of that model.
func (f *File) ConvertNames(model string) {
	table := former.Of(model)
	f.Schema, f.Set, f.Constants = Schema, table.Converted(f.Set), table.Converted(f.Constants)
	for i := range f.Bounds {
		f.Bounds[i].Name = table.Constant(f.Bounds[i].Name)
	}
	f.seal()
}

// sums is how a sum of states is written.
var sums = regexp.MustCompile(`^[0-9a-f]{32}$`)

// contradiction is what no run has.
func (f *File) contradiction() string {
	var states, fired uint64
	for i, l := range f.Levels {
		if !sums.MatchString(l.Sum) {
			return fmt.Sprintf("depth %d has the invalid checksum %q", i+1, l.Sum)
		}
		states += l.States
	}
	for _, r := range f.Rules {
		fired += r.Fired
	}
	switch {
	case len(f.Levels) != f.States.Depth:
		return fmt.Sprintf("it lists %d search levels but records a depth of %d", len(f.Levels), f.States.Depth)
	case states != f.States.Distinct:
		return fmt.Sprintf("its search levels add up to %d states, but the recorded total is %d", states, f.States.Distinct)
	case fired > f.States.Generated:
		return fmt.Sprintf("actions were taken %d times but generated only %d states", fired, f.States.Generated)
	}
	return ""
}
