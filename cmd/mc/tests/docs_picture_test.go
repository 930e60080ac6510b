package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"mc/internal/teaching/web"
	"mc/model/view/stateview"
	"mc/traces"
)

// startTab is a comparison of the explorer's start page.
type startTab struct {
	Name           string
	Captions, Hide []string
	Film           struct {
		Steps []string
		Sides []struct {
			Title, Subtitle string
			Frames          []struct {
				Title, Note string
				Picture     stateview.Picture
			}
		}
	}
}

func startTabs(t *testing.T) []startTab {
	t.Helper()
	var reply struct {
		Answer []startTab
		Error  string
	}
	web.New(shipped, "").Serve(t.Context(), []byte(`{"op":"start"}`), func(line []byte) {
		if err := json.Unmarshal(line, &reply); err != nil || reply.Error != "" {
			t.Fatal(err, reply.Error)
		}
	})
	return reply.Answer
}

// TestStartPage checks the facts that the captions in specs/help/start.yml state.
func TestStartPage(t *testing.T) {
	tabs := startTabs(t)
	for _, c := range []struct {
		tab, step int
		node      string
		want      [2]string
	}{
		{0, 3, "b2", [2]string{"ISR uncommitted HW0", "ISR uncommitted HW0"}},
		{0, 4, "b2", [2]string{"ISR committed HW0", "ISR committed HW0"}},
		{0, 6, "b2", [2]string{"ISR committed HW0", "ISR committed HW0"}},
		{0, 7, "b2", [2]string{"ISR deleted HW0", "ISR committed HW0"}},
		{0, 8, "b2", [2]string{"elected ISR deleted HW0", "elected ISR committed HW0"}},
		{0, 9, "b2", [2]string{"acting ISR lost HW0", "acting ISR committed HW1"}},
		{1, 5, "b2", [2]string{"ISR committed HW1", "ISR committed HW1"}},
		{1, 11, "b2", [2]string{"acting ISR lost HW0", "acting ISR lost HW0"}},
		{1, 14, "b1", [2]string{"committed HW1", "committed HW1"}},
		{1, 15, "b1", [2]string{"ISR committed HW1", "lost HW0"}},
		{2, 6, "b1", [2]string{"acting ISR uncommitted HW0", "acting ISR uncommitted HW0"}},
		{2, 7, "b1", [2]string{"acting ISR committed HW1", "acting ISR committed HW1"}},
		{2, 9, "b3", [2]string{"fenced committed HW0", "ELR fenced committed HW0"}},
		{2, 12, "b1", [2]string{"ISR fenced deleted HW0", "ELR last known fenced deleted HW0"}},
		{2, 13, "b1", [2]string{"elected ISR deleted HW0", "last known deleted HW0"}},
		{2, 14, "b3", [2]string{"committed HW0", "elected ISR committed HW0"}},
		{2, 16, "b1", [2]string{"acting ISR lost HW0", "deleted HW0"}},
		{2, 16, "b3", [2]string{"committed HW0", "acting ISR committed HW0"}},
	} {
		for i, side := range tabs[c.tab].Film.Sides {
			nodes := side.Frames[c.step].Picture.Nodes
			n := nodes[slices.IndexFunc(nodes, func(n stateview.Node) bool { return n.Name == c.node })]
			got := strings.TrimSpace(fmt.Sprintf("%s %s HW%d", strings.Join(append([]string{n.Leader}, n.Sets...), " "), n.Log.Records[0].State, n.Log.HW))
			if got != c.want[i] {
				t.Errorf("%s, step %d: %s is %q, want %q", side.Title, c.step, c.node, got, c.want[i])
			}
		}
	}
}

// Layout of the README's picture, in pixels, and the time that it stays on each step.
const (
	pictureSide    = 500
	pictureHeight  = 400
	pictureLog     = 200 // the left edge of a log
	pictureRight   = 340 // the right edge of a node
	pictureSeconds = 3
)

// pictureRows has the top edge and the height of each node.
var pictureRows = map[string][2]int{"clients": {96, 30}, "b1": {136, 84}, "b2": {230, 84}, "controller": {324, 30}}

