package judge

// Comparison describes the result of mc compare. A cell that fails is an answer,
// so only an edit of the module can make the comparison itself fail.
type Comparison struct {
	// Edit is the code of an edited module: that of its cells, or else that of
	// the first grid that does not pass. It is OK if the table has no edited module.
	Edit Code

	Unfinished   bool // a cell, a grid or the list of a release's fixes has no result
	Interrupted  bool // a signal has ended the searches
	Untested     bool // no cell has tested one of the user's properties
	HasOmissions bool // a cell is vacuous or has an omission
}

// Code returns the exit code of the comparison.
func (c Comparison) Code(o Options) Code {
	isIncomplete := c.Unfinished || c.Untested || o.Strict && c.HasOmissions
	switch {
	case !isIncomplete:
		return c.Edit
	case c.Interrupted:
		return Interrupted
	}
	return Worse(c.Edit, Inconclusive)
}

// GridOfEdit returns the code that the check of a grid gives to an edited module. A control
// that no longer fails shows that the edit fixes a known bug, which only a strict check rejects.
func GridOfEdit(check Code, onlyControlsPass bool, o Options) Code {
	if check == Unmet && onlyControlsPass && !o.Strict {
		return OK
	}
	return check
}
