package ownfile

// This file marks the outputs that users may edit, so that mc can tell whether they did.

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
	"mc/internal/base/textenc"
)

// Comment is the format of a comment in the language of a file.
type Comment string

// The comments that can hold a checksum.
const (
	YAML       Comment = "# %s"
	JavaScript Comment = "/* %s */" // also for CSS
	HTML       Comment = "<!-- %s -->"
)

var sealLine = lazyregexp.New(`(?m)^(?:#|/\*|<!--) mc checksum ([0-9a-f]{16})(?: \*/| -->)?\n`)

// Seal joins two parts of a text with a line that holds their checksum. The head must end in a newline.
func Seal(head string, c Comment, tail string) string {
	return head + fmt.Sprintf(string(c), "mc checksum "+checksum(head+tail)) + "\n" + tail
}

// SealSlide seals a slide or the viewer of a deck together with the name of its file, so that a copy counts as the user's.
func SealSlide(svg, file string) string { return Seal(svg+nameComment(file)+"\n", HTML, "") }

func nameComment(file string) string { return fmt.Sprintf(string(HTML), filepath.Base(file)) }

// IsEditOf reports whether file has been edited since it had the given sealed content,
// or since an earlier release drew a slide with the same title.
func IsEditOf(file string, content []byte) bool {
	_, want := unseal(content)
	return Kind{limit: maxSealed, matches: func(edited []byte) bool {
		text, sum := unseal(edited)
		isSameSlide := sum == want || sum != "" && isEarlierDrawingOf(text, string(content))
		return isSameSlide && sum != checksum(text)
	}}.Matches(file)
}

var slideTitle = lazyregexp.New(`aria-label="[^"]*"`)

// isEarlierDrawingOf reports whether an image has the title of a slide, and the pattern that only the slides of earlier releases define.
func isEarlierDrawingOf(image, slide string) bool {
	hasSameTitle := slices.Equal(slideTitle.FindAllString(image, 1), slideTitle.FindAllString(slide, 1))
	return hasSameTitle && strings.Contains(image, `id="mc-hatch"`)
}

func checksum(text string) string {
	sum := sha256.Sum256([]byte(textenc.Decode([]byte(text))))
	return fmt.Sprintf("%x", sum[:8])
}

// unseal returns a text without its checksum, and that checksum or "".
func unseal(content []byte) (text, sum string) {
	text = textenc.Decode(content)
	match := sealLine.FindStringSubmatch(text)
	if match == nil {
		return text, ""
	}
	return strings.Replace(text, match[0], "", 1), match[1]
}

func isUnedited(content []byte) bool {
	text, sum := unseal(content)
	return sum == checksum(text)
}

// HasText reports whether file has the given content, apart from a checksum and line ends.
func HasText(file string, content []byte) bool {
	want, _ := unseal(content)
	return Kind{limit: 2*int64(len(content)) + 64, matches: func(old []byte) bool {
		text, _ := unseal(old)
		return text == want
	}}.Matches(file)
}
