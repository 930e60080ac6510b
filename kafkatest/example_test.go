package kafkatest_test

import (
	"fmt"
	"strings"
	"testing"

	"mc/kafkatest"
)

// headlinePrinter stands in for the *testing.T of a test. It prints the first line of each result.
type headlinePrinter struct{ testing.TB }

func (headlinePrinter) Helper()             {}
func (p headlinePrinter) Error(args ...any) { p.Log(args...) }

func (headlinePrinter) Log(args ...any) {
	headline, _, _ := strings.Cut(strings.TrimSpace(fmt.Sprint(args...)), "\n")
	fmt.Println(headline)
}

func Example() {
	t := headlinePrinter{}
	kafkatest.Check(t, kafkatest.Mode("elr"), kafkatest.Replicas(2), kafkatest.Records(1), kafkatest.Crashes(0))
	// Output: elr mode: 2 of 2 guarantees hold (exit 0)
}
