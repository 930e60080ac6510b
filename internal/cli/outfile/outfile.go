// Package outfile checks and writes the output files of a command.
package outfile
