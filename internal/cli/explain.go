package cli

import (
	"context"
	"errors"
	"os"
	"runtime"
	"strings"

	"mc/internal/base/program"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/report/judge"
	"mc/internal/teaching/explain"
)

// explainCommand is mc explain.
type explainCommand struct {
	Topic []string `arg:"" help:"A KIP, ticket, release, protocol version, constant, action, property, spec or term. You can also pass a log line, metric, error or Kafka setting." generic:"A protocol version, constant, action, property, spec, term or symptom."`
	Full  bool     `help:"Print all details, related specs and traces instead of a summary."`

	article
}

// whyCommand is mc why.
type whyCommand struct {
	Words []string `arg:"" help:"A log line, metric, error, setting or question. Put a log line in single quotes."`

	article
}

// article is how the two tell what they find.
type article struct {
	JSON bool `name:"json" help:"Print the full explanation as JSON (schema mc.explain/2)."`

	cmdbase.CacheFlags
}

// Run gathers the article and prints it.
func (c *explainCommand) Run(env *environment) error {
	return c.tell(env, strings.Join(c.Topic, " "), c.Full)
}

// Run does the same; the words need no quotation marks.
func (c *whyCommand) Run(env *environment) error {
	return c.tell(env, strings.Join(c.Words, " "), true)
}

// tell prints what there is to say on a topic.
func (c *article) tell(env *environment, topic string, full bool) error {
	l, err := explain.Open(&env.Suite)
	if err != nil {
		return err
	}
	l.Commands, l.Hints = commandsFor, explainHints()
	article, found := l.Find(topic)
	if (!found || article.Match == explain.MatchGuess) && isLogPath(topic) {
		return exit.Usage("%q is a path, but this command explains one log line or topic; to check log files for data loss, pass them to mc validate", topic)
	}
	if !found && article.Match == explain.MatchUnknown {
		return exit.Usage("unknown message: mc does not know it and cannot tell whether it indicates a problem; to check broker logs for data loss, pass them to mc validate")
	}
	if !found {
		return exit.Usage("no explanation for %q%s; for valid names, run mc list specs|properties|actions|constants|glossary. For a log line, metric or error, run mc why TEXT", topic, l.Suggest(topic))
	}
	for _, sense := range env.several(topic) {
		article.Senses = append(article.Senses, explain.Sense{Is: sense.Is, Ask: cmdbase.CommandFor(sense)})
	}
	if !full && !c.JSON {
		if err := c.ValidateCache(); err != nil {
			return err
		}
		return exit.IO(article.Summary(env.Guide, bool(env.Colors), env.Columns))
	}
	kept, err := c.OpenCache(env.Environment)
	if err != nil {
		return err
	}
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	err = article.Tell(ctx, kept, runtime.GOMAXPROCS(0))
	switch {
	case errors.Is(err, context.Canceled):
		return exit.Status(judge.Interrupted)
	case err != nil:
		return exit.Fault(err)
	}
	if c.JSON {
		return exit.IO(article.JSON(env.Out))
	}
	return exit.IO(article.Text(env.Guide, bool(env.Colors), env.Columns))
}

func explainHints() explain.Hints {
	return explain.Hints{
		Footer:    "Add --full for all details, related specs and traces.",
		Matrix:    program.Hint("mc matrix --columns"),
		FindSpecs: program.Hint("mc list specs --grep TERM"),
		Captions: map[int]string{
			1: "To save the steps that lead to the example's failure and view them as a web page:",
			3: "To see in which versions the example fails:",
		},
		Concepts: map[string]string{
			"counterexample": program.Hint("Save one with mc check SPEC -o trace.json, then print it with mc show trace.json."),
		},
	}
}

// isLogPath reports whether text names an existing file or directory and is not an ordinary word.
func isLogPath(text string) bool {
	_, err := os.Stat(text)
	return err == nil && strings.ContainsAny(text, `./\`) && !strings.HasSuffix(text, ".yml")
}

// commandsFor are what a reader may type to go on with a scenario; a model with
// variants has more to show.
func commandsFor(s *explain.Scenario, breaks bool) []string {
	name := s.Spec.Name
	all := []string{program.Hint("mc check ") + name}
	if breaks && s.HasVariants() {
		families := s.Entry.Variants().Families
		all = append(all, program.Hint("mc check ")+name+" -o trace.json", program.Hint("mc show trace.json --format html -o trace.html"),
			program.Hint("mc matrix ")+name+" --columns "+families[len(families)-1].Name)
	}
	return all
}

// several are the things that a name means; what is but one needs no telling apart.
func (env *environment) several(name string) []suite.Sense {
	all := env.Senses(name)
	if len(all) < 2 {
		return nil
	}
	return all
}
