//go:build !unix

package fileguard

import "os"

const withoutWaiting = 0

func duplicate(int, string) (*os.File, error) { return nil, errNotInherited }
