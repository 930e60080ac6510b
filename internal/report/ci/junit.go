package ci

import (
	"encoding/xml"
	"fmt"
	"io"
	"path/filepath"
	"strings"
)

// The elements that the readers of JUnit's XML have in common. An undecided result is an
// error, unless a failure has made mc skip it.
type (
	junitSuites struct {
		XMLName  xml.Name     `xml:"testsuites"`
		Name     string       `xml:"name,attr"`
		Tests    int          `xml:"tests,attr"`
		Failures int          `xml:"failures,attr"`
		Errors   int          `xml:"errors,attr"`
		Skipped  int          `xml:"skipped,attr,omitempty"`
		Time     string       `xml:"time,attr"`
		Suites   []junitSuite `xml:"testsuite"`
	}
	junitSuite struct {
		Name     string      `xml:"name,attr"`
		Tests    int         `xml:"tests,attr"`
		Failures int         `xml:"failures,attr"`
		Errors   int         `xml:"errors,attr"`
		Skipped  int         `xml:"skipped,attr"`
		Time     string      `xml:"time,attr"`
		File     string      `xml:"file,attr,omitempty"`
		Cases    []junitCase `xml:"testcase"`
		Out      string      `xml:"system-out,omitempty"`
	}
	junitCase struct {
		Name    string        `xml:"name,attr"`
		Class   string        `xml:"classname,attr"`
		Time    string        `xml:"time,attr"`
		File    string        `xml:"file,attr,omitempty"`
		Line    int           `xml:"line,attr,omitempty"`
		Failure *junitFault   `xml:"failure"`
		Error   *junitFault   `xml:"error"`
		Skipped *junitSkipped `xml:"skipped"`
		Out     string        `xml:"system-out,omitempty"`
	}
	junitSkipped struct {
		Message string `xml:"message,attr"`
	}
	junitFault struct {
		Message string `xml:"message,attr"`
		Type    string `xml:"type,attr"`
		Text    string `xml:",chardata"`
	}
)

func seconds(s float64) string { return fmt.Sprintf("%.3f", s) }

func junit(w io.Writer, s *Suite) error {
	all, count := s.claims()
	out := junitSuites{Name: s.Program, Tests: len(all) - count[observed], Failures: count[unmet], Errors: count[open] + count[failed],
		Skipped: count[skipped], Time: seconds(s.Took())}
	nameTestCases(all)
	var order []*Result
	byResult := map[*Result][]claim{}
	for _, c := range failuresFirst(all) {
		if byResult[c.of] == nil {
			order = append(order, c.of)
		}
		byResult[c.of] = append(byResult[c.of], c)
	}
	for _, r := range order {
		out.Suites = append(out.Suites, r.junit(byResult[r], r.warnings(s)))
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	e := xml.NewEncoder(w)
	e.Indent("", "  ")
	if err := e.Encode(out); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func (r *Result) junit(claims []claim, warnings []string) junitSuite {
	suite, took := junitSuite{Name: r.Name, File: filepath.ToSlash(r.File)}, 0.0
	for _, c := range claims {
		if c.state == observed { // A test case would have to pass or fail.
			suite.Out += c.name + ": " + c.text(maxCounterexample, bytesOf) + "\n\n"
			continue
		}
		suite.Tests++
		took += c.took
		one := junitCase{Name: c.testCase.name, Class: c.testCase.class, Time: seconds(c.took), File: filepath.ToSlash(c.file), Line: c.line}
		fault := func() *junitFault {
			return &junitFault{Message: c.headline(), Type: c.state.String(), Text: c.text(maxCounterexample, bytesOf)}
		}
		switch c.state {
		case met:
			one.Out = c.said
		case skipped:
			suite.Skipped++
			one.Skipped = &junitSkipped{c.said}
		case unmet:
			suite.Failures++
			one.Failure = fault()
		default:
			suite.Errors++
			one.Error = fault()
		}
		suite.Cases = append(suite.Cases, one)
	}
	suite.Out += strings.Join(warnings, "\n")
	suite.Time = seconds(took)
	return suite
}
