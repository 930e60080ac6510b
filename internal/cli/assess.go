package cli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/base/program"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/progress"
	"mc/internal/forensics/assess"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// assessCommand is mc assess.
type assessCommand struct {
	Settings []string `arg:"" optional:"" help:"Kafka settings, such as min.insync.replicas=2, or files that contain them. mc reads properties files, Docker Compose files, Kubernetes manifests, Helm values, Terraform files and the output of Kafka's admin tools."`

	Release    string        `placeholder:"R" help:"Release to assess. Default: the release specified in your files, or else 4.3 (3.9 with ZooKeeper)."`
	Controller string        `placeholder:"MODE" help:"Controller mode, zookeeper or kraft. Default: the mode specified in your files, or else the mode that is most likely for the release."`
	Factor     int           `name:"replication-factor" placeholder:"N" help:"The same as replication.factor=N."`
	Survive    string        `placeholder:"EVENTS" help:"Faults that the cluster must survive, such as \"2 power failures, 1 session expiry\". Each kind of fault that you do not list can still occur a default number of times. To exclude one kind, add a phrase such as \"no process crashes\". To exclude all unlisted kinds, add \"nothing else\"."`
	Compare    releasePair   `placeholder:"R" help:"Show which risks an upgrade fixes, introduces or leaves unchanged, as in --compare 3.9 4.1."`
	Brief      bool          `help:"List the risks only; omit fixes and mitigations."`
	Risk       int           `placeholder:"N" help:"Show the symptoms, mitigations and counterexample of one risk. N is the risk's number in the list that mc assess prints."`
	FailOn     assess.FailOn `placeholder:"KIND" help:"The risks that give exit code 12: loss (every data-loss risk), avoidable-loss (those that a recommended setting would remove) or none. The first two also fail if the settings let no write succeed. Default: avoidable-loss, or loss with --survive."`
	JSON       bool          `name:"json" help:"Print one line of JSON for each distinct topic configuration. The schema is mc.assess/2, or mc.upgrade/2 with --compare."`
	Quiet      bool          `short:"q" help:"Do not print progress on standard error."`

	Workers   int           `placeholder:"N" help:"Number of worker threads. Default: one per CPU."`
	Timeout   time.Duration `placeholder:"D" help:"Time limit, such as 5m. Without one, the assessment stops after 60,000,000 states in total. If you set --max-states above 10,000,000, the total limit is six times your value."`
	MaxStates uint64        `placeholder:"N" help:"Maximum number of distinct states per search. Default: 10,000,000."`
	Memory    report.Size   `placeholder:"SIZE" help:"Memory limit per search, such as 4GiB."`
}

// Run assesses each distinct configuration in the input.
func (c *assessCommand) Run(env *environment) error {
	if err := exit.Options(explorer.Options{Workers: c.Workers}); err != nil {
		return err
	}
	switch {
	case !slices.Contains([]assess.FailOn{"", assess.FailOnAvoidableLoss, assess.FailOnLoss, assess.FailOnNone}, c.FailOn):
		return exit.Usage("--fail-on must be avoidable-loss, loss or none, not %q", c.FailOn)
	case c.Risk < 0:
		return exit.Usage("--risk must be a number from the report, not %d", c.Risk)
	}
	know, err := assess.Read(&env.Suite)
	if err != nil {
		return exit.Usage("%v", err)
	}
	setups, target, err := c.setups(know)
	if err != nil {
		return err
	}
	survive, err := know.Survives(c.Survive)
	if err != nil {
		return exit.Usage("--survive: %v", err)
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	line := &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}
	o := assess.Options{Survive: survive, FailOn: c.failOn(), Workers: c.Workers, Timeout: c.Timeout, States: c.MaxStates, Memory: uint64(c.Memory), Brief: c.Brief,
		Command: shown}
	if !c.Quiet {
		o.Progress = func(text string) { line.Say(text) }
	}
	// The text report starts with one verdict for all setups, so it waits for the last answer.
	var answers []*assess.Answer
	var reports []func() error
	var unknown []string
	worst := assess.Passed
	one := func(setup *assess.Setup) error {
		defer line.Clear()
		if target != "" {
			upgrade, err := assess.CompareSetup(ctx, know, setup, target, o)
			if err != nil {
				return usageUnless(err)
			}
			worst, unknown = max(worst, upgrade.Outcome()), collect.AppendNew(unknown, upgrade.Unknown()...)
			reports = append(reports, func() error { return c.compare(env, know, upgrade) })
			return nil
		}
		answer, err := assess.Run(ctx, know, setup, o)
		if err != nil {
			return err
		}
		answers = append(answers, answer)
		worst, unknown = max(worst, answer.Outcome()), collect.AppendNew(unknown, answer.Unknown...)
		reports = append(reports, func() error { return c.assess(env, know, answer, len(setups) > 1) })
		return nil
	}
	var failure error
	began := time.Now()
	for i := 0; i < len(setups) && failure == nil; i++ {
		if c.Timeout != 0 { // the remaining setups share the remaining time
			o.Timeout = max(1, (c.Timeout-time.Since(began))/time.Duration(len(setups)-i))
		}
		failure = one(setups[i])
	}
	if len(answers) > 1 && failure == nil && !c.JSON {
		if err := exit.IO(know.SummaryText(env.Guide, answers, env.Colors, env.Columns)); err != nil {
			return err
		}
	}
	for i, report := range reports {
		if len(setups) > 1 && !c.JSON && (i > 0 || target == "") {
			fmt.Fprintf(env.Guide, "\n=== Configuration %d of %d ===\n", i+1, len(setups))
		}
		if err := report(); err != nil {
			return err
		}
	}
	if errors.Is(failure, context.Canceled) {
		return exit.Status(judge.Interrupted)
	} else if failure != nil {
		return failure
	}
	if !c.JSON {
		c.printRemedy(env, know, worst, unknown)
	}
	return exit.Status(worst.Code())
}

