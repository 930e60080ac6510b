package builtin

import (
	"sync"

	"mc/internal/tla/value"
)

// modules returns the native operators by defining module and name.
var modules = sync.OnceValue(func() map[string]map[string]Op {
	return map[string]map[string]Op{
		"Naturals": {
			"Nat":  constant(value.Nat),
			"+":    arithmetic(Add),
			"-":    arithmetic(Sub),
			"*":    arithmetic(Mul),
			"^":    arithmetic(Pow),
			"%":    arithmetic(Mod),
			`\div`: arithmetic(Div),
			"<":    comparison(func(a, b int) bool { return a < b }),
			">":    comparison(func(a, b int) bool { return a > b }),
			`\leq`: comparison(func(a, b int) bool { return a <= b }),
			`\geq`: comparison(func(a, b int) bool { return a >= b }),
			"..":   binary(func(h *heap, a, b val) val { return h.Range(h.AsInt(a), h.AsInt(b)) }),
		},
		"Integers": {
			"Int": constant(value.Ints),
			"-.":  unaryArithmetic(Neg),
		},
		"Sequences": {
			"Seq":       unary((*heap).SeqSet),
			"Len":       unary(func(h *heap, s val) val { return h.Int(Len(h, s)) }),
			`\o`:        binary(concat),
			"Append":    binary(appendItem),
			"Head":      unary(head),
			"Tail":      unary(tail),
			"SubSeq":    native(subSeq, 0, 0, 0),
			"SelectSeq": native(selectSeq, 0, 1),
		},
		"FiniteSets": {
			"IsFiniteSet": unary(func(h *heap, s val) val { return value.Bool(h.IsFinite(s)) }),
			"Cardinality": unary(func(h *heap, s val) val { return h.Int(h.Cardinality(s)) }),
		},
		"TLC": {
			"Print":        impure(binary(printPair)),
			"PrintT":       impure(unary(printValue)),
			"Assert":       binary(assert),
			":>":           binary((*heap).MapsTo),
			"@@":           binary((*heap).Merge),
			"Permutations": unary(func(h *heap, s val) val { return bijections(h, s, s) }),
			"SortSeq":      native(sortSeq, 0, 2),
			"ToString":     unary(func(h *heap, v val) val { return h.String(h.ToString(v)) }),
			"Any":          constant(value.Any),
			"TLCEval":      unary(force),
		},
		"Bags": {
			"EmptyBag":       constant(value.EmptyTuple),
			"IsABag":         unary(func(h *heap, b val) val { return value.Bool(isBag(h, b)) }),
			"BagCardinality": unary(bagCardinality),
			"BagIn":          binary(func(h *heap, x, b val) val { return value.Bool(h.Index(b, x) >= 0) }),
			"CopiesIn":       binary(func(h *heap, x, b val) val { return h.Int(copies(h, x, b)) }),
			`\oplus`:         binary(func(h *heap, a, b val) val { return bagSum(h, checkBag(h, a), checkBag(h, b)) }),
			`\ominus`:        binary(bagDifference),
			`\sqsubseteq`:    binary(isSubBag),
			"BagUnion":       unary(bagUnion),
			"BagOfAll":       native(bagOfAll, 1, 0),
			"BagToSet":       unary((*heap).Domain),
			"SetToBag":       unary(setToBag),
		},
		"BagsExt": {
			"FoldBag": native(foldBag, 2, 0, 0),
		},
		"FiniteSetsExt": {
			"Quantify": native(quantify, 0, 1),
			"kSubset":  binary(func(h *heap, k, s val) val { return h.KSubsets(h.AsInt(k), s) }),
			"FoldSet":  native(foldSet, 2, 0, 0),
			"Max":      unary(maximum),
			"Min":      unary(minimum),
		},
		"Functions": {
			"IsInjective":        unary(isInjective),
			"InverseOfInjection": unary(inverse),
			"FoldFunction":       native(foldFunction, 2, 0, 0),
			"FoldFunctionOnSet":  native(foldFunctionOnSet, 2, 0, 0, 0),
			"Range":              unary(image),
		},
		"SequencesExt": {
			"SetToSeq":            unary(func(h *heap, s val) val { return h.Tuple(h.Elements(s)...) }),
			"SetToSeqs":           unary(func(h *heap, s val) val { return bijections(h, h.Range(1, h.Cardinality(s)), s) }),
			"ToSet":               unary(image),
			"Last":                unary(last),
			"Contains":            binary(func(h *heap, s, x val) val { return value.Bool(indexOf(h, s, x) >= 0) }),
			"IsPrefix":            binary(isPrefix),
			"LongestCommonPrefix": unary(longestCommonPrefix),
			"FoldSeq":             native(foldFunction, 2, 0, 0),
			"FoldLeft":            native(foldLeft, 2, 0, 0),
			"FoldRight":           native(foldRight, 2, 0, 0),
			"FoldLeftDomain":      native(foldLeftDomain, 2, 0, 0),
			"FoldRightDomain":     native(foldRightDomain, 2, 0, 0),
			"ReplaceFirstSubSeq":  native(replaceFirst, 0, 0, 0),
			"ReplaceAllSubSeqs":   native(replaceAll, 0, 0, 0),
			"SelectInSeq":         native(inWholeSequence(firstMatch), 0, 1),
			"SelectInSubSeq":      native(firstMatch, 0, 0, 0, 1),
			"SelectLastInSeq":     native(inWholeSequence(lastMatch), 0, 1),
			"SelectLastInSubSeq":  native(lastMatch, 0, 0, 0, 1),
			"RemoveFirst":         binary(func(h *heap, s, x val) val { return without(h, s, indexOf(h, s, x)) }),
			"RemoveFirstMatch":    native(removeFirstMatch, 0, 1),
			"Suffixes":            unary(suffixes),
			"AllSubSeqs":          unary(allSubSeqs),
		},
		"Bitwise": {
			"&":      arithmetic(func(a, b int) int { return a & b }),
			"|":      arithmetic(func(a, b int) int { return a | b }),
			"^^":     arithmetic(func(a, b int) int { return a ^ b }),
			"Not":    unaryArithmetic(complement),
			"shiftR": arithmetic(shiftRight),
		},
		"Combinatorics": {
			"choose": arithmetic(binomial),
		},
		"DyadicRationals": {
			"Reduce": unary(reduceFraction),
		},
		"Statistics": {
			"ChiSquare": native(chiSquare, 0, 0, 0),
		},
		"SVG": {
			"SVGElemToString": unary(svgText),
			"pointOnCircle":   native(pointOnCircle, 0, 0, 0),
			"PointOnLine":     native(pointOnLine, 0, 0, 0),
		},
		"Graphs": {
			"SimplePath":          unary(forward.simplePaths),
			"AreConnectedIn":      native(forward.areConnected, 0, 0, 0),
			"IsStronglyConnected": unary(isStronglyConnected),
		},
		"UndirectedGraphs": {
			"SimplePath":          unary(undirected.simplePaths),
			"AreConnectedIn":      native(undirected.areConnected, 0, 0, 0),
			"ConnectedComponents": unary(connectedComponents),
		},
	}
})
