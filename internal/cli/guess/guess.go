// Package guess finds the commands or flags that a user may have meant by an unknown word.
package guess

import (
	"slices"
	"strings"
	"unicode"

	"mc/internal/base/textsearch"
)

// Choice is something that the user could have typed.
type Choice struct {
	Text     string   // what to suggest
	Names    []string // a guess may misspell or abbreviate these
	Synonyms []string // other words with the same meaning
	Help     string
}

// maxSuggestions is the length of the longest list that still helps.
const maxSuggestions = 3

// The scores of each kind of evidence. Shared words score their fraction of all words.
const (
	sameWords   = 3
	misspelled  = 2
	abbreviated = 0.9
)

// Best returns the choices with the strongest evidence, in their order. Without any
// similar name, it returns the choices whose help mentions the guess, if they are few.
func Best(guess string, choices []Choice) (best []Choice) {
	given, highest := words(guess), 0.0
	if len(given) == 0 {
		return nil
	}
	for _, c := range choices {
		switch score := c.score(given); {
		case score > highest:
			best, highest = []Choice{c}, score
		case score == highest && score > 0 && len(best) < maxSuggestions:
			best = append(best, c)
		}
	}
	if given = significant(given); best != nil || len(given) == 0 {
		return best
	}
	for _, c := range choices {
		if shared(given, words(c.Help)) == len(given) {
			best = append(best, c)
		}
	}
	if len(best) >= maxSuggestions {
		return nil
	}
	return best
}

func (c Choice) score(given []string) (score float64) {
	for i, name := range slices.Concat(c.Names, c.Synonyms) {
		known := words(name)
		switch a, b := strings.Join(given, ""), strings.Join(known, ""); {
		case a == b:
			return sameWords
		case i < len(c.Names) && misspells(a, b):
			score = misspelled
		case i < len(c.Names) && len(a) >= 3 && strings.HasPrefix(b, a):
			score = max(score, abbreviated)
		}
		a, b := significant(given), significant(known)
		if shared(a, b) == 1 && len(a) > 1 && (len(b) > 1 || i >= len(c.Names) && len(a) > 2) {
			continue // The other words can reverse the meaning, as in "hard shutdown" and "controlled shutdown".
		}
		if fraction := float64(2*shared(a, b)) / float64(max(1, len(a)+len(b))); fraction >= 0.5 {
			score = max(score, fraction)
		}
	}
	return score
}

// misspells reports whether a word is a name with a typing error.
// A short word is one letter away from too many names.
func misspells(word, name string) bool {
	for i := 1; i < len(word); i++ {
		if word[:i-1]+word[i:i+1]+word[i-1:i]+word[i+1:] == name {
			return true
		}
	}
	return max(len(word), len(name)) >= 4 && len(word) >= 3 && word[0] == name[0] && textsearch.Slip(word, name)
}

// words splits a name or a text, and ignores case, punctuation and plural endings.
func words(text string) []string {
	list := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for i, word := range list {
		switch {
		case strings.HasSuffix(word, "shes"), strings.HasSuffix(word, "ches"):
			list[i] = word[:len(word)-2]
		case len(word) > 3 && !strings.HasSuffix(word, "ss"):
			list[i] = strings.TrimSuffix(word, "s")
		}
	}
	return list
}

// significant drops the words that many unrelated names contain.
func significant(list []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(word string) bool {
		return len(word) < 3 || slices.Contains([]string{"max", "min", "num", "enable", "disable", "allow", "use", "with", "the", "all", "not"}, word)
	})
}

func shared(a, b []string) (n int) {
	for _, word := range a {
		if slices.Contains(b, word) {
			n++
		}
	}
	return n
}
