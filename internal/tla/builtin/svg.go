package builtin

import (
	"math"
	"strings"

	"mc/internal/tla/value"
)

// svgText implements SVGElemToString. Like TLC, it escapes only the brackets of tuples.
func svgText(h *heap, element val) val {
	defer h.Repay(h.Borrowed())
	return h.StringOf(appendSVG(h, nil, element, 0))
}

var tupleBrackets = strings.NewReplacer("<<", "&lt;&lt;", ">>", "&gt;&gt;")

func appendSVG(h *heap, text []byte, element val, depth int) []byte {
	value.CheckDepth(depth)
	write := func(parts ...string) {
		for _, part := range parts {
			if text = h.Append(text, part); len(text) > value.MaxElements {
				value.FailAs(value.Limit, "the SVG text is longer than %d bytes", value.MaxElements)
			}
		}
	}
	get := func(name string) val { return h.Apply(element, h.String(name)) }
	tag, attributes := stringOf(h, get("name")), get("attrs")
	write("<", tag)
	for _, key := range keysOf(h, attributes) {
		write(" ", strings.ReplaceAll(stringOf(h, key), "_", "-"), "='", stringOf(h, h.Apply(attributes, key)), "'")
	}
	write(">", tupleBrackets.Replace(stringOf(h, get("innerText"))))
	for _, child := range h.Values(get("children")) {
		text = appendSVG(h, text, child, depth+1)
	}
	write("</", tag, ">")
	return text
}

func stringOf(h *heap, v val) string {
	if h.Kind(v) != value.KindString {
		h.Mismatch("a string", v)
	}
	return h.Text(v)
}

func coordinates(h *heap, point val) (x, y float64) {
	return float64(h.AsInt(h.Apply(point, h.String("x")))), float64(h.AsInt(h.Apply(point, h.String("y"))))
}

// point rounds its coordinates toward zero.
func point(h *heap, x, y float64) val {
	if !(math.Abs(x) <= math.MaxInt32 && math.Abs(y) <= math.MaxInt32) {
		value.Fail("the point (%g, %g) has no integer coordinates", x, y)
	}
	return h.Merge(h.MapsTo(h.String("x"), h.Int(int(x))), h.MapsTo(h.String("y"), h.Int(int(y))))
}

// pointOnCircle returns the point at a fraction <<numerator, denominator>> of a full turn.
func pointOnCircle(h *heap, center, radius, fraction val, _ Operator) val {
	x, y := coordinates(h, center)
	r, n, d := h.AsInt(radius), h.AsInt(h.Apply(fraction, h.Int(1))), h.AsInt(h.Apply(fraction, h.Int(2)))
	angle := 2 * math.Pi / float64(d) * float64(n)
	// The conversions prevent fused operations, whose results differ between processors.
	return point(h, x+float64(float64(r)*math.Cos(angle)), y+float64(float64(r)*math.Sin(angle)))
}

func pointOnLine(h *heap, from, to, divisor val, _ Operator) val {
	x1, y1 := coordinates(h, from)
	x2, y2 := coordinates(h, to)
	d := float64(h.AsInt(divisor))
	return point(h, x1+(x2-x1)/d, y1+(y2-y1)/d)
}
