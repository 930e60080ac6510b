package validate

import (
	"fmt"
	"strings"
	"time"

	"mc/internal/base/english"
	"mc/traces/explanation/page"
)

// input describes what was read and what it cannot show.
func (t *validated) input() {
	t.Printf("\n")
	t.cluster()
	t.files()
	for _, caveat := range t.Logs.Caveats {
		t.line("Note: %s", caveat)
	}
	if command := t.Logs.Input.DumpCommand; command != "" {
		t.line("For a more complete check, add the metadata log to the input. To dump it, run this on a controller:")
		t.line("  %s", command)
	}
}

func (t *validated) cluster() {
	in := &t.Logs.Input
	var brokers, controllers []int32
	var clocks []string
	for _, n := range in.Nodes {
		if n.Broker {
			brokers = append(brokers, n.ID)
		}
		if n.Controller {
			controllers = append(controllers, n.ID)
		}
		if offset := time.Duration(n.ClockOffset) * time.Millisecond; offset.Abs() >= time.Second {
			clocks = append(clocks, fmt.Sprintf("node %d by %s", n.ID, -offset.Round(time.Second)))
		}
	}
	text := "The logs come from an unknown release"
	if n := len(in.Releases) - 1; n > 0 {
		text = "The logs come from releases " + strings.Join(in.Releases[:n], ", ") + " and " + in.Releases[n]
	} else if in.Release != "" {
		text = "The logs come from release " + in.Release
	}
	var parts []string
	if len(brokers) > 0 {
		parts = append(parts, t.nodes("broker", brokers))
	}
	if len(controllers) > 0 {
		parts = append(parts, t.nodes("controller", controllers))
	}
	if len(parts) > 0 {
		text += " (" + strings.Join(parts, " and ") + ")"
	}
	t.line("%s.", text)
	if !in.First.IsZero() {
		t.line("They cover %s to %s.", timestamp(in.First), timestamp(in.Last))
	}
	if len(clocks) > 0 {
		t.line("Times are adjusted for estimated clock differences: %s.", t.join(clocks, maxNames))
	}
}

func (t *validated) files() {
	var used, lines int
	var listed []LogFile
	var empty []string
	for _, f := range t.Logs.Input.Files {
		if f.Used {
			used, lines = used+1, lines+f.Lines
		}
		if t.style.Verbose || f.Error != "" || f.Damaged > 0 {
			listed = append(listed, f)
		} else if f.Bytes == 0 && !f.Used && strings.Contains(f.Name, ".log") {
			empty = append(empty, t.position(f.Name, 0))
		}
	}
	text := fmt.Sprintf("Read %s in %s.", english.Quantity(lines, "line"), english.Quantity(used, "file"))
	if skipped := len(t.Logs.Input.Files) - used; skipped > 0 {
		text += fmt.Sprintf(" Skipped %s that the check does not use.", english.Quantity(skipped, "file"))
	}
	t.line("%s", text)
	if len(empty) > 0 && t.Logs.withData(DataUnknown) > 0 {
		t.line("  Empty: %s", t.join(empty, maxNames))
	}
	t.list("  ", "file", len(listed), maxGroups, func(i int) { t.line("  %s", listed[i]) })
}

// String returns the file's name and what was read from it, on one line.
func (f LogFile) String() string {
	if f.Error != "" && f.Lines == 0 {
		return page.OneLine(f.Name + ": " + f.Error)
	}
	text := f.Name + ": " + f.Kind
	if f.Lines > 0 {
		text += ", " + english.Quantity(f.Lines, "line")
	}
	if f.Damaged > 0 {
		text += fmt.Sprintf(" (%d damaged)", f.Damaged)
	}
	switch {
	case f.Error != "":
		text += ": " + f.Error
	case !f.Used:
		text += ", skipped"
	}
	return page.OneLine(text)
}
