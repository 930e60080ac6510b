package model

import "strings"

// Term is a glossary entry about the modeled system, such as "high watermark", which mc explain
// prints. It covers a term that is not the name of a constant, an action or a property.
type Term struct {
	Names []string // the term and its synonyms, such as "high watermark" and "HW"
	Doc   string   // how the model represents the concept
	See   []string // related topics of mc explain

	// Sentence defines the term in one sentence, for the glossary. If it is empty, the glossary
	// does not list the term.
	Sentence string

	// Picture optionally illustrates a term that has a Sentence.
	Picture Picture

	// LeftOut reports that the model omits the concept, so that mc cannot find bugs in it.
	LeftOut bool
}

// Picture selects the diagram that illustrates a [Term]. The diagram shows the state at the end of
// a script.
type Picture struct {
	// Spec names the spec that has the script. If it is empty, there is no diagram.
	Spec string

	// Fields names the fields of the [View] that the diagram shows beside the logs, such as "ISR".
	// An entry such as "LEO of" selects every field whose name begins with it.
	Fields []string

	// Says is a caption that tells the reader what to look at.
	Says string
}

// Named reports whether word is one of the term's names. It ignores case, spaces, hyphens,
// underscores and dots.
func (t *Term) Named(word string) bool {
	for _, name := range t.Names {
		if strings.EqualFold(plainly(name), plainly(word)) {
			return true
		}
	}
	return false
}

// plainly is a word without what stands between its parts.
func plainly(word string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" -_.", r) {
			return -1
		}
		return r
	}, word)
}
