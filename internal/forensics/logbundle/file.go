package logbundle

// Kind is the type of a file, as determined from its content.
type Kind string

// The kinds of file.
const (
	Log     Kind = "log"     // text with at least one log entry
	Text    Kind = "text"    // other text, such as a configuration or a tool's output
	Empty   Kind = "empty"   // no content
	Binary  Kind = "binary"  // not text
	Skipped Kind = "skipped" // an unreadable file or folder, or the unreadable rest of an archive
)

// File describes one file of a bundle. Its kind and counts are final when
// Handler.End receives it.
type File struct {
	// Index is the file's position in the result of Read.
	Index int
	// Name identifies the file in reports, and always uses forward slashes.
	// It is relative to the folder or archive if Read has only one path. A
	// nested archive appears as a folder. Name may contain control characters.
	Name string
	// Path is the file on disk, which is the outermost archive if Archived is true.
	Path     string
	Archived bool

	Kind    Kind
	Bytes   int64 // bytes read, after decompression
	Lines   int   // all lines
	Entries int   // lines that start a log entry
	Cut     int   // lines longer than MaxLine
	Damaged int   // lines with NUL bytes or an incomplete entry

	// Err tells why the file was not read to its end. Evidence may be missing
	// if Err is not nil.
	Err error
}
