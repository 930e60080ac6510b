package value

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	briefBytes = 240
	// maxTextBytes bounds the text of a value, which shared parts can make
	// exponentially larger than the value.
	maxTextBytes = 1 << 26
)

// Format returns v in TLA+ syntax on one line. Symbolic sets appear as
// expressions. It fails if the text exceeds 64 MiB.
func (h *Heap) Format(v Value) string { return h.format(v, false) }

// ToString is like Format, but it lists the symbolic sets that TLC!ToString lists.
func (h *Heap) ToString(v Value) string { return h.format(v, true) }

func (h *Heap) format(v Value, listSets bool) string {
	p := printer{heap: h, limit: h.TextLimit(maxTextBytes), listSets: listSets, paced: true}
	p.value(v)
	if p.full() && p.limit < maxTextBytes {
		FailAs(Memory, "the text of %s needs more memory than the limit allows", h.describe(v))
	}
	if p.full() {
		FailAs(Limit, "the text of %s is longer than %d MiB", h.describe(v), maxTextBytes>>20)
	}
	return string(p.text)
}

// Show is like Format for a stable value of any size. If the text exceeds the limit, it
// returns a string with the start of the text and a hash of the value.
func (h *Heap) Show(v Value, limit int) string {
	p := printer{heap: h, limit: limit}
	if p.value(v); p.full() {
		p.text = p.text[:0]
		p.quote(fmt.Sprintf("too large to show: %s (hash %016x)", h.Brief(v), h.table.hash(v)))
	}
	return string(p.text)
}

// Whole is like Show, but it reports whether the text fits the limit instead of abbreviating it.
func (h *Heap) Whole(v Value, limit int) (text string, fits bool) {
	p := printer{heap: h, limit: limit}
	p.value(v)
	return string(p.text), !p.full()
}

// Brief is like Format, but it abbreviates long values for use in messages.
func (h *Heap) Brief(v Value) string {
	p := printer{heap: h, limit: briefBytes}
	p.value(v)
	if !p.full() {
		return string(p.text)
	}
	end := briefBytes
	for end > 0 && !utf8.RuneStart(p.text[end]) {
		end--
	}
	return string(p.text[:end]) + " ..."
}

type printer struct {
	heap         *Heap
	text         []byte
	limit, depth int
	listSets     bool
	paced        bool // the evaluation can be cancelled
}

func (p *printer) full() bool { return len(p.text) > p.limit }

func (p *printer) write(s string) { p.text = append(p.text, s...) }

func (p *printer) value(v Value) {
	if p.full() {
		return
	}
	if p.paced {
		p.heap.Pace(1)
	}
	p.depth++
	checkDepth(p.depth)
	switch h := p.heap; h.Kind(v) {
	case KindNone:
		p.write("?")
	case KindModel:
		p.write(h.Text(v))
	case KindBool:
		p.write([...]string{"FALSE", "TRUE"}[v-False])
	case KindInt:
		p.text = strconv.AppendInt(p.text, int64(h.AsInt(v)), 10)
	case KindString:
		p.quote(h.Text(v))
	case KindTuple:
		p.join("<<", h.Items(v), ", ", ">>")
	case KindFunc:
		p.function(h.node(v))
	case KindSet:
		p.join("{", h.Items(v), ", ", "}")
	case KindSymbolic:
		if p.listSets && h.isListedInText(v) {
			p.value(h.Expand(v))
		} else {
			p.symbolic(h.node(v))
		}
	}
	p.depth--
}

// isListedInText reports whether TLC writes the elements of the symbolic set s.
func (h *Heap) isListedInText(s Value) bool {
	const maxBaseSet, maxKSubsets, maxProduct = 6, 63, 1999
	switch n := h.node(s); n.kind() {
	case kindPowerSet:
		return h.Cardinality(n.item(0)) <= maxBaseSet
	case kindKSubsets:
		return h.Size(s) <= maxKSubsets
	case kindFuncSet, kindProduct:
		return !h.Enumerable(s) || h.count(s) <= maxProduct
	case kindUnion, kindIntersection, kindDifference, kindMixedUnion:
		return true
	}
	return false
}

func (p *printer) quote(s string) {
	p.write(`"`)
	for _, c := range []byte(s) {
		if i := strings.IndexByte("\"\\\t\n\f\r", c); i >= 0 {
			p.text = append(p.text, '\\', `"\tnfr`[i])
		} else {
			p.text = append(p.text, c)
		}
	}
	p.write(`"`)
}

// each prints n parts between delimiters.
func (p *printer) each(left string, n int, separator, right string, part func(int)) {
	p.write(left)
	for i := 0; i < n && !p.full(); i++ {
		if i > 0 {
			p.write(separator)
		}
		part(i)
	}
	p.write(right)
}

func (p *printer) join(left string, items []Value, separator, right string) {
	p.each(left, len(items), separator, right, func(i int) { p.value(items[i]) })
}

func (p *printer) function(f *node) {
	keys := p.heap.Items(f.domain)
	if !slices.ContainsFunc(keys, func(key Value) bool { return !p.isFieldName(key) }) {
		p.fields(f, " |-> ")
		return
	}
	p.each("(", len(keys), " @@ ", ")", func(i int) {
		p.value(keys[i])
		p.write(" :> ")
		p.value(f.item(i))
	})
}

func (p *printer) fields(n *node, arrow string) {
	p.each("[", n.len(), ", ", "]", func(i int) {
		p.write(p.heap.Text(p.heap.Items(n.domain)[i]))
		p.write(arrow)
		p.value(n.item(i))
	})
}

// isFieldName reports whether v is a string with the syntax of an identifier.
func (p *printer) isFieldName(v Value) bool {
	if p.heap.form(v) != KindString {
		return false
	}
	s := p.heap.Text(v)
	invalid := func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.ContainsFunc(s, unicode.IsLetter) && !strings.ContainsFunc(s, invalid) &&
		!strings.HasPrefix(s, "WF_") && !strings.HasPrefix(s, "SF_")
}

func (p *printer) symbolic(n *node) {
	switch items := n.items(); n.kind() {
	case kindNat, kindInts, kindStrings, kindAny:
		p.write([...]string{"Nat", "Int", "STRING", "Any"}[n.kind()-kindNat])
	case kindSeqSet:
		p.join("Seq(", items, "", ")")
	case kindRange:
		p.join("", items, "..", "")
	case kindPowerSet:
		p.operands("SUBSET ", items, "")
	case kindKSubsets:
		p.join("kSubset(", []Value{items[1], items[0]}, ", ", ")")
	case kindFuncSet:
		p.join("[", items, " -> ", "]")
	case kindProduct:
		if n.domain != None {
			p.fields(n, ": ")
		} else {
			p.operands("", items, ` \X `)
		}
	case kindUnion:
		p.operands("", items, ` \cup `)
	case kindIntersection:
		p.operands("", items, ` \cap `)
	case kindDifference:
		p.operands("", items, ` \ `)
	case kindMixed:
		p.join("{", items, ", ", "}")
	case kindMixedUnion:
		p.join("UNION ", items, "", "")
	}
}

// operands is like join, but it puts operator applications in parentheses.
func (p *printer) operands(prefix string, items []Value, operator string) {
	p.each(prefix, len(items), operator, "", func(i int) {
		switch p.heap.form(items[i]) {
		case kindRange, kindPowerSet, kindProduct, kindUnion, kindIntersection, kindDifference, kindMixedUnion:
			if p.heap.node(items[i]).domain == None {
				p.join("(", items[i:i+1], "", ")")
				return
			}
		}
		p.value(items[i])
	})
}
