package pluscal

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Fairness is one of the translator's fairness options. The empty value means
// that only the algorithm's own fairness declarations count.
type Fairness string

// The fairness options, with their names in an options statement.
const (
	WeakFairness   Fairness = "wf"     // unfair processes become weakly fair
	StrongFairness Fairness = "sf"     // unfair processes become strongly fair
	FairNext       Fairness = "wfNext" // the next-state action is weakly fair
	NoFairness     Fairness = "nof"    // nothing is fair
)

// Options are the translator's options (appendix C of the manual). The zero
// value holds the defaults. A "PlusCal options (...)" statement in the module
// overrides them.
type Options struct {
	Fairness       Fairness
	Termination    bool   // check termination; implies WeakFairness if Fairness is empty
	NoDoneDisjunct bool   // treat termination as a deadlock
	AddLabels      bool   // add missing labels to any algorithm
	ReportLabels   bool   // the caller should list the added labels
	LabelRoot      string // the prefix of added labels; "Lbl_" by default
	LineWidth      int    // 78 by default
	Version        string // the version of PlusCal, such as "1.5"; the latest by default
	NoConfig       bool   // pcal.trans should not write a .cfg file

	fillsEmptyThen bool // start every empty then clause with TRUE, as mc did up to release 6a54cf37
}

// Set applies the option args[0], whose leading "-" is optional, and returns the arguments after it.
func (o *Options) Set(args []string) ([]string, error) {
	name, rest := strings.TrimPrefix(args[0], "-"), args[1:]
	switch name {
	case "wf", "sf", "wfNext", "nof":
		if o.Fairness != "" {
			return nil, errors.New("only one of the options wf, sf, wfNext and nof is allowed")
		}
		o.Fairness = Fairness(name)
	case "termination":
		o.Termination = true
	case "noDoneDisjunct":
		o.NoDoneDisjunct = true
	case "label":
		o.AddLabels = true
	case "reportLabels":
		o.AddLabels, o.ReportLabels = true, true
	case "nocfg":
		o.NoConfig = true
	case "labelRoot", "lineWidth", "version":
		if len(rest) == 0 {
			return nil, fmt.Errorf("the option %s needs a value", name)
		}
		return rest[1:], o.setValue(name, rest[0])
	default:
		return nil, fmt.Errorf("unknown option %q; the options are wf, sf, wfNext, nof, termination, noDoneDisjunct, label, reportLabels, labelRoot, lineWidth, version and nocfg", args[0])
	}
	return rest, nil
}

func (o *Options) setValue(name, value string) error {
	switch name {
	case "labelRoot":
		if value == "" || !isLetter(value[0]) || span(value, isWordByte) < len(value) {
			return fmt.Errorf("labelRoot must be an identifier that starts with a letter, not %q", value)
		}
		o.LabelRoot = value
	case "lineWidth":
		n, err := strconv.Atoi(value)
		if err != nil || n < 60 {
			return fmt.Errorf("lineWidth must be a number that is at least 60, not %q", value)
		}
		o.LineWidth = n
	case "version":
		if _, err := strconv.ParseFloat(value, 64); err != nil {
			return fmt.Errorf("version must be a number such as 1.5, not %q", value)
		}
		o.Version = value
	}
	return nil
}

// inModule returns the options after the module's options statement and the defaults are applied.
func (o Options) inModule(text string) Options {
	if list, at := optionsStatement(text); at >= 0 {
		given := o.Fairness
		o.Fairness = ""
		for args := strings.Fields(strings.ReplaceAll(list, ",", " ")); len(args) > 0; {
			var err error
			if args, err = o.Set(args); err != nil {
				failAt(positionOf(text, at), "in the PlusCal options statement: %v", err)
			}
		}
		if o.Fairness == "" {
			o.Fairness = given
		}
	}
	if o.Termination && o.Fairness == "" {
		o.Fairness = WeakFairness
	}
	if o.LabelRoot == "" {
		o.LabelRoot = "Lbl_"
	}
	if o.LineWidth == 0 {
		o.LineWidth = 78
	}
	return o
}

// optionsStatement returns the list in the first "PlusCal options (...)" and its offset, or -1.
func optionsStatement(text string) (list string, at int) {
	for rest, found := text, true; found; {
		_, rest, found = strings.Cut(rest, "PlusCal")
		after, ok := strings.CutPrefix(strings.TrimLeft(rest, " \t"), "options")
		if after = strings.TrimLeft(after, " \t\r\n"); ok && strings.HasPrefix(after, "(") {
			list, _, _ = strings.Cut(after[1:], ")")
			return list, len(text) - len(after)
		}
	}
	return "", -1
}
