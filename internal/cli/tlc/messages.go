package tlc

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"mc/model/transition"
)

// The codes of TLC's messages. Editors reject a code that they do not know.
const (
	codeGeneral              = 1000
	codeNestedExpression     = 2103
	codeAssumptionFalse      = 2104
	codeAssumptionError      = 2105
	codeInitialInvariant     = 2107
	codeInitialProperty      = 2108
	codeIncompleteState      = 2109
	codeInvariant            = 2110
	codeInvariantError       = 2111
	codeActionProperty       = 2112
	codeActionError          = 2113
	codeDeadlock             = 2114
	codeTemporalProperty     = 2116
	codeBehavior             = 2121
	codeBackToState          = 2122
	codeAssertion            = 2132
	codeUnsupported          = 2156
	codeStarting             = 2185
	codeFinished             = 2186
	codeModeSearch           = 2187
	codeModeSimulation       = 2188
	codeComputingInit        = 2189
	codeInitDone             = 2190
	codeLiveness             = 2192
	codeSuccess              = 2193
	codeDepth                = 2194
	codeStatistics           = 2199
	codeProgress             = 2200
	codeCoverageStart        = 2201
	codeCoverageEnd          = 2202
	codeSimulationReport     = 2209
	codeSimulationSummary    = 2210
	codeImpliedTemporal      = 2212
	codeState                = 2217
	codeStuttering           = 2218
	codeParserEnd            = 2219
	codeParserStart          = 2220
	codeConstantWithoutValue = 2222
	codeUndefinedInConfig    = 2229
	codeConstantInvariant    = 2230
	codeTrivialSpec          = 2237
	codeTautology            = 2253
	codeVersion              = 2262
	codeCounterexample       = 2264
	codeLivenessDone         = 2267
	codeConstraints          = 2284
	codePostcondition        = 2404
	codeCoverageAction       = 2772
	codeCoverageInit         = 2773
	codeParsingFailed        = 3002
	codeConfiguration        = 5002
)

// severity is the class of a message, as -tool prints it.
type severity int

const (
	infoMessage    severity = 0
	errorMessage   severity = 1
	warningMessage severity = 3
	stateMessage   severity = 4
)

// printer writes TLC's messages. It is safe for concurrent use. The caller detects
// errors of the writer.
type printer struct {
	mutex      sync.Mutex
	out        io.Writer
	tool       bool
	noWarnings bool
	suppressed []int
}

// defuse keeps a specification's text from opening or closing a message.
var defuse = strings.NewReplacer("@STARTMSG", "@ STARTMSG", "@ENDMSG", "@ ENDMSG")

// line prints text outside any message.
func (p *printer) line(text string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.tool {
		text = defuse.Replace(text)
	}
	fmt.Fprintln(p.out, text)
}

func (p *printer) message(code int, s severity, text string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	switch {
	case p.tool:
		text = fmt.Sprintf("@!@!@STARTMSG %d:%d @!@!@\n%s\n@!@!@ENDMSG %[1]d @!@!@", code, s, defuse.Replace(text))
	case s == errorMessage:
		text = "Error: " + text
	case s == warningMessage:
		text = "Warning: " + text
	case s == stateMessage && code != codeBackToState:
		text = "State " + text
	}
	fmt.Fprintln(p.out, text)
}

func (p *printer) infof(code int, format string, args ...any) {
	p.message(code, infoMessage, fmt.Sprintf(format, args...))
}

func (p *printer) errorf(code int, format string, args ...any) {
	p.message(code, errorMessage, fmt.Sprintf(format, args...))
}

func (p *printer) warnf(code int, format string, args ...any) {
	if !p.noWarnings && !slices.Contains(p.suppressed, code) {
		p.message(code, warningMessage, fmt.Sprintf(format, args...))
	}
}

func now() string { return time.Now().Format(time.DateTime) }

// location is the form in which TLC locates an action or a formula.
func location(r transition.Range) string {
	return fmt.Sprintf("line %d, col %d to line %d, col %d of module %s", r.Line, r.Column, r.EndLine, r.EndColumn, r.Module)
}

// duration is the form in which TLC reports its running time.
func (p *printer) duration(d time.Duration) string {
	seconds := int(d.Seconds())
	switch {
	case p.tool:
		return fmt.Sprintf("%dms", d.Milliseconds())
	case d < time.Minute:
		return fmt.Sprintf("%02ds", seconds)
	case d < time.Hour:
		return fmt.Sprintf("%02dmin %02ds", seconds/60, seconds%60)
	}
	return fmt.Sprintf("%02dh %02dmin", seconds/3600, seconds/60%60)
}

func plural(n uint64) string {
	if n == 1 {
		return ""
	}
	return "s"
}
