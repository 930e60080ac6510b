package ir

// Op is the kind of an expression.
type Op uint8

// The kinds of expression.
const (
	Bool       Op = iota // Int is 1 for TRUE and 0 for FALSE
	Int                  // Int
	String               // Text
	ModelValue           // Text
	Booleans             // BOOLEAN
	Strings              // STRING

	Var      // Var
	ParamRef // Param applied to Args; an operator parameter without Args is an operator argument
	Call     // Def applied to Args
	Builtin  // the native operator Text, such as "Naturals!+" or "Naturals!Nat", applied to Args
	Lambda   // the operator argument Def; an operator passed by name is wrapped in a Lambda
	Let      // LET Defs IN Args[0]; Defs has only the definitions in use, in any order
	InLambda // Args[0], which is part of the operator argument for Param

	Not     // ~Args[0]
	And     // the conjunction of one or more Args
	Or      // the disjunction of one or more Args
	Implies // Args[0] => Args[1]
	Equiv   // Args[0] <=> Args[1]
	Eq      // Args[0] = Args[1]
	NotEq   // Args[0] # Args[1]
	If      // IF Args[0] THEN Args[1] ELSE Args[2]
	Case    // Args holds pairs of guard and value, then the value of OTHER if its length is odd
	Forall  // \A Bounds : Args[0]
	Exists  // \E Bounds : Args[0]
	Choose  // CHOOSE Bounds[0] : Args[0]

	In          // Args[0] \in Args[1]
	NotIn       // Args[0] \notin Args[1]
	SubsetEq    // Args[0] \subseteq Args[1]
	Union       // Args[0] \cup Args[1]
	Intersect   // Args[0] \cap Args[1]
	Difference  // Args[0] \ Args[1]
	PowerSet    // SUBSET Args[0]
	BigUnion    // UNION Args[0]
	SetEnum     // {Args}
	SetFilter   // {Bounds[0] : Args[0]}
	SetMap      // {Args[0] : Bounds}
	Product     // Args[0] \X Args[1] \X ...
	FunctionSet // [Args[0] -> Args[1]]
	RecordSet   // [Fields[i] : Args[i]], in source order

	Tuple    // <<Args>>
	Record   // [Fields[i] |-> Args[i]], in source order
	Function // [Bounds |-> Args[0]]
	Apply    // Args[0][Args[1]]; in f[a, b], Args[1] is a Tuple
	Field    // Args[0].Text
	Domain   // DOMAIN Args[0]
	Except   // [Args[0] EXCEPT Updates]

	Prime       // Args[0]'
	Unchanged   // UNCHANGED Args[0]
	Enabled     // ENABLED Args[0]
	BoxAction   // [Args[0]]_Args[1]
	AngleAction // <<Args[0]>>_Args[1]
	Compose     // Args[0] \cdot Args[1]

	Always         // []Args[0]
	Eventually     // <>Args[0]
	LeadsTo        // Args[0] ~> Args[1]
	WeakFair       // WF_Args[1](Args[0])
	StrongFair     // SF_Args[1](Args[0])
	WhilePlus      // Args[0] -+-> Args[1]
	TemporalForall // \AA Bounds : Args[0]
	TemporalExists // \EE Bounds : Args[0]

	Substituted // Args[0], which INSTANCE substitutes for the abstract variable Var
	Unsupported // the construct named by Text, applied to Args; its evaluation is an error. For a constant without a value, Fields has its name.
)

var opNames = [...]string{
	Bool: "Bool", Int: "Int", String: "String", ModelValue: "ModelValue",
	Booleans: "Booleans", Strings: "Strings", Var: "Var", ParamRef: "ParamRef",
	Call: "Call", Builtin: "Builtin", Lambda: "Lambda", Let: "Let", InLambda: "InLambda",
	Not: "Not", And: "And", Or: "Or", Implies: "Implies",
	Equiv: "Equiv", Eq: "Eq", NotEq: "NotEq", If: "If",
	Case: "Case", Forall: "Forall", Exists: "Exists", Choose: "Choose",
	In: "In", NotIn: "NotIn", SubsetEq: "SubsetEq", Union: "Union",
	Intersect: "Intersect", Difference: "Difference", PowerSet: "PowerSet", BigUnion: "BigUnion",
	SetEnum: "SetEnum", SetFilter: "SetFilter", SetMap: "SetMap", Product: "Product",
	FunctionSet: "FunctionSet", RecordSet: "RecordSet", Tuple: "Tuple", Record: "Record",
	Function: "Function", Apply: "Apply", Field: "Field", Domain: "Domain",
	Except: "Except", Prime: "Prime", Unchanged: "Unchanged", Enabled: "Enabled",
	BoxAction: "BoxAction", AngleAction: "AngleAction", Always: "Always", Eventually: "Eventually",
	LeadsTo: "LeadsTo", WeakFair: "WeakFair", StrongFair: "StrongFair", WhilePlus: "WhilePlus",
	TemporalForall: "TemporalForall", TemporalExists: "TemporalExists", Substituted: "Substituted",
	Compose: "Compose", Unsupported: "Unsupported",
}

func (op Op) String() string { return opNames[op] }
