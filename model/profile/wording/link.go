package wording

// Link holds the vocabulary that came with a model. A public type embeds it under an
// unexported name, which adds nothing to the public API.
type Link struct{ words *Vocabulary }

func (l *Link) link() *Link { return l }

// Linked is a pointer to a struct that embeds a Link.
type Linked interface{ link() *Link }

// Of returns the vocabulary that is attached to x. If x has none, because it was read from a file
// or made by a program, Of returns the stored vocabulary of the named model.
func Of(x Linked, model string) *Vocabulary {
	if words := x.link().words; words != nil {
		return words
	}
	return Stored(model)
}

// Attach gives x the vocabulary of its model. It writes nothing if Of already returns words,
// so that goroutines can replay one trace, and a trace equals its stored form.
func Attach(x Linked, model string, words *Vocabulary) {
	if Of(x, model) != words {
		x.link().words = words
	}
}
