package source

import (
	"strings"
	"testing"
)

func TestBuiltinFileNeedsPackageSpecs(t *testing.T) {
	if _, err := ReadFile("builtin:/tla/KafkaReplication.tla"); err == nil || !strings.Contains(err.Error(), "mc/specs") {
		t.Errorf("the error is %v, want the missing import", err)
	}
}
