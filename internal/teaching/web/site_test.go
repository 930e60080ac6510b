package web_test

import (
	"io/fs"
	"regexp"
	"testing"

	"mc/internal/teaching/web"
)

// TestTopLevelNamesAreUnique protects the export as one file, whose modules share a scope.
func TestTopLevelNamesAreUnique(t *testing.T) {
	declaration := regexp.MustCompile(`(?m)^(?:export )?(?:async )?(?:function|const|let) (\w+)`)
	files, err := fs.Glob(web.Site(), "*.js")
	if err != nil || len(files) == 0 {
		t.Fatalf("got the modules %q and the error %v", files, err)
	}
	fileOf := map[string]string{}
	for _, file := range files {
		text, err := fs.ReadFile(web.Site(), file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range declaration.FindAllStringSubmatch(string(text), -1) {
			if other, isTaken := fileOf[match[1]]; isTaken {
				t.Errorf("%s and %s both declare %s", other, file, match[1])
			}
			fileOf[match[1]] = file
		}
	}
}
