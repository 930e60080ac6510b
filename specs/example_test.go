package specs_test

import (
	"fmt"
	"io/fs"
	"log"

	"mc/specs"
)

func Example() {
	names, err := fs.Glob(specs.Files, "kip-101-*.yaml")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(names)
	// Output: [kip-101-data-loss.yaml kip-101-fixed.yaml]
}
