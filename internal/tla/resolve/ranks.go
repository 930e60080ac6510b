package resolve

import (
	_ "embed"
	"slices"
	"strings"
)

// TLC orders strings, field names and model values by the time at which it first
// interns their text, and CHOOSE makes that order visible. TLC interns
//
//  1. the values of the configuration,
//  2. the operators of the language,
//  3. the tokens of each file, in the order in which SANY parses the files, and
//  4. the string literals of each file, imported files first.
//
// A string therefore has the rank of any identifier with the same text, even if
// that is only a parameter in a standard module.

// libraryNames lists the imports, tokens and strings of the published modules
// that the built-in modules stand for. Each line is "Module.list word...".
// Saved runs identify strings by rank, so a change of this file makes them unreadable.
// TestLibraryNames lists the words that have moved in the published modules.
//
//go:embed modules/names.txt
var libraryNames string

// languageNames has the ASCII operators in the order in which SANY interns them.
const languageNames = `STRING FALSE TRUE BOOLEAN = /= . ' \lnot \neg \land \lor \equiv => SUBSET UNION
	DOMAIN \subseteq \in \notin \ \intersect \union \times ~> [] <> ENABLED UNCHANGED \cdot -+->
	[ ^ / * - -. + ^+ ^* ^# < \leq > \geq ... .. | || && & $$ $ ?? %% % ## ++ -- ** // ^^ @@ !!
	|- |= -| =| <: :> := ::= \oplus \ominus \odot \oslash \otimes \uplus \sqcap \sqcup \div \wr
	\star \o \bigcirc \bullet \prec \succ \preceq \succeq \sim \simeq \ll \gg \asymp \subset
	\supset \supseteq \approx \cong \sqsubset \sqsubseteq \sqsupset \sqsupseteq \doteq \propto
	~ /\ \/ <=> # <= =< >= \X \cap \cup \circ (+) (-) (.) (/) (\X) @`

// A vocabulary is what the ranking needs to know about a file.
type vocabulary struct{ extends, instantiates, words, strings []string }

func (v *vocabulary) imports() []string { return slices.Concat(v.extends, v.instantiates) }

func libraryVocabulary(name string) *vocabulary {
	list := func(kind string) []string {
		_, rest, _ := strings.Cut(libraryNames, "\n"+name+"."+kind+" ")
		line, _, _ := strings.Cut(rest, "\n")
		return strings.Fields(line)
	}
	return &vocabulary{list("extends"), list("instantiates"), list("words"), list("strings")}
}

// internedNames returns the names of steps 2 to 4, with repetitions.
func internedNames(root string, modules map[string]*module) []string {
	names := strings.Fields(languageNames)
	files := map[string]*vocabulary{}
	parse := func(name string) *vocabulary {
		if files[name] == nil {
			if m := modules[name]; m != nil {
				files[name] = &vocabulary{m.extends, m.instantiates, m.tree.Words, m.tree.Strings}
			} else {
				files[name] = libraryVocabulary(name)
			}
			names = append(names, files[name].words...)
		}
		return files[name]
	}
	// SANY parses every extended module that it knows of before it parses the
	// next instantiated module.
	parseExtended := oncePerName(func(name string, recur func(...string)) {
		for _, extended := range parse(name).extends {
			parse(extended)
		}
		recur(files[name].extends...)
	})
	parseInstantiated := oncePerName(func(name string, recur func(...string)) {
		parseExtended(files[name].instantiates...)
		recur(files[name].imports()...)
	})
	analyze := oncePerName(func(name string, recur func(...string)) {
		recur(files[name].imports()...)
		names = append(names, files[name].strings...)
	})
	parseExtended(root)
	parseInstantiated(root)
	analyze(root)
	return names
}

// oncePerName returns a depth-first traversal that visits no name twice.
func oncePerName(visit func(name string, recur func(...string))) (traverse func(...string)) {
	seen := map[string]bool{}
	return func(names ...string) {
		for _, name := range names {
			if !seen[name] {
				seen[name] = true
				visit(name, traverse)
			}
		}
	}
}

// distinct removes all but the first occurrence of each name, in place.
func distinct(names []string) []string {
	seen := make(map[string]bool, len(names))
	result := names[:0]
	for _, name := range names {
		if !seen[name] {
			seen[name] = true
			result = append(result, name)
		}
	}
	return result
}
