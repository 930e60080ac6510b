package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/model/kafka"
	"mc/model/schedule"
)

const scriptsPage = "../../../docs/reference/scripts.md"

// TestScriptsPage keeps docs/reference/scripts.md, the reference of the language of
// scripts. Run it with -update to write the page.
func TestScriptsPage(t *testing.T) {
	entry, ok := models().Find(kafka.Template.Name)
	if !ok {
		t.Fatal("there is no kafka")
	}
	commands, sights, starts := entry.Language()
	if len(commands) == 0 || len(sights) == 0 || len(starts) == 0 {
		t.Fatal("kafka plays no scripts")
	}
	generated(t, scriptsPage, pageOfScripts(commands, sights, starts))
}

func pageOfScripts(commands, sights, starts []schedule.Word) string {
	var out strings.Builder
	out.WriteString(scriptsIntro)
	out.WriteString("\n## Commands\n\n| Command | Arguments, in order | Effect |\n|---|---|---|\n")
	for _, c := range commands {
		fmt.Fprintf(&out, "| `%s` | %s | %s |\n", c.Name, codeList(strings.Fields(c.Usage)), c.Doc)
	}
	out.WriteString("\nYou can also use any [model action](actions.md) as a command. Write the action's name in lower case with hyphens: `propose-shrink b1 b3` runs the action `ProposeShrink`.\nSuch a command ignores the script's clock, so an action that normally follows a timeout runs immediately. The action also runs on a broker that the `freeze` command has paused.\n")
	out.WriteString("\n## Expectations\n\nUse these keys under `expect:`. If the table's Scope column says per broker or per follower, name the broker, as in `leo: {b1: 10}`. If the Scope column is empty, give only the value, as in `leader: b2`.\n\n| Key | Scope | Meaning |\n|---|---|---|\n")
	for _, s := range sights {
		meaning := "This key checks " + strings.ToLower(s.Doc[:1]) + s.Doc[1:]
		fmt.Fprintf(&out, "| `%s` | %s | %s |\n", s.Name, s.Usage, meaning)
	}
	out.WriteString("| `waited` | per record | This key checks the total waiting time of a Produce request that completes in this step. Give a record name and a time range, as in `{ok-1: 5s..7500ms}`. |\n")
	out.WriteString("| `refused` |  | Use this key when you expect mc to reject the step's command. The value is text that mc's error message must contain. |\n")
	out.WriteString(startIntro)
	var exceptions strings.Builder
	for _, s := range starts {
		if name, ok := strings.CutPrefix(s.Name, "although "); ok {
			fmt.Fprintf(&exceptions, "| `%s` | %s |\n", name, s.Doc)
			continue
		}
		meaning := "This key lists the unusual conditions to allow in the initial state, such as a fenced leader (see the next table)."
		if i := slices.IndexFunc(sights, func(w schedule.Word) bool { return w.Name == s.Name }); i >= 0 {
			first, _, _ := strings.Cut(strings.TrimSuffix(sights[i].Doc, "."), ". ")
			meaning = "This key sets " + strings.ToLower(first[:1]) + first[1:] + "."
		}
		fmt.Fprintf(&out, "| `%s` | %s | %s %s |\n", s.Name, s.Usage, meaning, s.Doc)
	}
	return out.String() + "\n| Exception under `although` | Meaning |\n|---|---|\n" + exceptions.String()
}

// codeList formats names as a comma-separated list of code spans.
func codeList(names []string) string {
	if len(names) == 0 {
		return ""
	}
	return "`" + strings.Join(names, "`, `") + "`"
}

