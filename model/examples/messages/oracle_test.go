//go:build oracle

package messages

import (
	"testing"

	"mc/internal/test/published"
)

// TestLarge has the rows that take more than a moment.
func TestLarge(t *testing.T) {
	published.Size(t, pool{8}.model(), 1745408, 18507778, 26)
	published.Size(t, pool{9}.model(), 10340352, 123558402, 29)
}
