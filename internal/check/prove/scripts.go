package prove

// This file saves the queries of a proof without bounds as SMT-LIB scripts.

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
	"mc/internal/prover/proof"
)

// Scripts collects the scripts of one spec. They replace those of an earlier run.
type Scripts struct {
	prefix                   string
	obligations, refutations *fileguard.Series
	queries                  int
	err                      error
}

// NewScripts creates a directory for scripts. The caller must call Discard, whether or not it calls Commit.
func NewScripts(dir, spec string) (s *Scripts, err error) {
	s = &Scripts{prefix: filepath.Join(dir, strings.NewReplacer("/", "-", `\`, "-").Replace(spec))}
	if s.obligations, err = fileguard.NewSeries(ownfile.Script, s.obligationFile); err == nil {
		s.refutations, err = fileguard.NewSeries(ownfile.Script, s.refutationFile)
	}
	return s, err
}

func (s *Scripts) obligationFile(n int) string {
	return fmt.Sprintf("%s.%04d.obligation.smt2", s.prefix, n)
}

func (s *Scripts) refutationFile(n int) string {
	return fmt.Sprintf("%s.%04d.refutation.smt2", s.prefix, n)
}

func (s *Scripts) add(c proof.Cell, obligation, refutation string) {
	s.queries++
	status := "proved"
	if refutation == "" {
		status = "open"
	}
	write := func(series *fileguard.Series, file, script string) {
		if script != "" && s.err == nil {
			s.err = series.Write(file, func(w io.Writer) error {
				_, err := fmt.Fprintf(w, "; mc prove: %s: %+q\n%s", status, claimOf(cellOf(c)), script)
				return err
			})
		}
	}
	write(s.obligations, s.obligationFile(s.queries), obligation)
	write(s.refutations, s.refutationFile(s.queries), refutation)
}

// Commit puts the scripts in place, and returns the number of queries.
func (s *Scripts) Commit() (int, error) {
	if s.err != nil {
		return 0, s.err
	}
	return s.queries, cmp.Or(s.obligations.Commit(), s.refutations.Commit())
}

// Removed returns the scripts of an earlier run that Commit has removed.
func (s *Scripts) Removed() []string {
	return slices.Sorted(slices.Values(append(s.obligations.Earlier(), s.refutations.Earlier()...)))
}

// Discard drops the scripts that were not committed.
func (s *Scripts) Discard() {
	s.obligations.Discard()
	s.refutations.Discard()
}
