//go:build twin

package reference

// See bounds_test.go.
const (
	configurations = 500
	width          = 40
	referenceWidth = 0
	everything     = true
)
