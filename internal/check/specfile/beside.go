package specfile

import (
	"errors"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/token"
)

// Beside reads what stands beside the specs (lessons, symptoms, rows of a
// matrix) into a value, within the bounds of a spec; a key that the value does
// not know is an error. The decoder panics on some broken inputs, and follows an
// alias to itself for ever; such files are refused.
func Beside(data []byte, into any) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = errors.New("is not valid YAML; check its indentation and brackets")
		}
	}()
	if len(data) > maxFile {
		return fmt.Errorf("is larger than %d KiB", maxFile>>10)
	}
	data = normalize(data)
	tokens := lexer.Tokenize(string(data))
	if at, why := excess(tokens); why != "" {
		return fmt.Errorf("line %d %s", at.Position.Line, why)
	}
	for _, t := range tokens {
		if t.Type == token.AnchorType || t.Type == token.AliasType || t.Type == token.MergeKeyType {
			return fmt.Errorf("line %d has a YAML anchor or alias, which is not supported", t.Position.Line)
		}
	}
	if err = yaml.UnmarshalWithOptions(data, into, yaml.Strict()); err != nil {
		if p := misplacedCharacter("", strings.Split(string(data), "\n")); p != nil {
			return fmt.Errorf("line %d %s: %w", p.Place.Line, p.Message, err)
		}
	}
	return err
}
