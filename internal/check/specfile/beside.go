package specfile

import (
	"errors"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/token"

	"mc/internal/base/textenc"
	"mc/internal/base/yamldoc"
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
	text, limit := textenc.Decode(data), newLimit()
	documents, failure := yamldoc.Parse(text, textenc.IsValid(data), func(t *token.Token, depth int) string {
		if t.Type == token.AnchorType || t.Type == token.AliasType || t.Type == token.MergeKeyType {
			return "has a YAML anchor or alias, which is not supported"
		}
		return limit(t, depth)
	})
	switch {
	case failure != nil:
		err = failure
	case len(documents) > 1:
		return fmt.Errorf("line %d starts a second YAML document; remove it", start(documents[1]).Position.Line)
	case len(documents) == 1:
		err = yaml.NodeToValue(documents[0], into, yaml.Strict())
	}
	if err != nil {
		if p := misplacedCharacter("", strings.Split(text, "\n")); p != nil {
			return fmt.Errorf("line %d %s: %w", p.Place.Line, p.Message, err)
		}
	}
	return err
}
