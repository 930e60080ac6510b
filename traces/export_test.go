package traces

import "testing"

// SetThresholds changes the sizes at which traces use edits, for the rest of a test.
func SetThresholds(t testing.TB, file, memory int) {
	oldFile, oldMemory := maxPlainFile, maxPlainMemory
	t.Cleanup(func() { maxPlainFile, maxPlainMemory = oldFile, oldMemory })
	maxPlainFile, maxPlainMemory = file, memory
}

// Reseal gives a modified file with edits valid checksums.
func Reseal(t testing.TB, text []byte) []byte {
	var e editedFile
	if err := decodeStrict(text, &e); err != nil {
		t.Fatal(err)
	}
	for i := range e.Steps {
		e.Steps[i].Sum = e.Steps[i].sum()
	}
	e.Checksum = e.sum()
	text, _ = e.encode()
	return text
}
