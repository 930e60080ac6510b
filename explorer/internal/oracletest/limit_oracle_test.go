//go:build oracle

package oracletest

import (
	"math"
)

// limit lets every row through.
func limit() uint64 { return math.MaxUint64 }
