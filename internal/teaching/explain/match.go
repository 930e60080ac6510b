package explain

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"mc/internal/forensics/pasted"
)

// Match says how an article was found, and so how far the reader can trust it.
type Match string

// The kinds of match.
const (
	MatchName       Match = "name"       // the query is the name of a topic
	MatchTemplate   Match = "template"   // the query contains a known log message
	MatchIdentifier Match = "identifier" // the query contains a known exception, error code or metric
	MatchGuess      Match = "guess"      // the topic only shares keywords with the query
	MatchUnknown    Match = "unknown"    // the query is an unknown log message or error; Hits are guesses
)

var (
	// identifier matches names such as NOT_ENOUGH_REPLICAS and TimeoutException.
	identifier = regexp.MustCompile(`\b(?:[A-Z]+(?:_[A-Z]+)+|(?:[A-Z][a-z]+){2,})\b`)
	exception  = regexp.MustCompile(`\w(?:Exception|Error)\b`)
	variable   = regexp.MustCompile(` ?<[^<>]*> ?`)
	// prefixEnd matches the punctuation after a prefix such as "[ReplicaFetcherThread-0-4],".
	prefixEnd = regexp.MustCompile(`\]( ?[,:|]| -) `)
	// assignedValue matches the end of "min.insync.replicas=2".
	assignedValue = regexp.MustCompile(`\s*=\s*[\w.-]+\s*$`)
)

// matchLines adds the symptoms that the lines identify, the most serious first.
func (l *Library) matchLines(a *Article, lines []pasted.Line) {
	add := func(s *Symptom, detail string) {
		i := slices.IndexFunc(a.Symptoms, func(t Symptom) bool { return t.Name == s.Name })
		if i < 0 {
			i, a.Symptoms = len(a.Symptoms), append(a.Symptoms, l.toldSymptom(s))
		}
		if told := &a.Symptoms[i]; detail != "" && !slices.Contains(told.Details, detail) {
			told.Details = append(told.Details, detail)
		}
	}
	wordings := l.wordings()
	for _, line := range lines {
		if s := l.symptomForLine(line, wordings); s != nil {
			a.Match = MatchTemplate
			add(s, line.Detail)
		} else if line.Logged {
			a.UnknownLines++
		}
		for _, name := range identifier.FindAllString(line.Message, -1) {
			if s := l.symptomWithWords(name); s != nil {
				a.Match = cmp.Or(a.Match, MatchIdentifier)
				add(s, "")
			}
		}
	}
	severity := map[Nature]int{Harm: 2, Depends: 1}
	slices.SortStableFunc(a.Symptoms, func(s, t Symptom) int { return severity[t.Is] - severity[s.Is] })
}

func (l *Library) symptomForLine(line pasted.Line, wordings []messageWording) *Symptom {
	for i := range l.Symptoms {
		if slices.Contains(l.Symptoms[i].Templates, line.Template) {
			return &l.Symptoms[i]
		}
	}
	// A wording may include a prefix, and a prefix may contain a wording's first word.
	message, body := normalize(prefixEnd.ReplaceAllString(line.Message, "] ")), normalize(line.Body)
	for _, w := range wordings {
		if w.matches(body) || w.matches(message) {
			return w.symptom
		}
	}
	return l.symptomWithWords(line.Body)
}

// symptomWithWords returns the symptom that lists text among its Words, or nil.
func (l *Library) symptomWithWords(text string) *Symptom {
	text = normalize(text)
	for i := range l.Symptoms {
		if slices.ContainsFunc(l.Symptoms[i].Words, func(w string) bool { return strings.EqualFold(w, text) }) {
			return &l.Symptoms[i]
		}
	}
	return nil
}

func normalize(text string) string {
	return strings.ToLower(strings.Join(strings.Fields(text), " "))
}

// A messageWording is an entry of Symptom.Words that has variable parts. It matches
// messages that the log parser has no template for, such as those of old releases.
type messageWording struct {
	symptom  *Symptom
	literals []string
	length   int
}

// wordings returns all wordings, the most specific first.
func (l *Library) wordings() (all []messageWording) {
	for i := range l.Symptoms {
		for _, words := range l.Symptoms[i].Words {
			if strings.Contains(words, "<") {
				literals := variable.Split(normalize(words), -1)
				all = append(all, messageWording{&l.Symptoms[i], literals, len(strings.Join(literals, ""))})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b messageWording) int { return b.length - a.length })
	return all
}

// matches reports whether the message contains all literals in order. The first
// must start the message or follow a prefix, so that "Not X" does not match "X".
func (w messageWording) matches(message string) bool {
	for i, literal := range w.literals {
		before, after, found := strings.Cut(message, literal)
		if before = strings.TrimSpace(before); !found || i == 0 && before != "" && !strings.ContainsAny(before[len(before)-1:], "]:.") {
			return false
		}
		message = after
	}
	return true
}

// caveat tells the reader which parts of the query mc did not recognize.
func (t *writer) caveat(a *Article) {
	switch {
	case a.Match == MatchGuess:
		t.Paragraph("", "Guess: mc found no exact match. The entry below shares some words with your text, but may not answer your question.")
	case a.Match == MatchUnknown:
		t.Paragraph("", "mc does not know this message and cannot tell whether it indicates a problem.")
	case a.UnknownLines > 0 && a.Match == MatchIdentifier:
		t.Paragraph("", "mc does not know this message, but recognizes a name in it and explains that name below.")
	case a.UnknownLines > 0:
		t.line("mc does not know %d of these log lines. The explanation covers only the others.", a.UnknownLines)
	}
}