const startIntro = `
## Custom initial state

Use ` + "`init:`" + ` to start a script or a search from a given state, such as the state after an incident.

` + "```yaml" + `
init:
  leader: b1
  leader_epoch: 4
  isr: [b1, b2]
  fenced: [b3]
  log:    {b1: "a..d, x", b2: "a..d, y"}
  epochs: {b1: "0,0,1,1,3", b2: "0,0,1,1,2"}
  hw:     {b1: 5, b2: 5}
  although: [logs-differ]
` + "```" + `

By default, no messages are in flight and every broker has the latest metadata.
The events that led to your initial state count toward the spec's limits on records, failures and elections. For example, a broker that starts out crashed uses up one of the crashes that ` + "`process_crashes`" + ` allows. The same applies to the limits on records (` + "`records`" + `), expired sessions (` + "`session_expirations`" + `), controlled shutdowns (` + "`controlled_shutdowns`" + `) and leader epochs (` + "`max_leader_epoch`" + `).

mc rejects impossible states, such as decreasing epochs in a log or two leaders in one epoch.
mc also rejects keys for features that the spec disables. For example, you cannot set ` + "`elr`" + ` if eligible leader replicas are disabled.
By default, mc also rejects states that are possible but unusual, such as a fenced leader. To allow such a state, name an exception under the key ` + "`although`" + `, as in ` + "`although: [leader-fenced]`" + `. The last table on this page lists the exceptions. mc reports an error if you list an exception that the initial state does not need.

If a property is false in the initial state, mc reports a counterexample with no steps. To expect that result in a spec, write ` + "`violated: 1`" + ` for the property under ` + "`expect:`" + `. The number is 1 because the counterexample consists of one state, the initial state.
A saved trace includes the custom initial state and the names that you gave its records.

| Key | Scope | Meaning and default |
|---|---|---|
`

