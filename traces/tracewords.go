package traces

// This file returns the display text for a trace.

import (
	"mc/model/profile/wording"
)

// WordsOf returns the model's vocabulary for reports on f, such as the display names of fields and
// constants. It comes from the model that recorded or replayed f. For a trace that was only read,
// it is the vocabulary that is registered under the name f.Model. WordsOf is meant for mc's own
// report writers.
func WordsOf(f *File) *wording.Vocabulary { return wording.Of(f, f.Model) }