const pictureStyle = `
svg{--bg:#fff;--ink:#1d1f23;--dim:#5c6068;--line:#d3cfc4;--lane:#f5f3ec;--blue:#1f5fae;--red:#c0212a}
@media (prefers-color-scheme:dark){svg{--bg:#1f2125;--ink:#e9e7e1;--dim:#a8aab1;--line:#4a4d55;--lane:#2b2d33;--blue:#8fbcf5;--red:#ff8f8a}}
text{font:14px Helvetica,Arial,sans-serif;fill:var(--ink)}
.b{font-weight:700}.c{text-anchor:middle}.e{text-anchor:end}.s{font-size:12px}.l{font-size:18px}
.dim{fill:var(--dim)}.red{fill:var(--red)}.bg{fill:var(--bg)}.ink{fill:var(--ink)}.blue{fill:var(--blue)}.lane{fill:var(--lane)}
.box{fill:none;stroke:var(--line);stroke-width:1.5}.off{stroke-dasharray:5 4;fill:var(--lane)}
.ring{fill:var(--bg);stroke:var(--ink);stroke-width:2}.wire{fill:none;stroke:var(--blue);stroke-width:2.5}
.uncommitted{fill:var(--bg);stroke:var(--blue);stroke-width:2;stroke-dasharray:5 3}.committed{fill:var(--blue)}
.deleted{fill:none;stroke:var(--red);stroke-width:2;stroke-dasharray:2 3}.lost{fill:var(--red)}
.step{visibility:hidden}.step:last-of-type{visibility:visible}
`

// TestDocsPicture draws the tutorial's animation from the first comparison of the start page.
func TestDocsPicture(t *testing.T) {
	trace, err := traces.Read(strings.NewReader(typed(t, "mc show kip-101-data-loss --format json", t.TempDir())))
	if err != nil {
		t.Fatal(err)
	}
	tab := startTabs(t)[0]
	if !slices.EqualFunc(trace.Steps, tab.Film.Steps[:len(trace.Steps)], func(e traces.Event, name string) bool { return e.Action == name }) {
		t.Fatalf("the tutorial's picture no longer matches: the counterexample does not have the steps %q", tab.Film.Steps)
	}
	p := readmePicture{hide: tab.Hide}
	last := len(tab.Captions) - 1
	slots := last + 2 // The last step stays twice as long.
	share := 100 / float64(slots)
	p.printf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d">`, 2*pictureSide, pictureHeight)
	p.printf("<style>%s@media (prefers-reduced-motion:no-preference){", pictureStyle)
	p.printf(".step{animation:step %ds step-end var(--at) infinite}.step:last-of-type{visibility:hidden;animation-name:last}", slots*pictureSeconds)
	p.printf(".move{animation:move %ds ease-in-out infinite}}", pictureSeconds)
	p.printf("@keyframes step{0%%{visibility:visible}%.3f%%,to{visibility:hidden}}", share)
	p.printf("@keyframes last{0%%{visibility:visible}%.3f%%,to{visibility:hidden}}", 2*share)
	p.printf("@keyframes move{0%%{transform:translate(var(--x),var(--y))}30%%,to{transform:none}}</style>")
	p.box("bg", 0, 0, 2*pictureSide, pictureHeight, 12)
	for i, side := range tab.Film.Sides {
		p.box("box", i*pictureSide+8, 56, pictureSide-16, pictureHeight-64, 12)
		p.text("b", i*pictureSide+20, 81, side.Title+" ("+side.Subtitle+")")
	}
	for step, caption := range tab.Captions {
		p.printf(`<g class="step" style="--at:%ds">`, step*pictureSeconds)
		p.text("b l", 16, 34, fmt.Sprintf("%d/%d", step, last))
		p.text("l", 70, 34, cmp.Or(caption, tab.Film.Sides[0].Frames[step].Title))
		for i, side := range tab.Film.Sides {
			p.printf(`<g transform="translate(%d)">`, i*pictureSide+20)
			p.state(&side.Frames[max(step-1, 0)].Picture, &side.Frames[step].Picture)
			frame := side.Frames[step]
			if frame.Note == "" && step > len(tab.Film.Steps) {
				p.text("s", 0, 378, frame.Title)
			}
			if frame.Picture.Safe != nil && tab.Film.Sides[0].Frames[step].Picture.Lost != nil {
				p.text("b e blue", pictureSide-40, 81, "✓ "+strings.Join(frame.Picture.Safe, ", ")+" is kept")
			}
			p.text("b", 0, 378, frame.Note)
			p.printf("</g>")
		}
		p.printf("</g>")
	}
	generated(t, "../../../docs/kip-101-comparison.svg", p.String()+"</svg>\n")
}

type readmePicture struct {
	strings.Builder
	hide []string // the fields to omit
}

