package load

// This file recognizes the built-in specs of earlier mc releases, so that a user's copy keeps its results.

import (
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"strings"
)

// releasedSpecs has a line with the digest of each released text. TestReleasedSpecsAreListed generates it.
//
//go:embed released_specs.txt
var releasedSpecs string

func wasReleased(text string) bool { return strings.Contains(releasedSpecs, specDigest(text)) }

func specDigest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:8])
}
