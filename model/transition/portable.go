package transition

// Codec serializes the states of a System that has [SideData]. Such states refer to a table in one
// process, so a search needs a Codec to write them to disk or to share them with other processes.
// Only the goroutine that uses the System may use its Codec.
type Codec interface {
	// Fingerprint returns a hash of the content of a state or key. The hash is the same
	// in every process and in every copy of the System.
	Fingerprint(words []uint64) [2]uint64

	// Append encodes a state and appends it to a self-contained block. The block must be empty, or
	// must be the result of the previous call.
	Append(block []uint32, state []uint64) []uint32

	// Decode decodes the states of a block, and appends them to states. The error wraps [ErrMemory]
	// if the side data is full.
	Decode(block []uint32, states []uint64) ([]uint64, error)
}

// Portable reports whether sys has NewCopy and NewCodec, with which a search can move its states to
// another copy of the System or to another process. A sharded run of a TLA+ model requires that.
func (sys *System) Portable() bool { return sys.NewCopy != nil && sys.NewCodec != nil }

// mapCopies makes change apply to every copy of sys.
func (sys *System) mapCopies(change func(*System) (*System, error)) {
	if newCopy := sys.NewCopy; newCopy != nil {
		sys.NewCopy = func() (*System, error) {
			m, err := newCopy()
			if err != nil {
				return nil, err
			}
			return change(m)
		}
	}
}