// printRemedy ends the report of an assessment that does not pass.
func (c *assessCommand) printRemedy(env *environment, know *assess.Know, outcome assess.Outcome, unknown []string) {
	if outcome == assess.Stopped {
		fmt.Fprintln(env.Guide, "To let the search finish, allow fewer faults with --survive, or raise --timeout, --max-states or --memory.")
	}
	switch code := outcome.Code(); {
	case code == judge.Inconclusive && len(unknown) > 0:
		fmt.Fprintln(env.Guide, know.HowToSupply(unknown))
	case code == judge.Safety && c.FailOn == "":
		fmt.Fprintf(env.Guide, "The assessment fails, because the default is --fail-on %s. To accept the risks, add --fail-on none.\n", c.failOn())
	}
}

// failOn returns the losses that fail the assessment. The faults of --survive must cause none.
func (c *assessCommand) failOn() assess.FailOn {
	switch {
	case c.FailOn != "":
		return c.FailOn
	case c.Survive != "":
		return assess.FailOnLoss
	}
	return assess.FailOnAvoidableLoss
}

// releasePair is the value of --compare.
type releasePair []string

// Decode reads one release, and a second one if it follows.
func (p *releasePair) Decode(ctx *kong.DecodeContext) error {
	var first string
	if err := ctx.Scan.PopValueInto("release", &first); err != nil {
		return err
	}
	*p = append(*p, first)
	if next := ctx.Scan.Peek(); len(*p) == 1 && next.IsValue() && !isAssessInput(next.String()) {
		*p = append(*p, ctx.Scan.Pop().String())
	}
	return nil
}

// isAssessInput reports whether an argument is a setting, a file or standard input.
func isAssessInput(arg string) bool {
	info, err := os.Stat(arg)
	return strings.Contains(arg, "=") || arg == "-" || err == nil && !info.IsDir()
}

// setups reads the clusters to assess. target is the second release of --compare.
func (c *assessCommand) setups(know *assess.Know) (setups []*assess.Setup, target string, err error) {
	release, releases, settings := c.Release, slices.Clone(c.Compare), slices.Clone(c.Settings)
	isRelease := func(arg string) bool { return !isAssessInput(arg) }
	if i := slices.IndexFunc(settings, isRelease); len(releases) == 1 && i >= 0 { // Other arguments separate the two releases.
		releases = append(releases, settings[i])
		settings = slices.Delete(settings, i, i+1)
	}
	switch n := len(releases); {
	case n == 0:
	case n != 2:
		return nil, "", exit.Usage("--compare needs two releases, as in --compare 3.9 4.1, but you gave %d", n)
	case c.Release != "":
		return nil, "", exit.Usage("--compare already selects the releases; remove --release %s", c.Release)
	case c.Risk != 0 || c.FailOn != "" && c.FailOn != assess.FailOnNone:
		return nil, "", exit.Usage("--risk and --fail-on apply to one release; use --release instead of --compare")
	default:
		release, target = releases[0], releases[1]
	}
	inputs, err := assessInputs(settings, c.Factor, release, c.Controller)
	if err != nil {
		return nil, "", err
	}
	if setups, err = know.Setups(inputs); err != nil {
		return nil, "", exit.Usage("%v", err)
	}
	return setups, target, nil
}

// assess reports the risks of one setup. several says that the input has other setups.
func (c *assessCommand) assess(env *environment, know *assess.Know, answer *assess.Answer, several bool) error {
	risks := len(answer.Found) + len(answer.Beyond)
	switch {
	case c.JSON:
		return exit.IO(answer.JSON(env.Out))
	case c.Risk > risks && !several && !answer.Expired:
		return exit.Usage("--risk %d: the report has no such number; omit --risk to list the risks", c.Risk)
	case c.Risk > 0 && c.Risk <= risks:
		return exit.IO(know.RiskText(env.Guide, answer, c.Risk, env.Colors, env.Columns))
	}
	err := know.Text(env.Guide, answer, env.Colors, env.Columns)
	if err == nil && risks > 0 {
		_, err = fmt.Fprintln(env.Guide, "\nTo see the symptoms and a counterexample of risk number N, add --risk N to the command.")
	}
	return exit.IO(err)
}

// compare reports what an upgrade changes.
func (c *assessCommand) compare(env *environment, know *assess.Know, upgrade *assess.Upgrade) error {
	if c.JSON {
		return exit.IO(upgrade.JSON(env.Out))
	}
	return exit.IO(know.UpgradeText(env.Guide, upgrade, env.Colors, env.Columns))
}

// usageUnless is a mistake of whoever asked, unless it was interrupted.
func usageUnless(err error) error {
	if errors.Is(err, context.Canceled) {
		return err
	}
	return exit.Usage("%v", err)
}

// shown is the command that shows a run.
func shown(set map[string]string, model, property, goal string) string {
	words := []string{program.Hint("mc check --model"), program.Quote(model)}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		words = append(words, "--set", program.Quote(name+"="+set[name]))
	}
	if goal != "" {
		return strings.Join(append(words, "--check", "none", "--goal", program.Quote(goal)), " ")
	}
	return strings.Join(append(words, "--check", program.Quote(property)), " ")
}
