package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"mc/run/specfile"
)

// announceNames reports what each name on the command line selected, unless that is
// evident, and suggests the starter specs on the same topic.
func (w *world) announceNames(names []string) {
	for _, name := range names {
		if _, err := os.Stat(name); err == nil {
			continue
		}
		if _, exact := w.Specs.Path(name); !exact {
			w.announceTopic(name)
		}
		if starters := w.starterCommands(name); len(starters) > 0 {
			fmt.Fprintf(w.err, "mc: for a short introduction, run %s\n", strings.Join(starters, " or "))
		}
	}
}

// announceTopic reports what a ticket, KIP or protocol version selected.
func (w *world) announceTopic(name string) {
	if _, renamed := w.Specs.Former(name); renamed {
		return // Loading the spec reported its new name.
	}
	if found, _ := w.Find(name); len(found) == 1 && specfile.IsModule(found[0].Model) {
		return
	} else if len(found) == 1 {
		fmt.Fprintf(w.err, "mc: %s selects the built-in spec %s\n", name, found[0].Name)
	} else if len(found) > 1 {
		fmt.Fprintf(w.err, "mc: %s selects the %d built-in specs that refer to it\n", name, len(found))
	} else if model, set, ok := w.variant(name); ok {
		fmt.Fprintf(w.err, "mc: %s is a protocol version; checking --model %s --set %s\n", name, model, set)
	}
}

// starterCommands returns the commands that check the starter specs of a topic. These are
// the specs named after the topic that are in the top directory, while others are below it.
func (w *world) starterCommands(topic string) (commands []string) {
	topic = strings.ToLower(topic)
	files := w.Specs.Paths()
	if slices.Contains(files, topic+".yaml") {
		return nil
	}
	for _, file := range files {
		if !strings.Contains(file, "/") && strings.HasPrefix(file, topic+"-") {
			commands = append(commands, "mc check "+strings.TrimSuffix(file, ".yaml"))
		}
	}
	return commands
}
