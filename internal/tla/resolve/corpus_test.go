package resolve

import (
	"errors"
	"flag"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/corpustest"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

var updateDigests = flag.Bool("update", false, "rewrite modules/digests.txt")

const tlaTools = "tlaplus/tlaplus/tlatools/org.lamport.tlatools"

// corpus returns a path in the directory of OWNER/REPO checkouts.
func corpus(t *testing.T, path string) string {
	t.Helper()
	dir := os.Getenv("MC_TLA_CORPUS")
	if dir == "" {
		t.Skip("MC_TLA_CORPUS is not set")
	}
	path = filepath.Join(dir, path)
	if _, err := os.Stat(path); err != nil {
		t.Skip(err)
	}
	return path
}

func filesUnder(t *testing.T, dir, suffix string) (paths []string) {
	t.Helper()
	for _, file := range corpustest.Files(t, dir, filepath.Ext(suffix)) {
		if strings.HasSuffix(file.Name, suffix) {
			paths = append(paths, file.Name)
		}
	}
	return paths
}

// analyze does what SANY does: it resolves a module without a configuration.
func analyze(options Options) (m *module, err error) {
	defer source.Catch(&err)
	l := newLoader(options)
	m = l.loadRoot()
	checkLevels(l.bound, nil)
	return m, nil
}

func TestCorpusModules(t *testing.T) {
	for _, dir := range []string{"tlaplus/Examples/specifications", "Vanlightly/kafka-tlaplus", "hachikuji/kafka-specification", tlaTools + "/test/tla2sany/semantic/corpus"} {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			paths := filesUnder(t, dir, ".tla")
			for _, path := range paths {
				// NegativeOpTest defines unary minus twice, and SANY's own test skips it.
				if _, err := analyze(Options{Module: path}); err != nil && filepath.Base(path) != "NegativeOpTest.tla" {
					t.Error(err)
				}
			}
			t.Logf("%d modules", len(paths))
		})
	}
}

// moduleFor returns the module of a configuration: the one that the manifest of
// tlaplus/Examples lists before it, or else the one with the same name, or the only one beside it.
func moduleFor(cfg string) string {
	for dir := filepath.Dir(cfg); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		manifest, _ := os.ReadFile(filepath.Join(dir, "manifest.json"))
		module := ""
		for _, match := range regexp.MustCompile(`"path": "(.*)"`).FindAllStringSubmatch(string(manifest), -1) {
			if strings.HasSuffix(match[1], ".tla") {
				module = match[1]
			} else if root, ok := strings.CutSuffix(filepath.ToSlash(cfg), match[1]); ok {
				return filepath.Join(root, module)
			}
		}
	}
	if filepath.Base(cfg) == "IndInv_apa_init.cfg" {
		return filepath.Join(filepath.Dir(cfg), "IndInv_apa.tla")
	}
	if modules, _ := filepath.Glob(filepath.Join(filepath.Dir(cfg), "*.tla")); len(modules) == 1 {
		return modules[0]
	}
	return withoutExtension(cfg) + ".tla"
}

func TestCorpusModels(t *testing.T) {
	for _, dir := range []string{"tlaplus/Examples/specifications", "Vanlightly/kafka-tlaplus"} {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			paths, resolved := filesUnder(t, dir, ".cfg"), 0
			for _, path := range paths {
				spec, err := Load(Options{Module: moduleFor(path), Config: path})
				d, _ := errors.AsType[*source.Diagnostic](err)
				switch {
				case err == nil:
					resolved++
					verify(t, spec)
					for _, w := range spec.Warnings {
						t.Logf("%s: warning: %s", w.Span, w.Message)
					}
				case d.Class == source.Unsupported:
					t.Logf("%s: %s", filepath.Base(path), d.Message)
				default:
					t.Errorf("%s: %v", path, err)
				}
			}
			t.Logf("%d of %d models resolve", resolved, len(paths))
		})
	}
}

