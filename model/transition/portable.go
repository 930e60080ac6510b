package transition

// A Codec makes the states of a System with SideData independent of that data. It
// belongs to the goroutine that uses the System.
type Codec interface {
	// Fingerprint returns a hash of the content of a state or key. The hash is the same
	// in every process and in every copy of the System.
	Fingerprint(words []uint64) [2]uint64

	// Append adds a state to a self-contained block. The block must be empty or the
	// result of the previous call.
	Append(block []uint32, state []uint64) []uint32

	// Decode appends the states of a block to the given ones. Its error wraps ErrMemory
	// if the side data is full.
	Decode(block []uint32, states []uint64) ([]uint64, error)
}

// Portable reports whether the states of sys can leave their side data behind.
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
