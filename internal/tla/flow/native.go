package flow

// This file gives the shapes of the native operators.

import (
	"strings"

	"mc/internal/tla/builtin"
	"mc/internal/tla/ir"
)

// native returns the shape of an operator's result. An operator that is not listed here counts
// as depending on the order of all its operands.
func (a *analysis) native(x *ir.Expr, args []argument) *shape {
	qualified := x.Text
	if strings.HasPrefix(qualified, "Json!ToJson") || qualified == "TLCExt!TLCFP" { // Like ToString, these reveal names.
		a.order(x, args[0].value)
	}
	if _, pure := builtin.Lookup(qualified); !pure || qualified == "TLC!Any" { // Any has elements that no literal names.
		return a.giveUp()
	}
	var operands []*shape
	var op argument
	for _, arg := range args {
		if arg.value != nil {
			operands = append(operands, arg.value)
		} else {
			op = arg
		}
	}
	call := func(values ...*shape) *shape {
		args := make([]argument, len(values))
		for i, s := range values {
			args[i].value = s
		}
		return a.apply(op, args)
	}
	fold := func(keys, items *shape) *shape {
		if !accumulates(op.operator) {
			a.order(x, keys)
		}
		return unify(operands[0], call(items, operands[0]))
	}
	result := new(shape)
	module, name, _ := strings.Cut(qualified, "!")
	if module == "Naturals" || module == "Integers" || module == "FiniteSets" {
		return result
	}
	switch name {
	case "Len", "PrintT", "Max", "Min", "IsInjective", "Contains", "IsPrefix", "EmptyBag", "IsABag", "BagCardinality", "BagIn", "CopiesIn", `\sqsubseteq`:
	case "Assert":
		a.asserts++
	case "Print", "TLCEval":
		return operands[len(operands)-1]
	case "Seq", "SetToSeqs":
		return setOf(result.with(item, operands[0].at(element)))
	case `\o`:
		return unify(result.with(item, new(shape)), operands...)
	case "Append":
		return operands[0].with(item, operands[1])
	case "Head", "Last":
		return operands[0].at(item)
	case "Tail", "SubSeq", "RemoveFirst":
		return result.with(item, operands[0].at(item))
	case "SelectSeq", "RemoveFirstMatch":
		call(operands[0].at(item))
		return operands[0]
	case "SortSeq":
		call(operands[0].at(item), operands[0].at(item))
		return operands[0]
	case "SelectInSeq", "SelectInSubSeq", "SelectLastInSeq", "SelectLastInSubSeq":
		call(operands[0].at(item))
	case "Range", "ToSet":
		return setOf(operands[0].at(item))
	case ":>":
		return functionOf(operands[0], operands[1])
	case "@@", `\oplus`, `\ominus`:
		return unify(result, operands...)
	case "Permutations":
		return setOf(functionOf(operands[0].at(element), operands[0].at(element)))
	case "BagToSet":
		return setOf(operands[0].at(key))
	case "SetToBag":
		return result.with(key, operands[0].at(element))
	case "BagUnion", "LongestCommonPrefix":
		return operands[0].at(element)
	case "kSubset":
		return setOf(operands[1])
	case "Quantify":
		call(operands[0].at(element))
	case "FoldLeft":
		return unify(operands[0], call(operands[0], operands[1].at(item)))
	case "FoldRight":
		return unify(operands[1], call(operands[0].at(item), operands[1]))
	case "FoldSet":
		return fold(operands[1].at(element), operands[1].at(element))
	case "FoldFunction", "FoldSeq":
		return fold(operands[1].at(key), operands[1].at(item))
	case "FoldFunctionOnSet":
		return fold(operands[2].at(element), operands[1].at(item))
	case "ToString":
		a.order(x, operands[0])
	case "SetToSeq":
		a.order(x, operands[0])
		return result.with(item, operands[0].at(element))
	default: // Any part of an operand can become any part of the result.
		unify(result.with(element, result).with(key, result).with(item, result), operands...)
		if op.operator != nil {
			unify(result, call([]*shape{result, result}[:len(op.operator.Params)]...))
		}
		if !ignoresOrder[name] {
			a.order(x, result)
		}
	}
	return result
}

// ignoresOrder lists the other operators whose results do not depend on the order or the names of values.
var ignoresOrder = map[string]bool{
	"BagOfAll": true, "FoldLeftDomain": true, "FoldRightDomain": true, "Suffixes": true, "AllSubSeqs": true,
	"ReplaceFirstSubSeq": true, "ReplaceAllSubSeqs": true,
	"SimplePath": true, "AreConnectedIn": true, "IsStronglyConnected": true, "ConnectedComponents": true,
}
