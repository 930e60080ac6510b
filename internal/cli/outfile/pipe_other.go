//go:build !unix

package outfile

const withoutWaiting = 0
