package lesson

// This file reads and grades the answers that a class hands in.

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/lazyregexp"
	"mc/internal/base/term"
	"mc/internal/base/textenc"
	"mc/internal/check/specfile"
	"mc/traces/explanation/page"
)

// Submission is one answer: an exercise file or a link.
type Submission struct {
	Source string         // the file, the place of a row in a list, or the text of the link's row
	Spec   *specfile.Spec // nil if Err is set
	Err    error
}

const maxList = 8 * bounded.MiB

const lessonLinkPattern = `(?:\b[a-z]+://[^\s\pZ#"<>|]*)?#lesson\?[^\s\pZ,;"<>|\]#]*`

var (
	lessonLink = lazyregexp.New(lessonLinkPattern)
	anyLink    = lazyregexp.New(lessonLinkPattern + `|\b[a-z]+://[^\s\pZ,;"<>|\]]*`)
	// escapedAmpersand matches the separator of a link that was copied from HTML.
	escapedAmpersand = lazyregexp.New(`&(amp;)+`)
	// specKey finds a line that only an exercise file has. A list can label its rows with "name:".
	specKey = lazyregexp.New(`(?m)^\s*\{?\s*"?(model"?\s*:\s*["']?[\w.-]+["']?\s*(,|#.*)?$|name"?\s*:\s*["']?[\w.-]+-exercise-\d)`)
)

func unescapeAmpersands(text string) string { return escapedAmpersand.ReplaceAllString(text, "&") }

// Submissions reads links, exercise files and lists of links. It passes a notice about each skipped
// title row to notify. It also reports whether the arguments are a single link or a single exercise file.
func (b *Book) Submissions(args []string, notify func(string)) (all []Submission, isSingle bool) {
	isSingle = len(args) == 1
	for i, arg := range args {
		if links := anyLink.FindAllString(unescapeAmpersands(arg), -1); links != nil && filetree.Existing(arg) == "" {
			all = append(all, b.submissionsOf(fmt.Sprint("link ", i+1), links)...)
			isSingle = isSingle && len(links) == 1
			continue
		}
		data, err := readStart(arg)
		text := textenc.Decode(data)
		isList := anyLink.MatchString(text) && (isSpreadsheet(arg) || !specKey.MatchString(text))
		switch {
		case err != nil:
			all = append(all, Submission{Source: arg, Err: specfile.Unreadable(arg, err)})
		case !anyLink.MatchString(text) && isSpreadsheet(arg):
			all = append(all, Submission{Source: arg, Err: fmt.Errorf("%s: the list has no links; export the addresses of the links as text", arg)})
		case !isList:
			spec, err := specfile.Parse(arg, data)
			all = append(all, Submission{arg, spec, err})
		case len(data) > maxList:
			all = append(all, Submission{Source: arg, Err: fmt.Errorf("%s: %w; split the list", arg, bounded.TooLarge(maxList))})
		default:
			all, isSingle = append(all, b.listedLinks(arg, text, notify)...), false
		}
	}
	return all, isSingle
}

// isSpreadsheet reports whether the name of a file says that it has columns.
func isSpreadsheet(file string) bool {
	extension := strings.ToLower(filepath.Ext(file))
	return extension == ".csv" || extension == ".tsv"
}

// readStart reads enough of a file to tell whether it exceeds maxList.
func readStart(file string) ([]byte, error) {
	f, err := fileguard.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, maxList+1))
}

// GradeAll returns a grade for each submission. It does not search for the distance to the goal.
func (b *Book) GradeAll(ctx context.Context, all []Submission) (grades []Grade) {
	for _, s := range all {
		grade, err := Grade{Schema: Schema, Says: []string{}}, s.Err
		if err == nil {
			var g *grader
			if g, err = b.grade(ctx, s.Spec); err == nil {
				grade = g.out
			} else {
				grade.Exercise = s.Spec.Name
			}
		}
		if grade.Source = s.Source; err != nil {
			grade.Error = err.Error()
		}
		grades = append(grades, grade)
	}
	return grades
}

// Table writes a row for each grade, and the totals.
func Table(w io.Writer, grades []Grade) error {
	table, counts := page.Table{}, map[string]int{}
	for _, g := range grades {
		reason := cmp.Or(g.Error, g.reason)
		if reason == "" && !g.Right {
			reason, _, _ = strings.Cut(strings.Join(g.Says, " "), ". ")
		}
		reason, _, _ = strings.Cut(reason, "\n")
		table.Add(term.Visible(g.Source), term.Visible(g.Exercise), g.word(), term.Visible(strings.TrimSuffix(reason, ".")))
		counts[g.word()]++
	}
	out := &page.Writer{}
	out.Table("", table, 0)
	out.Printf("\n%d %s, %d %s, %d %s\n", counts[correct], correct, counts[incorrect], incorrect, counts[notGraded], notGraded)
	return out.Flush(w)
}
