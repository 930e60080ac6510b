package browser

// This file checks what an exported site downloads, and when.

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"testing"
)

const (
	enginePath = "/engine.bin"
	megabyte   = 1_000_000
)

// countingWriter adds the size of a response to a total.
type countingWriter struct {
	http.ResponseWriter
	total *atomic.Int64
}

func (w countingWriter) Write(data []byte) (int, error) {
	w.total.Add(int64(len(data)))
	return w.ResponseWriter.Write(data)
}

func TestSizeOfTheSite(t *testing.T) {
	files, err := os.ReadDir(filepath.Join(made(t), "site"))
	if err != nil {
		t.Fatal(err)
	}
	var size int64
	for _, file := range files {
		info, err := file.Info()
		if err != nil {
			t.Fatal(err)
		}
		size += info.Size()
	}
	if t.Logf("the site has %d bytes", size); size > 20*megabyte {
		t.Error("the site has more than 20 MB")
	}
}

// TestLessonNeedsNoEngine opens a lesson from the list, and reads every step up to its first exercise.
func TestLessonNeedsNoEngine(t *testing.T) {
	var transferred atomic.Int64
	files := http.FileServer(http.Dir(filepath.Join(made(t), "site")))
	h := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { files.ServeHTTP(countingWriter{w, &transferred}, r) }))
	p := screen(t, h, "start", nil)
	p.click(`[data-kind="lesson"][data-name="kip-966"]`, "")
	p.settled("lesson")
	for p.names("[data-page]", "data-page")[0] != "14" {
		p.next()
	}
	p.wantText("#heading-lesson", "The ELR works only if the loss is detected")
	if t.Logf("the lesson has transferred %d bytes", transferred.Load()); transferred.Load() > 2*megabyte {
		t.Error("the lesson has transferred more than 2 MB")
	}
	if len(p.visible("[data-engine-notice]")) > 0 {
		t.Error("the lesson loads the engine")
	}
	p.quiet(h)
}

// TestCutDownloadRecovers cuts the engine's download in the middle, then refuses it, and then delivers it.
func TestCutDownloadRecovers(t *testing.T) {
	dir := filepath.Join(made(t), "site")
	engine, err := os.ReadFile(dir + enginePath)
	if err != nil {
		t.Fatal(err)
	}
	var attempts atomic.Int32
	cut := make(chan struct{})
	files := http.FileServer(http.Dir(dir))
	h := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != enginePath {
			files.ServeHTTP(w, r)
			return
		}
		switch attempts.Add(1) {
		case 1:
			w.Header().Set("Content-Length", strconv.Itoa(len(engine)))
			_, _ = w.Write(engine[:5*megabyte])
			_ = http.NewResponseController(w).Flush()
			select {
			case <-cut:
			case <-t.Context().Done():
			}
		case 2:
			w.WriteHeader(http.StatusServiceUnavailable)
		default:
			files.ServeHTTP(w, r)
		}
	}))
	p := blank(t)
	p.size(390, 844, "light")
	p.visit(h.URL + "#run?" + url.Values{"spec": {lossSpec}, "do": lossSteps[:2]}.Encode())
	waitForNotice := func(text string) {
		p.until("the notice says "+text, `(text) => document.querySelector("[data-engine-notice]")?.innerText.includes(text)`, text)
	}
	waitForNotice(fmt.Sprintf(" of %.1f MB", float64(len(engine))/megabyte))
	if cards := p.visible(".card"); len(cards) > 0 {
		t.Errorf("the page shows the empty cards %q", cards)
	}
	p.picture("engine-loading")
	close(cut)
	for _, failure := range []string{"the download was interrupted", "status 503"} {
		waitForNotice(failure)
		p.picture("engine-failed")
		p.click(`[data-action="retry-engine"]`, "")
	}
	p.stands(2)
	p.take(lossSteps[2])
	if pages := h.times("/"); pages != 1 || len(p.visible("[data-engine-notice]")) > 0 {
		t.Errorf("the page was loaded %d times, and shows the notice %q", pages, p.visible("[data-engine-notice]"))
	}
}

func TestSiteOnDiskSaysWhatToDo(t *testing.T) {
	p := open(t, "file://"+filepath.Join(made(t), "site", "index.html"))
	p.until("the advice is visible", `() => getComputedStyle(document.querySelector("[data-start-advice]")).opacity === "1"`)
	p.wantText("[data-start-advice]", "python3 -m http.server", "mc explore -o explorer.html")
	p.picture("site-on-disk")
}

func TestOneFileLoadsItsEngine(t *testing.T) {
	h := &host{URL: "file://" + filepath.Join(made(t), "explorer.html")}
	p := screen(t, h, "run", spec(lossSpec))
	p.take(lossSteps[0])
	p.quiet(h)
}