func TestCorpusErrors(t *testing.T) {
	// The resolver does not apply these rules of SANY.
	tolerated := regexp.MustCompile(strings.Join([]string{
		`E4200_Use|E435[0-467]`,    // proofs and theorems
		`E433[1-6]`,                // labels that no name selects
		`E424[467]|E427[23]|E4290`, // primes in operator arguments and recursive operators
		`E4205_At`,                 // a primed @ that is an action
		`E4294`,                    // statements between RECURSIVE and the definition
		`E4223`,                    // a nested module with the name of a file
		`E4260_1`,                  // f[a, b] for a function of one pair
	}, "|"))
	rejected, total := 0, 0
	for _, path := range filesUnder(t, tlaTools+"/test/tla2sany/semantic/error_corpus", "_Test.tla") {
		name := filepath.Base(path)
		_, err := analyze(Options{Module: path})
		if name[0] == 'W' {
			if err != nil {
				t.Errorf("SANY only warns: %v", err)
			}
			continue
		}
		total++
		if err != nil {
			rejected++
		} else if !tolerated.MatchString(name) {
			t.Errorf("%s is accepted", name)
		}
	}
	t.Logf("%d of %d errors are reported", rejected, total)
}

// publishedModules resolves the published counterparts of the built-in modules.
func publishedModules(t *testing.T) (modules []*module) {
	dirs := []string{corpus(t, tlaTools+"/src/tla2sany/StandardModules"), corpus(t, "tlaplus/CommunityModules/modules"), corpus(t, "tlaplus/tlapm/library")}
	read := func(path string) (file *source.File, err error) {
		for _, dir := range dirs {
			if file, err = source.ReadFile(filepath.Join(dir, path)); err == nil {
				break
			}
		}
		return file, err
	}
	for _, name := range Modules() {
		// The corpus lacks Apalache's modules, and BagsTheorems conflicts with TLC's Bags.
		if name == "Apalache" || name == "Variants" || name == "BagsTheorems" {
			continue
		}
		if m, err := analyze(Options{Module: name + ".tla", ReadFile: read}); err != nil {
			t.Error(err)
		} else {
			modules = append(modules, m)
		}
	}
	return modules
}

func TestLibraryInterfaces(t *testing.T) {
	for _, published := range publishedModules(t) {
		if published.name == "TLAPS" {
			continue
		}
		builtIn := newLoader(Options{}).loadLibrary(published.name)
		for _, pair := range [][2]*module{{published, builtIn}, {builtIn, published}} {
			for s := range pair[0].scope.all() {
				isExported := !s.local && !s.origin().theorem && pair[0].exportStrength(s) != retired
				if other := pair[1].scope.symbols[s.name]; isExported && (other == nil || other.local || !sameSignature(s, other)) {
					t.Errorf("%s: %s!%s has no counterpart", s.span, published.name, s.name)
				}
			}
		}
	}
}

// TestLibraryNames compares modules/names.txt with the published modules. That file must not change, so the test ignores the
// few words that have moved since. TLC still reads the module TLC, which Bags no longer extends, unless it writes no trace specification.
func TestLibraryNames(t *testing.T) {
	moved := map[string]string{
		"Bags": "EXTENDS TLC", "SequencesExt": "SubSeq", "TLCExt": "Trace", "TLAPS": "CVC5 CVC5T ENABLEDrewrites ENABLEDrules",
	}
	plausible := regexp.MustCompile(`^(\w{1,24}|\S{1,2})$`) // as a string in a model
	for _, m := range publishedModules(t) {
		ranked := func(list []string) []string {
			return distinct(slices.DeleteFunc(slices.Clone(list), func(word string) bool {
				s := m.scope.symbols[word]
				isIgnored := slices.Contains(strings.Fields(languageNames+" "+moved[m.name]), word)
				return isIgnored || !plausible.MatchString(word) || s != nil && s.origin().theorem
			}))
		}
		v := libraryVocabulary(m.name)
		for _, pair := range [][2][]string{{v.extends, m.extends}, {v.instantiates, m.instantiates}, {v.words, m.tree.Words}, {v.strings, m.tree.Strings}} {
			if got, want := ranked(pair[0]), ranked(pair[1]); !slices.Equal(got, want) {
				t.Errorf("%s: names.txt has %q, but the published module has %q", m.name, got, want)
			}
		}
	}
}

