package model

// ReleaseTable extends [Variants] for a model that derives the defaults of its constants from a
// product's release history. Two more constants then refine the protocol version: the exact release
// and the mode of operation. They affect the model only through the defaults that they select. mc's
// Kafka model uses a ReleaseTable, and most models need none.
type ReleaseTable struct {
	// Version names the constant that holds the exact release. [Variants.Resolve] sets that
	// constant for an alias in Family.Also, if the alias has a Set or its family has Versions.
	Version string

	// Mode names the constant that holds the mode of operation.
	Mode string

	// Uncorrected is the value of Version that selects the defaults of earlier mc
	// releases. Files that those releases stored depend on these defaults.
	Uncorrected string

	// Former implements [Variants.Former].
	Former func(set map[string]string) map[string]string

	// FixedIn implements [Variants.FixedIn].
	FixedIn func(constant, value string, set map[string]string) []string

	_ struct{}
}

// VersionKey returns the name of the constant that holds the exact release. It returns "" if v has
// no [ReleaseTable].
func (v *Variants) VersionKey() string {
	if v == nil || v.Releases == nil {
		return ""
	}
	return v.Releases.Version
}

// Selects reports whether the named constant is the Version or the Mode of the [ReleaseTable].
func (v *Variants) Selects(constant string) bool {
	return v.VersionKey() != "" && (constant == v.Releases.Version || constant == v.Releases.Mode)
}

// Former helps to read files that earlier releases of mc stored. Given the constants set from such
// a file, it returns the constants that now build the same model. It returns nil if the meaning of
// set has not changed, or if those releases did not accept set.
func (v *Variants) Former(set map[string]string) map[string]string {
	if v.VersionKey() == "" {
		return nil
	}
	if name, given := set[v.Constant]; given {
		if _, err := v.Resolve(name); err != nil {
			return nil
		}
	}
	return v.Releases.Former(set)
}

// FixedIn returns the releases that fix a bug, which is given as a constant and its faulty value.
// The result has the first such release on each branch, oldest first. It lists only releases after
// the one that set selects, in the mode of set where they support it. It is nil if there are none.
func (v *Variants) FixedIn(constant, value string, set map[string]string) []string {
	if v.VersionKey() == "" {
		return nil
	}
	return v.Releases.FixedIn(constant, value, set)
}
