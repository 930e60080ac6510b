// Package test groups the helpers of tests, and the tests of the repository as a whole.
//
// Its packages may import internal/base. Their tests may import anything, and no command imports them.
// internal/README.md has the order of all directories.
package test
