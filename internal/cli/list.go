package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/teaching/catalog"
	"mc/internal/teaching/listing"
	"mc/model"
)

// listCommand is mc list.
type listCommand struct {
	What  string `arg:"" optional:"" help:"What to list, such as catalog (one spec for each bug or lesson), specs, traces, models, versions, properties, actions or constants. Without an argument, mc lists the catalog and names all other lists."`
	Model string `placeholder:"NAME" help:"List only entries for this model or TLA+ module."`

	Kip     string `placeholder:"N" help:"List only entries that cite this KIP, such as 966 or KIP-966." generic:"-"`
	Ticket  string `placeholder:"TICKET" help:"List only entries that cite this ticket, such as 7128 or KAFKA-7128." generic:"List only entries that cite this ticket."`
	Release string `placeholder:"VERSION" help:"List only entries for this release. For specs, mc lists those that model the release or find a violation in it. For properties, mc lists those that the release violates. For on/off settings of the model, mc lists those that are on in that release."`
	Impact  string `placeholder:"IMPACT" help:"List only entries whose impact (the consequence for users) contains this text, such as \"record lost\"."`
	Grep    string `placeholder:"REGEX" help:"List only entries whose name or description matches REGEX, ignoring case."`

	All  bool `help:"List every spec, including regression variants. Without this flag, mc shows only a few introductory specs and a list of subjects when it prints to a terminal."`
	JSON bool `name:"json" help:"Print one JSON array instead of text."`
}

// listNames are what can be listed.
func (env *environment) listNames() []string { return listing.Names(listing.Lists(env.Models)) }

// Run prints the list. The default is the catalog, or the specs in a program without a catalog.
func (c *listCommand) Run(env *environment) error {
	if err := env.RefuseModes("--release", c.Release); err != nil {
		return err
	}
	if c.What != "" {
		return c.print(env)
	}
	c.What = "catalog"
	if sections, _ := catalog.Read(env.Specs); sections == nil || c.All {
		c.What = "specs"
	}
	if err := c.print(env); err != nil || c.JSON {
		return err
	}
	others := slices.DeleteFunc(env.listNames(), func(name string) bool { return name == c.What })
	if env.Modes() != nil {
		others = slices.Insert(others, 0, "modes")
	}
	_, err := fmt.Fprintf(env.Guide, "\nCheck a spec: mc check NAME\nOther lists (mc list NAME): %s\n", strings.Join(others, ", "))
	return exit.IO(err)
}

func (c *listCommand) print(env *environment) error {
	models := env.Models
	if specfile.IsModule(c.Model) {
		ctx, stop := cmdbase.Interruptible()
		defer stop()
		env.Suite.WarnsOfMistakes = true
		target, err := env.LoadOne(ctx, "list", load.Request{Model: c.Model})
		if err != nil {
			return err
		}
		models = registry.Models{target.Entry}
	} else if c.Model != "" {
		entry, ok := models.Find(c.Model)
		if !ok {
			return exit.Usage("--model %s: unknown model%s; see mc list models", c.Model, env.NoModel(c.Model))
		}
		models = registry.Models{entry}
	}
	if catalog := env.Modes(); c.What == "modes" && catalog != nil {
		return c.listModes(env, catalog)
	}
	if c.What == "versions" && !slices.Contains(env.listNames(), c.What) {
		c.What = listing.Variants
	}
	lists := listing.Lists(env.Models)
	i := slices.IndexFunc(lists, func(l listing.List) bool { return l.Name == c.What })
	if i < 0 {
		return exit.Usage("unknown list %q%s; choose one of %s", c.What, model.Nearest(c.What, env.listNames()), strings.Join(env.listNames(), ", "))
	}
	filter, err := c.filter(lists, lists[i])
	if err != nil {
		return err
	}
	l, err := lists[i].Of(&env.Suite, models, filter)
	var none *listing.NoImpact
	if errors.As(err, &none) {
		return exit.Usage("--impact %s: %v", c.Impact, err)
	}
	if err != nil && c.Release != "" {
		return exit.Usage("--release %s: %v; see mc list variants", c.Release, err)
	}
	if err != nil {
		return err
	}
	if l.Said != "" {
		fmt.Fprintf(env.Err, "mc: %s\n", l.Said)
	}
	if l.Left == 0 && *filter != (listing.Filter{}) {
		fmt.Fprintf(env.Err, "mc: no %s match; remove one of these filters: %s\n", c.What, strings.Join(c.given(), ", "))
	}
	if c.JSON {
		e := json.NewEncoder(env.Out)
		e.SetIndent("", "  ")
		return exit.IO(e.Encode(l.Rows))
	}
	browsing := c.What == "specs" && !c.All && c.Model == "" && len(c.given()) == 0
	if browsing && env.Columns > 0 {
		l.Page = l.Overview(program.Hint("mc list catalog --grep '^GROUP$'"), "--all", "--kip, --ticket or --grep")
	}
	if err := exit.IO(l.Page.Text(env.Guide, env.Columns)); err != nil {
		return err
	}
	if sections, _ := catalog.Read(env.Specs); browsing && env.Columns == 0 && sections != nil {
		fmt.Fprintln(env.Err, program.Hint("mc: this list includes regression variants; mc list catalog shows one spec for each bug or lesson"))
	}
	return nil
}

