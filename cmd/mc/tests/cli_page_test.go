package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// flagEntry matches the description of a flag in a help text, and captures the flag's long name.
var flagEntry = regexp.MustCompile(`(?m)^  (?:-\w, )?(--[\w-]+).*\n(?: {6,}\S.*\n)*`)

// bareHeading matches the heading of a group of flags that has no entry left.
var bareHeading = regexp.MustCompile(`(?m)^[A-Z][\w ]*\w\n(?:\n|\z)`)

// cliReference returns the help of every command, with each shared flag printed once.
func cliReference(t *testing.T) string {
	commands := helpCommands(t)
	var helps []string
	for _, name := range commands {
		helps = append(helps, helpOutput(t, shipped, "help "+name))
	}
	shared := sharedFlags(helps)

	var page strings.Builder
	page.WriteString("# Command line\n\nThis page contains the output of `mc help` for every command. " +
		"A flag that several commands describe alike stands once, under [shared flags](#shared-flags). " +
		"See also [exit codes](../results.md#exit-codes).\n")
	fmt.Fprintf(&page, "\n```text\n%s```\n", helpOutput(t, shipped, "help"))
	for i, name := range commands {
		own, omitted := withoutFlags(helps[i], shared)
		fmt.Fprintf(&page, "\n## mc %s\n\n```text\n%s```\n", name, own)
		if omitted != nil {
			fmt.Fprintf(&page, "\nThis command also takes these [shared flags](#shared-flags): `%s`.\n", strings.Join(omitted, "`, `"))
		}
	}
	page.WriteString("\n## Shared flags\n\n```text\n")
	for _, name := range slices.Sorted(maps.Keys(shared)) {
		page.WriteString(shared[name])
	}
	return page.String() + "```\n"
}

// sharedFlags returns, by name, the most frequent entry of each flag that occurs more than once.
func sharedFlags(helps []string) map[string]string {
	counts, shared := map[string]int{}, map[string]string{}
	for _, match := range flagEntry.FindAllStringSubmatch(strings.Join(helps, ""), -1) {
		entry, name := match[0], match[1]
		counts[entry]++
		if counts[entry] > max(1, counts[shared[name]]) {
			shared[name] = entry
		}
	}
	return shared
}

// withoutFlags removes the shared entries from a help text, and returns their names.
func withoutFlags(help string, shared map[string]string) (rest string, names []string) {
	rest = flagEntry.ReplaceAllStringFunc(help, func(entry string) string {
		name := flagEntry.FindStringSubmatch(entry)[1]
		if shared[name] != entry {
			return entry
		}
		names = append(names, name)
		return ""
	})
	return strings.TrimRight(bareHeading.ReplaceAllString(rest, ""), "\n") + "\n", names
}
