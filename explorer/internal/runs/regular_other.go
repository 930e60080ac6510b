//go:build !unix

package runs

const regularFlags = 0
