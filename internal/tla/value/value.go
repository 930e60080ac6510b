package value

// Value is the handle of a TLA+ value. It has a meaning only together with
// the Table that created it, or with the Heap if it is a temporary.
type Value uint32

// The ranges of handles, in ascending order. The first four ranges are the
// immediates: Booleans (from 0), model values, strings and integers. Two
// immediates of the same range compare like their handles.
const (
	modelBase     Value = 1 << payloadBits
	stringBase    Value = 2 << payloadBits
	intBase       Value = 3 << payloadBits
	nodeBase      Value = 4 << payloadBits
	keptBase      Value = temporaryBase - 1<<26
	temporaryBase Value = 6 << payloadBits

	payloadBits = 29
	payloadMask = 1<<payloadBits - 1
	intBias     = 1 << (payloadBits - 1)
)

// These handles are the same in every Table.
const (
	None  Value = 0 // the absence of a value
	False Value = 2
	True  Value = 3

	EmptySet   = nodeBase
	EmptyTuple = nodeBase + headerUnits
	Booleans   = nodeBase + 2*headerUnits

	Nat     = keptBase
	Ints    = keptBase + headerUnits
	Strings = keptBase + 2*headerUnits
	Any     = keptBase + 3*headerUnits // the set that contains every value
)

// Kind identifies the representation of a value.
type Kind uint8

// The kinds. Values of different kinds are ordered like their kinds.
const (
	KindNone Kind = iota
	KindModel
	KindBool
	KindInt
	KindString
	KindTuple    // a function with domain 1..n, for n >= 0
	KindFunc     // any other function, including a record
	KindSet      // a set that lists its elements
	KindSymbolic // a set that is stored as an expression

	// The forms of KindSymbolic, and the items of their nodes.
	kindNat
	kindInts
	kindStrings
	kindAny
	kindSeqSet       // S
	kindRange        // low, high
	kindPowerSet     // S
	kindKSubsets     // S, k; S is explicit or infinite, and has at least k elements
	kindFuncSet      // domain, range
	kindProduct      // the factors; a set of records also has a domain
	kindUnion        // any number of sets
	kindIntersection // S, T
	kindDifference   // S, T
	kindMixed        // elements that cannot be sorted, as in {1, "a"}
	kindMixedUnion   // sets that cannot be sorted, so their UNION is an error once it is used
)

// Bool returns True or False.
func Bool(b bool) Value {
	if b {
		return True
	}
	return False
}

// IsBool reports whether v is True or False.
func (v Value) IsBool() bool { return v|1 == True }

// IsSmallInt reports whether v is an integer that is encoded in the handle.
func (v Value) IsSmallInt() bool { return v&^payloadMask == intBase }

// SmallInt returns the integer of a value for which IsSmallInt is true.
func (v Value) SmallInt() int { return int(v) - int(intBase+intBias) }

// Stable reports whether v is outside every arena. A stable value survives
// Release and is valid in all heaps of its table.
func (v Value) Stable() bool { return v < temporaryBase }

// Canonical reports whether v is the unique handle that Intern returns for it.
func (v Value) Canonical() bool { return v < keptBase }

func smallInt(n int) Value { return Value(n) + (intBase + intBias) }

func (v Value) isNode() bool { return v >= nodeBase }

func (v Value) isImmediateModel() bool { return v&^payloadMask == modelBase }

// likeImmediates reports whether a and b are immediates of the same kind.
func likeImmediates(a, b Value) bool { return (a^b)|(a&nodeBase) <= payloadMask }

// form is like Kind, but it distinguishes the symbolic sets.
func (h *Heap) form(v Value) Kind {
	switch {
	case v >= nodeBase:
		return h.node(v).kind()
	case v >= intBase:
		return KindInt
	case v >= stringBase:
		return KindString
	case v >= modelBase:
		return KindModel
	case v != None:
		return KindBool
	}
	return KindNone
}

// Kind returns the kind of v.
func (h *Heap) Kind(v Value) Kind { return min(h.form(v), KindSymbolic) }

// IsSet reports whether v is an explicit or symbolic set.
func (h *Heap) IsSet(v Value) bool { return v.isNode() && h.node(v).kind() >= KindSet }

// IsFunc reports whether v is a function, which includes tuples and records.
func (h *Heap) IsFunc(v Value) bool { return v.isNode() && h.node(v).kind()-KindTuple <= 1 }

// IsRecord reports whether v is a function whose domain contains only strings.
// The empty function is a record.
func (h *Heap) IsRecord(v Value) bool {
	if domain := h.DomainID(v); domain != None {
		// Only model values can share a set with strings, and they sort first.
		return h.form(h.Items(domain)[0]) == KindString
	}
	return h.is(v, KindTuple) && h.node(v).len() == 0
}

// is reports whether v is a node of the given kind.
func (h *Heap) is(v Value, kind Kind) bool { return v.isNode() && h.node(v).kind() == kind }
