package ci

import (
	"encoding/xml"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
)

func junitCases(t *testing.T, results ...Result) (cases []junitCase) {
	var out strings.Builder
	if err := junit(&out, &Suite{Results: results}); err != nil {
		t.Fatal(err)
	}
	var all junitSuites
	if err := xml.Unmarshal([]byte(out.String()), &all); err != nil {
		t.Fatal(err)
	}
	for _, s := range all.Suites {
		cases = append(cases, s.Cases...)
	}
	return cases
}

func TestReportsKeepAnError(t *testing.T) {
	for _, value := range []int{10, 3000, 40_000} {
		for _, steps := range []int{0, 8, 200, 1000, 3000} {
			first := "M.tla:6: the record " + strings.Repeat("x", value) + " has no field f"
			whole, last := first, ""
			for i := range steps {
				last = fmt.Sprintf("\n%4d  Push at M.tla", i)
				whole += last
			}
			r := Result{Name: "M", Failed: whole}
			var out strings.Builder
			if err := annotations(&out, &Suite{Results: []Result{r}}); err != nil {
				t.Fatal(err)
			}
			line, _, _ := strings.Cut(out.String(), "\n")
			annotation, _ := url.PathUnescape(strings.SplitN(line, "::", 3)[2])
			fault := junitCases(t, r)[0].Error
			if len(fault.Message) > maxAnnotation || !strings.HasSuffix(fault.Message, "has no field f") {
				t.Errorf("%d bytes, %d steps: JUnit has the message %q", value, steps, fault.Message)
			}
			for limit, text := range map[int]string{maxAnnotation: annotation, maxCounterexample: fault.Text} {
				want := "has no field f"
				if len(whole) <= limit {
					want = whole
				} else if len(first) <= limit {
					want = first
				}
				if utf8.RuneCountInString(text) > limit || !strings.Contains(text, want) || !strings.HasSuffix(text, last) {
					t.Errorf("%d bytes, %d steps, limit %d: got\n%s", value, steps, limit, text)
				}
			}
		}
	}
}

func TestJUnitRenamesOnlyCasesThatClash(t *testing.T) {
	invalid := func(name, file string) Result { return Result{Name: name, File: file, Failed: "invalid"} }
	var got []string
	for _, c := range junitCases(t, invalid("MC", "lock/MC.tla"), invalid("MC", "queue/MC.tla"),
		invalid("s", "d/s.yaml"), invalid("s", "d/s.yaml"), invalid("alone", "d/alone.yaml")) {
		got = append(got, c.Class+": "+c.Name)
	}
	if diff := cmp.Diff([]string{"lock/MC: MC", "queue/MC: MC", "s: s", "s: s (2)", "alone: alone"}, got); diff != "" {
		t.Errorf("-want +got\n%s", diff)
	}
}
