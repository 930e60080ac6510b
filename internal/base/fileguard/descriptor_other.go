//go:build !unix

package fileguard

import "os"

func duplicate(int, string) (*os.File, error) { return nil, errNotInherited }
