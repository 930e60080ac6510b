package web

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
)

// The parts of the page that its one file has in it.
var (
	styleLink  = regexp.MustCompile(`<link rel="stylesheet" href="([^"]+)">`)
	moduleLink = regexp.MustCompile(`<script type="module" src="([^"]+)"></script>`)
	policy     = regexp.MustCompile(`content="default-src [^"]*"`)
	imported   = regexp.MustCompile(`(?m)^import\s*\{([^}]*)\}\s*from\s*'\./([^']+)';\n`)
	exported   = regexp.MustCompile(`(?m)^export (async function|function|const|let|class) `)
	module     = regexp.MustCompile(`(?m)^(import|export)\b`)
)

// oneFile is the page with its style, modules, worker, loader and engine in it. What it
// runs is named by its digest in the page's policy; it asks for nothing.
func oneFile(site fs.FS, engine, loader []byte, answers string) ([]byte, error) {
	read := func(name string) string {
		text, err := fs.ReadFile(site, name)
		if err != nil {
			panic(err) // the site is embedded
		}
		return string(text)
	}
	page := read("index.html")
	style, entry := styleLink.FindStringSubmatch(page), moduleLink.FindStringSubmatch(page)
	if style == nil || entry == nil || !policy.MatchString(page) {
		return nil, fmt.Errorf("explore: index.html lacks the expected stylesheet link, module script or Content-Security-Policy")
	}
	css := ""
	for _, link := range styleLink.FindAllStringSubmatch(page, -1) {
		css += read(link[1])
	}
	code, err := joined(read, entry[1])
	if err != nil {
		return nil, err
	}
	worker := strings.Replace(read("worker.js"), "importScripts('wasm_exec.js')", "void 0", 1)
	rules := fmt.Sprintf("content=\"default-src 'none'; script-src '%s' 'wasm-unsafe-eval' blob:; style-src '%s'; worker-src blob:; img-src data:; "+
		"base-uri 'none'; form-action 'none'\"", digest(code), digest(css))
	page = policy.ReplaceAllLiteralString(page, rules)
	page = strings.Replace(page, style[0], "<style>"+css+"</style>", 1)
	page = styleLink.ReplaceAllString(page, "")
	// The page starts before the browser has read the engine, which comes last.
	page = strings.Replace(page, entry[0], "", 1)
	page = withElements(page, answers+"<script type=\"application/json\" id=\"mc-worker\">"+quoted(string(loader)+"\n"+worker)+"</script>\n"+
		"<script type=\"module\" async>"+code+"</script>\n"+compressedElement("mc-engine", engine))
	return []byte(page), nil
}

// digest names a text in a page's policy.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// joined is a module with all that it imports, each before what imports it. Their names
// are all different, and only plain imports and exports are used.
func joined(read func(string) string, entry string) (string, error) {
	var out strings.Builder
	seen := map[string]bool{}
	var add func(name string) error
	add = func(name string) error {
		if seen[name] {
			return nil
		}
		seen[name] = true
		text := read(name)
		for _, i := range imported.FindAllStringSubmatch(text, -1) {
			if strings.Contains(i[1], " as ") {
				return fmt.Errorf("explore: %s renames an import, which cannot be bundled: {%s}", name, i[1])
			}
			if err := add(i[2]); err != nil {
				return err
			}
		}
		text = exported.ReplaceAllString(imported.ReplaceAllString(text, ""), "$1 ")
		if found := module.FindString(text); found != "" {
			return fmt.Errorf("explore: %s has an %s statement that cannot be bundled", name, found)
		}
		if strings.Contains(text, "</script") {
			return fmt.Errorf("explore: %s contains a closing script tag and cannot be inlined", name)
		}
		fmt.Fprintf(&out, "// %s\n%s\n", name, text)
		return nil
	}
	err := add(entry)
	return out.String(), err
}

// quoted is a text as JSON that no browser takes for the end of a script.
func quoted(text string) string {
	out, _ := json.Marshal(text) // < is escaped; a text always can be
	return string(out)
}