const scriptsIntro = `<!-- Generated by ` + "`go test ./cmd/mc/tests -run TestScriptsPage -update`" + `. Do not edit. -->

# Scripts

A script is a spec (a YAML file that describes a check) with a ` + "`steps:`" + ` list. Instead of searching all reachable states, mc runs the listed commands in order and checks your expectations after each one.
Running a script produces a trace, in the same format as a counterexample. Save the trace with ` + "`mc check NAME -o run.json`" + `. You can then print it with ` + "`mc show`" + ` or run it again with ` + "`mc replay`" + `.
If the spec lists properties under ` + "`check:`" + `, mc checks them in every state of the trace. A passing script does not prove that the properties hold in other traces. To search [every timing](../counterexamples.md#any-timing) of its writes and faults, add --any-timing.
mc also observes the Kafka model's three guarantees. It reports their violations with a cause and a fix. If the script has neither ` + "`check:`" + ` nor any ` + "`expect:`" + `, a violation gives exit code 12. Otherwise only the listed properties and the expectations affect the exit code. The table of a run with a violation numbers the model's actions, and any other table numbers the script's steps.
The [replay guide](../counterexamples.md#write-a-scenario) has a complete example.

` + "```yaml" + `
steps:
  - produce: {to: b1, values: ok, count: 10, acks: all}
    expect: {offsets: "0..9", leo: {b1: 10}, hw: {b1: 0}}
  - fetch: b2
  - respond: b2
    expect: {leo: {b2: 10}, cache: {b2: "0 0"}}
  - settle
  - kill: b1
  - fence: b1
    note: Nine seconds later, on a real cluster.
    expect: {leader: b2, leader_epoch: 1}
` + "```" + `

## Steps

Each step runs one command. Write the command as a YAML mapping, as in the example above, or as one line of text, such as ` + "`produce b1 acks=all`" + `. A step can also have an ` + "`expect:`" + ` key, which lists values to check after the command, and a ` + "`note:`" + ` key, which holds a comment.

- If a command cannot run in the current state, the script fails. mc gives the reason, and names a setting or earlier steps with which the command runs, if it finds them.
- If a producer or consumer gets an error, the script fails unless the step expects that error, as in ` + "`expect: {error: NOT_ENOUGH_REPLICAS}`" + `.
- To add ` + "`expect:`" + ` to a one-line command, end the command with a colon, as in ` + "`- settle:` or `- produce b1 acks=all:`" + `.
- A spec can limit how many records and faults a trace contains, with settings such as ` + "`records: 2`" + `. These limits are called bounds. If a script does not set a bound, mc makes that bound high enough for its steps. A script with only ` + "`do:`" + ` steps keeps the bounds of its mode or version.
- A Kafka setting applies to the whole script. For example, ` + "`unclean.leader.election.enable: true`" + ` allows any number of unclean elections.
- To run a script on another version of Kafka's protocol, pass a flag such as ` + "`--set generation=kip-101`" + `. The script fails at the first step where that version does not behave as expected.

Brokers fetch and apply metadata automatically only during the commands ` + "`settle`" + `, ` + "`advance`" + ` and ` + "`await`" + `.
During these commands, the brokers repeat a cycle: they apply metadata updates, then process responses, then send Fetch requests.

Write lists as ` + "`\"1,2\"`" + ` or ` + "`[b1, b2]`" + `. To refer to consecutive records, give the first and last record names, as in ` + "`a..d`" + ` or ` + "`ok-1..ok-10`" + `. Write a time range as ` + "`5s..7500ms`" + `.
Write an epoch cache as pairs of epoch and start offset. For example, ` + "`\"0 0, 1 10\"`" + ` means that epoch 0 starts at offset 0 and epoch 1 starts at offset 10.

Most commands are specific to Kafka, but ` + "`do:`" + ` (run an action) and ` + "`look:`" + ` (check the state) work with any model. In every model, ` + "`expect:`" + ` can check the state variables that appear in the model's traces.
To convert a trace to a script, run ` + "`mc show TRACE --format script`" + `.
If a command elects a leader, ` + "`elects=b3`" + ` chooses another candidate than the first. This needs a mode, or ` + "`next_leader: any`" + `.

## Scripts of a TLA+ module

A script runs on any module. Write each action as a trace labels it. A name without parentheses stands for the action with any arguments.

` + "```yaml" + `
name: lost-power
model: KafkaReplication.tla
steps:
  - do: Produce(b1)
  - do: Fetch(b2, b1, TRUE)
  - do: PowerFailure(b2)
    expect: {log: {b1: "<<0>>", b2: "<<>>"}, running: {b2: FALSE}}
` + "```" + `

` + "`expect:`" + ` names a variable, or one entry of a function, a record or a sequence. Write values as a trace prints them, and put a set, a sequence or a record in quotes.

A module can have several initial states, and an action can have several outcomes. mc follows all of them, up to a million. The script passes if some choice of them takes every step and meets every expectation. mc reports a violation under any choice, even one that misses an expectation. In a script with ` + "`exported: true`" + `, the expectations instead select the outcomes, so an exported trace keeps the recorded ones.

Without ` + "`check:`" + `, mc checks the configuration's properties, except those that only concern liveness. A ` + "`check:`" + ` list replaces them and the check for deadlock. The configuration's constraints, view, symmetry and postconditions do not apply to a script.

## Time

Add ` + "`clock:`" + ` to simulate timeouts in a script. The simulated clock advances only during the commands ` + "`advance`" + ` and ` + "`await`" + `.
To change a duration, set its key, as in ` + "`clock: {lag: 10s}`" + `.

| Key | Default | Meaning |
|---|---|---|
| ` + "`lag`" + ` | 30s | How long a follower may lag before the leader removes it from the ISR (replica.lag.time.max.ms) |
| ` + "`check`" + ` | 15s | How often a leader looks for lagging followers |
| ` + "`session`" + ` | 9s | How long a broker's session lasts without a heartbeat (broker.session.timeout.ms) |
| ` + "`fetch_wait`" + ` | 500ms | How long a Fetch request waits at the leader for new records (replica.fetch.wait.max.ms) |
| ` + "`request`" + ` | 30s | How long a producer waits for a response (request.timeout.ms) |
| ` + "`checkpoint`" + ` | never | How often brokers write their high watermarks to disk |

Sessions expire and requests time out as the clock advances.
In a script with a clock, the ` + "`fence`" + ` command fails if the broker's session has not expired yet. Likewise, the ` + "`shrink`" + ` command fails if the follower has not yet lagged for longer than the ` + "`lag`" + ` timeout.
`