func (p *readmePicture) state(before, now *stateview.Picture) {
	if now.Lost != nil {
		p.text("b e red", pictureSide-40, 81, "✕ "+strings.Join(now.Lost, ", ")+" is lost")
	}
	for i, node := range now.Nodes {
		y, height := pictureRows[node.Name][0], pictureRows[node.Name][1]
		if node.Log != nil {
			p.broker(&before.Nodes[i], &node, now, y, height)
			continue
		}
		var facts []string
		for _, f := range node.Facts {
			if !slices.Contains(p.hide, f.Name) {
				facts = append(facts, cmp.Or(f.Label, f.Name)+" "+f.Value)
			}
		}
		p.box("lane", 0, y, pictureRight, height, 9)
		p.text("b", 10, y+20, node.Name)
		p.text("dim", 96, y+20, strings.Join(facts, " · "))
	}
	for i, m := range now.Messages {
		middle := func(name string) int {
			return pictureRows[name][0] + pictureRows[name][1]/2 + 7*(len(now.Messages)-1) - 14*i
		}
		from, to := middle(m.From), middle(m.To)
		p.printf(`<path class="wire" d="M%d %dc50 0 50 %d 8 %[3]d"/><path class="blue" d="M%[1]d %[4]d l11-6v12z"/>`, pictureRight, from, to-from, to)
		p.moving(0, (from-to)/2, func() {
			name, arguments, _ := strings.Cut(strings.TrimSuffix(m.Text, ")"), " (")
			lines := slices.DeleteFunc(append([]string{name}, strings.Split(arguments, ", ")...), func(line string) bool { return line == "" })
			top := (from+to)/2 - 4 - 7*len(lines)
			p.box("blue", pictureRight+10, top, 114, 8+14*len(lines), 7)
			for n, line := range lines {
				p.text("s c bg", pictureRight+67, top+15+14*n, line)
			}
		})
	}
}

func (p *readmePicture) broker(before, node *stateview.Node, all *stateview.Picture, y, height int) {
	frame, disc, name, role := "box", "ring", "b c", node.Role
	switch {
	case node.Off:
		frame = "box off"
	case node.Leader == stateview.Acting:
		disc, name = "ink", "b c bg"
	case node.Leader == stateview.Elected:
		role = "newly elected"
	case node.Leader == stateview.Stale:
		role = "deposed leader"
	}
	p.box(frame, 0, y, pictureRight, height, 11)
	p.printf(`<circle class="%s" cx="34" cy="%d" r="21"/>`, disc, y+46)
	if node.Leader == stateview.Acting || node.Leader == stateview.Elected {
		p.printf(`<path fill="#d99a12" d="M24 %dl-2-12 7 5 5-7 5 7 7-5-2 12z"/>`, y+24)
	}
	p.text(name, 34, y+51, node.Name)
	p.text("", 68, y+41, role)
	p.text("s b dim", 68, y+60, strings.Join(node.Sets, ", "))
	for _, r := range node.Log.Records {
		rise := 0
		if len(before.Log.Records) == 0 {
			rise = pictureRows[all.Messages[0].From][0] - y
		}
		ink := map[string]string{stateview.Uncommitted: "blue", stateview.Deleted: "red"}[r.State]
		sign := map[string]string{stateview.Committed: "✓ ", stateview.Deleted: "✕ ", stateview.Lost: "✕ "}[r.State]
		p.moving(0, rise, func() {
			p.box(r.State, pictureLog, y+26, 96, 48, 7)
			p.text("b l c "+cmp.Or(ink, "bg"), pictureLog+48, y+48, r.Text)
			p.text("s c "+cmp.Or(ink, "bg"), pictureLog+48, y+65, sign+r.State)
		})
	}
	p.moving(105*(before.Log.HW-node.Log.HW), 0, func() {
		x := pictureLog - 6 + 105*node.Log.HW
		p.box("ink", x, y+8, 3, 70, 1)
		p.text("s b e", x-5, y+19, fmt.Sprint("high watermark ", node.Log.HW))
	})
}

// moving draws something that starts each step at an offset from its place.
func (p *readmePicture) moving(x, y int, draw func()) {
	if x != 0 || y != 0 {
		p.printf(`<g class="move" style="--x:%dpx;--y:%dpx">`, x, y)
		defer p.printf("</g>")
	}
	draw()
}

func (p *readmePicture) printf(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

func (p *readmePicture) box(class string, x, y, width, height, radius int) {
	p.printf(`<rect class="%s" x="%d" y="%d" width="%d" height="%d" rx="%d"/>`, class, x, y, width, height, radius)
}

func (p *readmePicture) text(class string, x, y int, text string) {
	if text != "" {
		p.printf(`<text class="%s" x="%d" y="%d">%s</text>`, class, x, y, html.EscapeString(text))
	}
}