// listModes prints the values of --mode.
func (c *listCommand) listModes(env *environment, catalog *modes.Catalog) error {
	if c.JSON || c.Model != "" || len(c.given()) > 0 {
		return exit.Usage("mc list modes takes no flags; remove them")
	}
	for _, m := range catalog.Modes {
		fmt.Fprintf(env.Out, "%-7s %s\n", m.Name, m.Summary)
	}
	return nil
}

// narrowing is a flag that narrows a list.
type narrowing struct {
	by          listing.Kind
	flag, value string
}

func (c *listCommand) narrowings() []narrowing {
	all := []narrowing{{listing.ByProposal, "--kip", c.Kip}, {listing.ByTicket, "--ticket", c.Ticket},
		{listing.ByVariant, "--release", c.Release}, {listing.ByImpact, "--impact", c.Impact}, {listing.ByText, "--grep", c.Grep}}
	return slices.DeleteFunc(all, func(n narrowing) bool { return n.value == "" })
}

// given are those flags as they were typed.
func (c *listCommand) given() (all []string) {
	for _, n := range c.narrowings() {
		all = append(all, n.flag+" "+n.value)
	}
	return all
}

// filter is what the flags narrow a list to.
func (c *listCommand) filter(lists []listing.List, one listing.List) (*listing.Filter, error) {
	for _, n := range c.narrowings() {
		if !slices.Contains(one.Takes, n.by) {
			return nil, exit.Usage("%s %s: this filter does not apply to %s; it applies to %s", n.flag, n.value, one.Name,
				strings.Join(listing.Taking(lists, n.by), ", "))
		}
	}
	f := &listing.Filter{Ticket: c.Ticket, Variant: c.Release, Impact: c.Impact}
	if c.Kip != "" {
		_, number, ok := strings.Cut(c.Kip, "-")
		if !ok {
			number = c.Kip
		}
		if !proposal.MatchString(c.Kip) {
			return nil, exit.Usage("--kip %s: expected a KIP number, such as 966 or KIP-966", c.Kip)
		}
		f.Proposal = suite.Proposals + "-" + number
	}
	if c.Grep != "" {
		text, err := regexp.Compile("(?i)" + c.Grep)
		if err != nil {
			return nil, exit.Usage("--grep %s: %s; write a regular expression", c.Grep, strings.TrimPrefix(err.Error(), "error parsing regexp: "))
		}
		f.Text = text
	}
	return f, nil
}

// proposal is how a proposal is named.
var proposal = regexp.MustCompile(`^(?i)(kip-)?\d+$`)
