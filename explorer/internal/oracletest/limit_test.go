//go:build !oracle

package oracletest

import (
	"mc/internal/test/testtier"
)

// limit is the number of distinct states beyond which a row is left to
// -tags oracle.
func limit() uint64 { return testtier.Pick[uint64](50_000, 250_000) }
