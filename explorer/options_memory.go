package explorer

import (
	"io/fs"
	"math"
	"os"

	"mc/explorer/internal/machine"
)

// NoLimit is the value of Options.Memory that removes the memory limit. The search can then use as
// much memory as the operating system provides.
const NoLimit = math.MaxUint64

// MemoryLimit is a limit on the memory for a search's states, together with the origin of that
// limit.
type MemoryLimit struct {
	// Bytes is the limit. Zero means that there is no limit.
	Bytes uint64
	// Of names the resource from which a default limit was derived, such as "the container". It is
	// empty if the caller chose the limit.
	Of string
	// Room is the number of bytes of that resource that were available.
	Room uint64
}

// DefaultMemory returns the memory limit that applies if Options.Memory is zero. The limit is about
// three quarters of the memory that the process can still use, or half if its address space is the
// tightest bound. That memory is the smallest amount that the process's control groups, the
// machine, the address space and GOMEMLIMIT allow. If none of these amounts is known, there is no
// limit.
func DefaultMemory() MemoryLimit { return defaultMemory(nil) }

func defaultMemory(root fs.FS) MemoryLimit {
	if root == nil {
		root = os.DirFS("/")
	}
	room, known := machine.Memory(root)
	if !known {
		return MemoryLimit{}
	}
	return MemoryLimit{Bytes: room.Share(), Of: room.Of, Room: room.Bytes}
}
