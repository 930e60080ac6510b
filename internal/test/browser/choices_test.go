package browser

// This file checks that "Compare versions" says what the command that it prints says.

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// comparedTraces has the arguments of a check for each kind of trace.
var comparedTraces = map[string][]string{
	"mode":     strings.Fields("--mode elr --crashes 1 --power-failures 1 --records 1"),
	"release":  strings.Fields("--release 3.9 --records 1"),
	"liveness": append(strings.Fields("--mode epoch --replicas 2 --min-isr 1 --records 1 --crashes 0 --fairness gone --eventually-always"), "leader != none"),
}

// mcIn runs mc in a directory, and returns its standard output and standard error.
func mcIn(t *testing.T, dir string, args ...string) (stdout, stderr string) {
	t.Helper()
	var messages strings.Builder
	cmd := exec.Command(program(t), args...)
	cmd.Dir, cmd.Stderr, cmd.Env = dir, &messages, append(os.Environ(), "MC_CACHE=off")
	out, err := cmd.Output()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return string(out), messages.String()
}

// catchDownloads makes the page keep each file that it offers, in place of the browser.
func (p *tab) catchDownloads() {
	value[bool](p, `() => {
		const create = URL.createObjectURL;
		URL.createObjectURL = (blob) => ((window.downloaded = blob), create(blob));
		HTMLAnchorElement.prototype.click = () => {};
		return true;
	}`)
}

// download clicks on a button, and returns the text of the file that the page offers.
func (p *tab) download(action string) string {
	p.t.Helper()
	value[bool](p, `() => delete window.downloaded`)
	p.click(`[data-action="`+action+`"]`, "")
	p.until("the page offers a file", `() => window.downloaded`)
	return value[string](p, `() => window.downloaded.text()`)
}

// chooseAtRandom uses one control of the comparison. It returns the chosen mode or version, if any.
func (p *tab) chooseAtRandom(random *rand.Rand) (version string) {
	pick := func(all []string) string { return all[random.IntN(len(all))] }
	switches, constants := p.names("[data-switch]", "data-switch"), p.names(`[data-field="one-more"] option`, "value")
	switch kind := random.IntN(6); {
	case kind == 0 && len(switches) > 0:
		p.click(`[data-switch="`+pick(switches)+`"]`, "")
	case kind == 1:
		p.change(`[data-field="one-more"]`, pick(constants[1:]))
	case kind == 2:
		version = pick(p.names(`[data-field="other"] optgroup:first-of-type option`, "value"))
	default:
		version = pick(p.names(`[data-field="other"] optgroup option`, "value"))
	}
	if version != "" {
		p.change(`[data-field="other"]`, version)
	}
	p.settled("worlds")
	return version
}

// wantResultOfCommand runs the command on the page. After the choice of a version, that must be the only option.
func (p *tab) wantResultOfCommand(dir, version string) {
	p.t.Helper()
	if refusal := p.visible("[data-error]"); len(refusal) > 0 {
		link, args := p.link(), []string{"replay", "t.json", "--as=" + p.link().Get("as")}
		for key := range link {
			if name, isConstant := strings.CutPrefix(key, "other."); isConstant {
				args = append(args, "--set", name+"="+link.Get(key))
			}
		}
		if _, stderr := mcIn(p.t, dir, args...); !strings.Contains(strings.Join(strings.Fields(stderr), " "), refusal[0]) {
			p.t.Errorf("the page says %q, but mc %s says %q", refusal, args, stderr)
		}
		return
	}
	commands := p.visible("[data-command]")
	if len(commands) == 0 {
		p.wantText(`[data-fix="none"]`, "Both sides show the same version")
		return
	}
	args := strings.Fields(commands[0])[1:]
	if version != "" && !slices.Equal(args[2:], []string{"--as", version}) {
		p.t.Errorf("after the choice of %s, the command is %s", version, commands[0])
	}
	if len(p.visible(`[data-action="download-trace"]`)) > 0 {
		write(p.t, filepath.Join(dir, args[1]), p.download("download-trace"))
	}
	var result struct {
		Change struct{ From, To, Verdict, Answer string }
	}
	stdout, stderr := mcIn(p.t, dir, append(args, "--json")...)
	if err := json.Unmarshal([]byte(stdout), &result); err != nil {
		p.t.Fatalf("%s: %v\n%s", commands[0], err, stderr)
	}
	want, verdict := result.Change, p.names("[data-replay-verdict]", "data-replay-verdict")[0]
	names := p.names(`[aria-labelledby="heading-all"] thead th`, "title")[1:]
	isGreen := len(p.visible(`[data-world="1"] .chip.good`)) > 0
	if verdict != want.Verdict || !slices.Equal(names, []string{want.From, want.To}) || isGreen != (verdict == "fixed") {
		p.t.Errorf("the page has the verdict %q (green: %t) and the names %q, but %s says %+v", verdict, isGreen, names, commands[0], want)
	}
	p.wantText("[data-sentence]", want.Answer)
	p.t.Logf("%s: %s", commands[0], verdict)
}

func TestChoicesAgreeWithReplay(t *testing.T) {
	for name, args := range comparedTraces {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			mcIn(t, dir, append([]string{"check", "-q", "-o", "t.json"}, args...)...)
			server := explore(t, filepath.Join(dir, "t.json"))
			first := open(t, server.URL)
			first.settled("play")
			first.click("header nav a", "Compare versions")
			first.settled("worlds")
			link := value[string](first, "() => location.hash")
			for engine, host := range map[string]func(*testing.T) *host{"server": func(*testing.T) *host { return server }, "wasm": site} {
				t.Run(engine, func(t *testing.T) {
					h := host(t)
					p, random := open(t, h.URL+link), rand.New(rand.NewPCG(*walkSeed, uint64(len(name+engine))))
					p.settled("worlds")
					p.catchDownloads()
					if got := p.names(`[data-field="other"] optgroup option`, "value")[:3]; !slices.Equal(got, []string{"legacy", "epoch", "elr"}) {
						t.Errorf("the list starts with %q", got)
					}
					p.wantResultOfCommand(dir, "")
					p.whole("choices-" + name + "-" + engine)
					for range 8 {
						p.wantResultOfCommand(dir, p.chooseAtRandom(random))
					}
					p.quiet(h)
				})
			}
		})
	}
}