func compareGenerated(t *testing.T, path, old, text, command string) {
	if *updateDigests {
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if text != strings.ReplaceAll(old, "\r", "") {
		t.Errorf("%s is out of date; run %s", path, command)
	}
}

// versions returns the files of a directory in every commit of its repository.
func versions(t *testing.T, dir string) (files []*source.File) {
	log, err := exec.Command("git", "-C", dir, "log", "--format=", "--raw", "--no-abbrev", "--no-renames", "--", "*.tla").Output()
	if err != nil {
		t.Fatalf("reading the history of %s: %v", dir, err)
	}
	for line := range strings.Lines(string(log)) {
		fields := strings.Fields(line) // The fields are two modes, two blobs, a status and the path.
		if len(fields) != 6 || !slices.Contains(Modules(), withoutExtension(filepath.Base(fields[5]))) {
			continue
		}
		if text, err := exec.Command("git", "-C", dir, "cat-file", "blob", fields[3]).Output(); err == nil {
			files = append(files, source.NewFile(fields[5], text))
		}
	}
	return files
}

func TestPublishedDigests(t *testing.T) {
	const command = "go test ./internal/tla/resolve -run TestPublishedDigests -update"
	files := slices.Concat(versions(t, corpus(t, "tlaplus/CommunityModules")), versions(t, corpus(t, "tlaplus/tlapm/library")),
		corpustest.Files(t, tlaTools+"/src/tla2sany/StandardModules", ".tla"),
		corpustest.Files(t, "tlaplus/Examples/specifications/SpecifyingSystems/Standard", ".tla"))
	digests, uses := map[string][]string{}, map[string][]string{}
	var natives []string
	for _, file := range files {
		tree, err := syntax.Parse(file)
		if err != nil {
			continue
		}
		library := newLoader(Options{}).loadLibrary(tree.Name.Name)
		for _, unit := range tree.Units {
			var name string
			switch u := unit.(type) {
			case *syntax.OperatorDef:
				name = u.Name.Name
			case *syntax.FunctionDef:
				name = u.Name.Name
			default:
				continue
			}
			key := tree.Name.Name + "." + name
			digests[key] = append(digests[key], digest(unit, func(used string) { uses[name] = append(uses[name], used) }))
			if library != nil && library.scope.symbols[name] != nil && (library.scope.symbols[name].primitive || library.scope.symbols[name].replacesCopies()) {
				natives = append(natives, name)
			}
		}
	}
	needed := map[string]bool{}
	for ; len(natives) > 0; natives = natives[1:] {
		if !needed[natives[0]] {
			needed[natives[0]], natives = true, append(natives, uses[natives[0]]...)
		}
	}
	text := "# Generated by " + command + " with MC_TLA_CORPUS set. See natives.go.\n"
	for _, key := range slices.Sorted(maps.Keys(digests)) {
		if _, name, _ := strings.Cut(key, "."); needed[name] {
			text += key + " " + strings.Join(slices.Compact(slices.Sorted(slices.Values(digests[key]))), " ") + "\n"
		}
	}
	compareGenerated(t, "modules/digests.txt", publishedDigests, text, command)
}

func TestPublishedCopiesAreNative(t *testing.T) {
	for _, published := range publishedModules(t) {
		builtIn := newLoader(Options{}).loadLibrary(published.name)
		for _, s := range published.ownDefinitions() {
			if b := builtIn.scope.symbols[s.name]; b != nil && b.primitive && b.body.span.Text() != acceleratedMarker && !s.primitive {
				t.Errorf("%s: %s is not replaced", s.span, s.name)
			}
		}
	}
}
