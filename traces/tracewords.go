package traces

// This file returns the display text for a trace.

import (
	"mc/model/profile/wording"
)

// WordsOf returns the vocabulary of the model that recorded or replayed f.
// A trace that was only read gets the vocabulary that is stored for its model's name.
func WordsOf(f *File) *wording.Vocabulary { return wording.Of(f, f.Model) }
