package browser

// This file presents and prints decks from disk.

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// presentDeck opens the viewer of the deck in a directory.
func presentDeck(t *testing.T, deck string) *tab {
	t.Helper()
	p := blank(t)
	p.size(1280, 756, "light")
	p.visit((&url.URL{Scheme: "file", Path: filepath.Join(deck, "index.html")}).String())
	return p
}

// wantSlide checks that one image is visible, has loaded and is within the window. The name "" stands for no image.
func (p *tab) wantSlide(name string) {
	p.t.Helper()
	got := value[string](p, `() => [...document.images]
		.filter((e) => e.checkVisibility({ visibilityProperty: true }) && e.naturalWidth > 0 && e.getBoundingClientRect().bottom <= innerHeight)
		.map((e) => decodeURIComponent(e.src.split("/").pop())).join(" and ")`)
	if got != name {
		p.t.Errorf("the viewer shows %q, want %q", got, name)
	}
}

// wantSheets prints the page, with the page's own paper size and with the printer's.
func (p *tab) wantSheets(name string, want int) {
	p.t.Helper()
	for _, hasOwnSize := range []bool{true, false} {
		p.do(chromedp.Do(p.ctx, chromedp.Func(func(ctx context.Context, s *chromedp.Target) error {
			pdf, err := cdp.Call(ctx, s, page.PrintToPDF, page.PrintToPDFParams{PreferCSSPageSize: &hasOwnSize})
			if err != nil {
				return err
			}
			if got := len(regexp.MustCompile(`/Type /Page\b`).FindAll(pdf.Data, -1)); got != want {
				p.t.Errorf("%s prints %d sheets, want %d", name, got, want)
			}
			return nil
		})))
	}
}

func TestPageDownPresentsADeck(t *testing.T) {
	for _, c := range []struct {
		check, as string
		slides    int
	}{
		{"--mode legacy", "epoch", 11},
		{"--mode epoch --power-failures 1 --records 1", "elr", 12},
	} {
		dir := t.TempDir()
		mcIn(t, dir, strings.Fields("check -q -o t.json "+c.check)...)
		mcIn(t, dir, "show", "t.json", "--as", c.as, "-o", "deck/")
		p := presentDeck(t, filepath.Join(dir, "deck"))
		for n := 1; n <= c.slides; n++ {
			p.wantSlide(fmt.Sprintf("slide-%03d.svg", n))
			p.picture(fmt.Sprintf("deck-%s-%02d", c.as, n))
			p.press(kb.PageDown)
		}
		p.wantSlide(fmt.Sprintf("slide-%03d.svg", c.slides))
		p.wantSheets(c.as, c.slides)
		if faults := p.heard(); faults != nil {
			t.Errorf("the viewer reports %q", faults)
		}
	}
}

func TestViewerKeysAndAnAddedSlide(t *testing.T) {
	const added = `slide-001 "a" #1 100% <é>.svg`
	deck := filepath.Join(t.TempDir(), "week #3 & 4")
	mcIn(t, t.TempDir(), "show", "lesson-kip-101", "--until", "2", "-o", deck+"/")
	if err := os.WriteFile(filepath.Join(deck, added), []byte(`<svg xmlns="http://www.w3.org/2000/svg" width="400" height="900"/>`), 0o600); err != nil {
		t.Fatal(err)
	}
	mcIn(t, t.TempDir(), "show", "lesson-kip-101", "--until", "2", "-o", deck+"/")
	p := presentDeck(t, deck)
	for _, keys := range [][2]string{{kb.PageDown, kb.PageUp}, {kb.ArrowRight, kb.ArrowLeft}, {kb.ArrowDown, kb.ArrowUp}, {" ", kb.Backspace}, {kb.Enter, kb.Home}} {
		p.press(keys[0])
		p.wantSlide(added)
		p.press(keys[1])
		p.wantSlide("slide-001.svg")
	}
	for _, step := range [][2]string{{kb.PageUp, "slide-001.svg"}, {".", ""}, {"b", "slide-001.svg"}, {"B", ""}, {kb.End, "slide-003.svg"}} {
		p.press(step[0])
		p.wantSlide(step[1])
	}
	p.do(chromedp.Do(p.ctx, chromedp.Reload()))
	p.wantSlide("slide-003.svg")
	p.do(chromedp.Do(p.ctx, chromedp.MouseClickXY(100, 300)))
	p.wantSlide("slide-002.svg")
	p.do(chromedp.Do(p.ctx, chromedp.MouseClickXY(900, 300)))
	p.wantSlide("slide-003.svg")
	p.wantSheets("the deck with a tall slide", 4)
}
