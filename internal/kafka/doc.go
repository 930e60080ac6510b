// Package kafka groups the readers of a real cluster's logs, segments and configurations.
//
// Its packages import no model, and need only internal/base. DEVELOPING.md has the order of all directories.
package kafka
