// Package repotest tests the repository as a whole: its imports, exports, conventions,
// links and worked examples. The tests run in the root of the repository.
package repotest

import (
	"log"
	"os"
	"testing"
)

func TestMain(m *testing.M) {
	if err := os.Chdir("../../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
