// Package base groups the utilities that know nothing of models: files, limits on input, and text.
//
// Its packages import only each other and libraries. internal/README.md has the order of all directories.
package base
