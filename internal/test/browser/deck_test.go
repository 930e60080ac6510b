package browser

// This file measures the text and the rows of slides as Chromium sets them.

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// measureSlide returns the flaws of an SVG slide. It trims each text box to about the height of its letters.
const measureSlide = `(source, leastPixels) => {
	document.body.innerHTML = source;
	const slide = document.querySelector("svg"), frame = slide.getBoundingClientRect(), flaws = [];
	const texts = [...slide.querySelectorAll("text")].map((e) => {
		const { left, right, top, bottom, height } = e.getBoundingClientRect();
		return { e, left, right, top: top + height / 6, bottom: bottom - height / 6 };
	});
	texts.forEach((a, i) => {
		const bounds = a.e.closest("g:not(.log):has(> rect)")?.querySelector(":scope > rect").getBoundingClientRect() ?? frame;
		const isOutside = (box) => a.left < box.left - 1 || a.right > box.right + 1 || a.top < box.top - 1 || a.bottom > box.bottom + 1;
		if (isOutside(bounds) || isOutside(frame)) flaws.push("outside: " + a.e.textContent);
		if (a.e.textContent.endsWith(" …")) flaws.push("cut off: " + a.e.textContent);
		const pixels = parseFloat(getComputedStyle(a.e).fontSize) * a.e.getScreenCTM().a;
		if (pixels < leastPixels) flaws.push(pixels.toFixed(1) + " pixels: " + a.e.textContent);
		for (const b of texts.slice(i + 1)) {
			if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) flaws.push("overlap: " + a.e.textContent + " / " + b.e.textContent);
		}
	});
	return texts.length ? flaws : ["no text"];
}`

// measureRows returns the name and the box of each row of the slide that measureSlide has loaded.
const measureRows = `() => [...document.querySelectorAll("[data-lane] > .row")].map((e) => {
	const { x, y, width, height } = e.getBBox(), { a, e: left, f: top } = e.getScreenCTM();
	return [e.parentElement.dataset.lane, x, y, width, height, a, left, top].join(" ");
}).join("; ")`

// wantReadableDeck writes the deck of mc show with some arguments, and measures each slide.
func (p *tab) wantReadableDeck(dir string, leastPixels float64, args ...string) {
	p.t.Helper()
	deck := filepath.Join(p.t.TempDir(), "deck") + "/"
	_, stderr := mcIn(p.t, dir, append([]string{"show", "-o", deck}, args...)...)
	slides, _ := filepath.Glob(deck + "*.svg") // The pattern is valid.
	if len(slides) < 4 {
		p.t.Errorf("mc show %s writes %d slides: %s", args, len(slides), stderr)
	}
	rows := ""
	for _, file := range slides {
		source, err := os.ReadFile(file)
		p.do(err)
		if flaws := value[[]string](p, measureSlide, string(source), leastPixels); len(flaws) > 0 {
			p.t.Errorf("%s of %s: %q", filepath.Base(file), args, flaws[:min(len(flaws), 3)])
		}
		own := value[string](p, measureRows)
		if rows = cmp.Or(rows, own); own != "" && own != rows {
			p.t.Errorf("%s of %s has the rows %s, but an earlier slide has %s", filepath.Base(file), args, own, rows)
		}
	}
	if rows == "" {
		p.t.Errorf("mc show %s draws no row", args)
	}
}

func TestDecksOfBuiltinTraces(t *testing.T) {
	files, _ := filepath.Glob("../../../specs/traces/*.json") // The pattern is valid.
	if len(files) == 0 {
		t.Fatal("there are no built-in traces")
	}
	p, dir := blank(t), t.TempDir()
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".json")
		p.wantReadableDeck(dir, 12, name)
		p.wantReadableDeck(dir, 12, name, "--as", "epoch")
	}
}

func TestDecksOfChecks(t *testing.T) {
	p, dir := blank(t), t.TempDir()
	for check, changes := range map[string][]string{
		"--mode legacy": {"", "--as epoch"},
		"--mode epoch --power-failures 1 --records 1":                                    {"--as elr"},
		"--mode legacy --replicas 5 --records 1 --crashes 0 --check committed-on-leader": {"", "--as epoch"},
		"--release 3.9 --records 1":                                                      {"--set reapply_same_partition_epoch=off", "--as 4.1 --set fsync_each_write=on"},
		"die-hard":                                                                       {""},
	} {
		mcIn(t, dir, strings.Fields("check -q -o t.json "+check)...)
		for _, change := range changes {
			p.wantReadableDeck(dir, 13, strings.Fields("t.json "+change)...)
		}
	}
}

func TestDecksOfScripts(t *testing.T) {
	p, dir := blank(t), t.TempDir()
	for _, args := range []string{
		"lesson-kip-101 --as kip-101",
		"lesson-kip-279",
		"divergence-after-power-failure-broken --as epoch",
		"lesson-last-known-leader --set keep_last_known_elr=on --set recovery=balanced",
		"kafka-7414-progress-broken",
		"diverging-epoch-repairs-log --as kip-966",
		"hw-is-smallest-isr-leo --as epoch",
		"two-phase-messages",
	} {
		p.wantReadableDeck(dir, 12, strings.Fields(args)...)
	}
}

// describeRows returns the sorted words of each row of a picture that describe its role and its records.
const describeRows = `(selector) => [...document.querySelectorAll("[data-lane]")].map((row) => {
	const words = [...row.querySelectorAll(selector)].map((e) => e.textContent.toLowerCase()).join(" ");
	const terms = /deposed leader|newly elected|follower of \w+|beyond hw|uncommitted|✓ committed|deleted|truncated|lost|unflushed|leo \d+/g;
	return row.dataset.lane + ": " + (words.match(terms) ?? []).sort().join(", ");
})`

// The slides and the HTML report draw one description of a state with different code.
func TestSlidesShowThePictureOfThePage(t *testing.T) {
	const spec = "lesson-kip-966"
	dir, report, slide := t.TempDir(), blank(t), blank(t)
	mcIn(t, dir, "show", spec, "--alone", "-o", "report.html")
	mcIn(t, dir, "show", spec, "--from", "0", "-o", "deck/")
	report.look(1400, "light") // This turns the animation off.
	report.visit("file://" + filepath.Join(dir, "report.html"))
	files, _ := filepath.Glob(filepath.Join(dir, "deck", "*.svg")) // The pattern is valid.
	if len(files) < 2 {
		t.Fatalf("the deck has %d slides", len(files))
	}
	for step, file := range files {
		value[bool](report, `(step) => Object.assign(document.getElementById("range"), { value: step }).dispatchEvent(new Event("input"))`, step)
		slide.visit("file://" + file)
		want := value[[]string](report, describeRows, ".pic-role, .pic-record:not(.pic-cover) > .pic-state, .pic-unflushed, .pic-end")
		if got := value[[]string](slide, describeRows, "text"); !slices.Equal(got, want) {
			t.Errorf("step %d: the slide has %q, and the page has %q", step, got, want)
		}
	}
}
