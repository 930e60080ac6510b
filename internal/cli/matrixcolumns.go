package cli

// This file expands a family of versions into the columns of mc matrix.

import (
	"slices"
	"strings"

	"mc/internal/check/releases"
	"mc/internal/matrix"
	"mc/model"
)

// branchesTable names the recorded results of the branches that are not members of their family.
const branchesTable = "branches"

// matrixColumns returns the columns that text names. If text names a family of numbered
// versions, family is its name, and every release branch has a column, oldest first.
func matrixColumns(v *model.Variants, text string) (columns []matrix.Column, family string, err error) {
	if columns, err = matrix.Columns(v, text); err != nil {
		return nil, "", err
	}
	f, ok := v.Family(text)
	if !ok || !f.Versions {
		return columns, "", nil
	}
	all := slices.Concat(f.List, f.Also)
	for _, one := range f.Also {
		if isPatch := slices.ContainsFunc(all, func(b model.Variant) bool { return strings.HasPrefix(one.Name, b.Name+".") }); isPatch {
			continue
		}
		branch, err := matrix.Columns(v, one.Name)
		if err != nil {
			return nil, "", err
		}
		branch[0].Said = "" // The user did not type this name, so the legend is enough.
		columns = append(columns, branch...)
	}
	slices.SortStableFunc(columns, func(a, b matrix.Column) int { return releases.CompareNames(a.Name, b.Name) })
	return columns, f.Name, nil
}
