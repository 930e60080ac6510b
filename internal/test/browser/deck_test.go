package browser

// This file measures the text of slides as Chromium sets it.

import (
	"os"
	"path/filepath"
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
		const bounds = a.e.closest("g[transform]")?.querySelector(".card").getBoundingClientRect() ?? frame;
		if (a.left < bounds.left - 1 || a.right > bounds.right + 1 || a.top < frame.top || a.bottom > frame.bottom) flaws.push("outside: " + a.e.textContent);
		const pixels = parseFloat(getComputedStyle(a.e).fontSize) * a.e.getScreenCTM().a;
		if (pixels < leastPixels && !a.e.matches(".ep")) flaws.push(pixels.toFixed(1) + " pixels: " + a.e.textContent);
		for (const b of texts.slice(i + 1)) {
			if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) flaws.push("overlap: " + a.e.textContent + " / " + b.e.textContent);
		}
	});
	return texts.length ? flaws : ["no text"];
}`

// wantReadableDeck writes the deck of mc show with some arguments, and measures each slide.
func (p *tab) wantReadableDeck(dir string, leastPixels float64, args ...string) {
	p.t.Helper()
	deck := filepath.Join(p.t.TempDir(), "deck") + "/"
	_, stderr := mcIn(p.t, dir, append([]string{"show", "-o", deck}, args...)...)
	slides, _ := filepath.Glob(deck + "*.svg") // The pattern is valid.
	if len(slides) < 4 {
		p.t.Errorf("mc show %s writes %d slides: %s", args, len(slides), stderr)
	}
	for _, file := range slides {
		source, err := os.ReadFile(file)
		p.do(err)
		if flaws := value[[]string](p, measureSlide, string(source), leastPixels); len(flaws) > 0 {
			p.t.Errorf("%s of %s: %q", filepath.Base(file), args, flaws[:min(len(flaws), 3)])
		}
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
