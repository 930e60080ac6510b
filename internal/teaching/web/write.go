package web

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
)

// EngineFile is the file of an exported site that holds the engine, compressed with gzip.
// Its name does not end in .gz, because some web servers would then make the browser decompress it.
const EngineFile = "engine.bin"

// ExportSite writes the page to a directory, with its engine: the program built for browsers, and its loader.
func (e *Engine) ExportSite(dir string, engine, loader []byte) error {
	answers, err := e.storedAnswers()
	if err != nil {
		return err
	}
	return write(dir, engine, loader, answers)
}

// ExportPage returns the files of [Engine.ExportSite] as one HTML page.
func (e *Engine) ExportPage(engine, loader []byte) ([]byte, error) {
	answers, err := e.storedAnswers()
	if err != nil {
		return nil, err
	}
	return oneFile(Site(), engine, loader, answers)
}

// storedAnswers returns the element with the answers that an exported page gives without its engine:
// the start page, the catalog and the lessons. The key of an answer is its operation and its lesson.
func (e *Engine) storedAnswers() (string, error) {
	answers := map[string]any{}
	for _, op := range []Op{askStart, askTable, AskHome} {
		answer, err := e.Answer(context.Background(), Question{Op: op}, nil)
		if err != nil {
			return "", err
		}
		answers[string(op)] = answer
	}
	for _, l := range e.lessons() {
		if page, err := e.lesson(l.Name); err == nil { // The engine reports an invalid lesson when a reader opens it.
			answers[string(AskLesson)+" "+strings.ToLower(l.Name)] = page
		}
	}
	text, err := json.Marshal(answers)
	if err != nil {
		return "", err
	}
	return compressedElement("mc-answers", text), nil
}

// compressed returns data in the gzip format.
func compressed(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // The level is valid, and a buffer accepts every write.
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}

// compressedElement returns an HTML element that holds compressed data. The module exported.js reads it.
func compressedElement(id string, data []byte) string {
	return `<script type="text/plain" id="` + id + `">` + base64.StdEncoding.EncodeToString(compressed(data)) + "</script>\n"
}

// withElements adds elements to the end of the page.
func withElements(page, elements string) string {
	return strings.Replace(page, "</body>", elements+"</body>", 1)
}

// sealed adds a checksum to a file of the site, so that a later export can tell whether the user edited it.
func sealed(name string, text []byte) []byte {
	comment := ownfile.JavaScript
	if filepath.Ext(name) == ".html" {
		comment = ownfile.HTML
	}
	return []byte(ownfile.Seal(strings.TrimSuffix(string(text), "\n")+"\n", comment, ""))
}

func write(path string, engine, loader []byte, answers string) error {
	if err := os.MkdirAll(path, 0o777); err != nil {
		return err
	}
	files := fileguard.Set{Kind: ownfile.SiteFile(filepath.Join(path, "index.html"))}
	defer files.Discard()
	err := fs.WalkDir(Site(), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(Site(), name)
		if err != nil {
			return err
		}
		if name == "index.html" {
			text = []byte(withElements(string(text), answers))
		}
		return files.WriteBytes(filepath.Join(path, filepath.FromSlash(name)), sealed(name, text))
	})
	if err != nil {
		return err
	}
	if err := files.WriteBytes(filepath.Join(path, "wasm_exec.js"), sealed("wasm_exec.js", loader)); err != nil {
		return err
	}
	if err := files.WriteBytes(filepath.Join(path, EngineFile), compressed(engine)); err != nil {
		return err
	}
	return files.Commit()
}
