---- MODULE Natives ----
\* Examples of the native operators. TLC accepts these assumptions when it runs
\* with the community modules and an empty configuration.
EXTENDS Integers, Sequences, FiniteSets, TLC, Bags, BagsExt, FiniteSetsExt,
        Functions, SequencesExt, Bitwise, Combinatorics, Statistics
SVG == INSTANCE SVG
Graphs == INSTANCE Graphs
UndirectedGraphs == INSTANCE UndirectedGraphs

Pair(a, b) == <<a, b>>
Odd(a) == a % 2 = 1
Shorter(a, b) == Len(a) < Len(b)
Chain == [node |-> 1..3, edge |-> {<<1, 2>>, <<2, 3>>, <<3, 4>>}]
Forest == [node |-> 1..3, edge |-> {{1, 3}, {2}}]

ASSUME <<2 + 3, 2 - 3, 46340 * 46340, (-2) ^ 31, (-1) ^ 1001, 0 ^ 40>> = <<5, -1, 2147395600, -2147483647 - 1, -1, 0>>
ASSUME <<(-7) \div 2, (-8) \div 2, (-1) \div 2, (-7) % 2>> = <<-4, -4, -1, 1>>
ASSUME <<1 < 1, 2 > 1, 1 <= 1, 1 >= 2>> = <<FALSE, TRUE, TRUE, FALSE>>
ASSUME <<-1 \in Nat, -1 \in Int, <<1>> \in Seq(Nat), {} \in Any>> = <<FALSE, TRUE, TRUE, TRUE>>
ASSUME <<IsFiniteSet(Nat), IsFiniteSet(1..99), Cardinality(1..99)>> = <<FALSE, TRUE, 99>>
ASSUME Append(Tail(<<1, 2>>) \o <<3>>, Head(<<4, 5>>)) = <<2, 3, 4>>
ASSUME <<SubSeq(<<1, 2, 3>>, 2, 3), SubSeq(<<1>>, 9, 0)>> = << <<2, 3>>, <<>> >>
ASSUME <<Len("abc"), Tail("abc") \o SubSeq("xyz", 2, 2)>> = <<3, "bcy">>
ASSUME SelectSeq(<<1, 2, 3>>, Odd) = <<1, 3>>
ASSUME <<Print("a", 1), PrintT({2}), Assert(TRUE, ""), TLCEval(50..51)>> = <<1, TRUE, TRUE, {50, 51}>>
ASSUME (2 :> 5 @@ 1 :> 4 @@ 2 :> 6) = <<4, 5>>
ASSUME Permutations({0, 5}) = {0 :> 0 @@ 5 :> 5, 0 :> 5 @@ 5 :> 0}
ASSUME SortSeq(<<"bb", "c", "aa", "d">>, Shorter) = <<"c", "d", "bb", "aa">>
ASSUME ToString(<<"a", {1}, 0 :> TRUE>>) = "<<\"a\", {1}, (0 :> TRUE)>>"
ASSUME <<IsABag(EmptyBag), IsABag(<<0>>), BagIn(2, <<1>>), CopiesIn(1, <<3>>), BagCardinality(<<3, 4>>)>> = <<TRUE, FALSE, FALSE, 3, 7>>
ASSUME <<1, 2>> (+) SetToBag({2, 3}) = <<1, 3, 1>>
ASSUME <<1, 3>> (-) <<2, 1, 1>> = (2 :> 2)
ASSUME << <<1>> \sqsubseteq <<1, 1>>, <<2>> \sqsubseteq <<1, 1>> >> = <<TRUE, FALSE>>
ASSUME <<BagUnion({<<1>>, <<2, 2>>}), BagToSet(<<7, 7>>)>> = << <<3, 2>>, {1, 2}>>
ASSUME BagOfAll(Odd, <<1, 2, 4>>) = (TRUE :> 5 @@ FALSE :> 2)
ASSUME FoldBag(Pair, 0, <<2, 1>>) = Pair(Pair(Pair(0, 1), 1), 2)
ASSUME <<Quantify(1..5, Odd), Max({1, 7}), Min({-1, 7})>> = <<3, 7, -1>>
ASSUME kSubset(2, 1..3) = {{1, 2}, {1, 3}, {2, 3}}
ASSUME FoldSet(Pair, 0, {6, 5}) = Pair(6, Pair(5, 0))
ASSUME <<IsInjective(<<1, 2>>), IsInjective(<<1, 1>>), Range(<<4, 4>>)>> = <<TRUE, FALSE, {4}>>
ASSUME <<BagIn(1, <<0>>), BagIn(1, <<-1>>)>> = <<TRUE, TRUE>>
ASSUME FoldFunction(Pair, 0, <<5, 6>>) = Pair(6, Pair(5, 0))
ASSUME FoldFunctionOnSet(Pair, 0, <<5, 6, 7>>, {1, 3}) = Pair(7, Pair(5, 0))
ASSUME FoldSeq(Pair, 0, <<5, 6>>) = Pair(6, Pair(5, 0))
ASSUME FoldLeft(Pair, 0, <<5, 6>>) = Pair(Pair(0, 5), 6)
ASSUME FoldRight(Pair, <<5, 6>>, 0) = Pair(5, Pair(6, 0))
ASSUME FoldLeftDomain(Pair, 0, <<5, 6>>) = Pair(Pair(0, 1), 2)
ASSUME FoldRightDomain(Pair, <<5, 6>>, 0) = Pair(1, Pair(2, 0))
ASSUME SetToSeq({{1, 2}, {3}}) = <<{3}, {1, 2}>>
ASSUME SetToSeqs(4..6) = {<<4, 5, 6>>, <<4, 6, 5>>, <<5, 4, 6>>, <<5, 6, 4>>, <<6, 4, 5>>, <<6, 5, 4>>}
ASSUME <<ToSet(<<2, 1, 2>>), Last(<<1, 2>>), Contains(<<1>>, 1), Contains(<<1>>, 2)>> = <<{1, 2}, 2, TRUE, FALSE>>
ASSUME <<IsPrefix("a", "ab"), IsPrefix(<<1, 2>>, <<1>>), IsPrefix(<<2>>, <<1, 2>>)>> = <<TRUE, FALSE, FALSE>>
ASSUME <<LongestCommonPrefix({"abc", "abd"}), LongestCommonPrefix({<<1, 2>>, <<1>>})>> = <<"ab", <<1>> >>
ASSUME ReplaceFirstSubSeq(<<9>>, <<1, 2>>, <<0, 1, 2, 1, 2>>) = <<0, 9, 1, 2>>
ASSUME <<ReplaceAllSubSeqs("x", "aa", "aaaaa"), ReplaceAllSubSeqs("x", "", "ab"), ReplaceFirstSubSeq("x", "", "")>> = <<"xxa", "xaxb", "x">>
ASSUME <<SelectInSeq(<<2, 3, 5>>, Odd), SelectLastInSeq(<<2, 3, 5>>, Odd), SelectInSeq(<<>>, Odd)>> = <<2, 3, 0>>
ASSUME <<SelectInSubSeq(<<1, 1, 1, 1>>, 2, 3, Odd), SelectLastInSubSeq(<<1, 1, 1, 1>>, 2, 3, Odd)>> = <<2, 3>>
ASSUME <<RemoveFirst(<<1, 2, 1>>, 1), RemoveFirstMatch(<<2, 3, 5>>, Odd)>> = << <<2, 1>>, <<2, 5>> >>
ASSUME Suffixes(<<1, 2>>) = {<<>>, <<2>>, <<1, 2>>}
ASSUME AllSubSeqs(<<2, 1>>) = {<<>>, <<1>>, <<2>>, <<2, 1>>}
ASSUME <<6 & 3, 6 | 3, 6 ^^ 3, Not(5), Not(0), shiftR(9, 2)>> = <<2, 7, 5, 2, 0, 2>>
ASSUME <<choose(30, 15), choose(3, 0)>> = <<155117520, 1>>
ASSUME Graphs!SimplePath(Chain) = {<<1>>, <<2>>, <<3>>, <<1, 2>>, <<2, 3>>, <<1, 2, 3>>}
ASSUME <<Graphs!AreConnectedIn(1, 3, Chain), Graphs!AreConnectedIn(3, 1, Chain), Graphs!IsStronglyConnected(Chain)>> = <<TRUE, FALSE, FALSE>>
ASSUME Graphs!IsStronglyConnected([node |-> 1..2, edge |-> {<<1, 2>>, <<2, 1>>}])
ASSUME UndirectedGraphs!SimplePath(Forest) = {<<1>>, <<2>>, <<3>>, <<1, 3>>, <<3, 1>>}
ASSUME UndirectedGraphs!AreConnectedIn(3, 1, Forest)
ASSUME UndirectedGraphs!ConnectedComponents(Forest) = {{1, 3}, {2}}
ASSUME <<ChiSquare(<<1, 1>>, <<59, 41>>, "0.05"), ChiSquare(<<1, 1>>, <<60, 40>>, "0.05")>> = <<TRUE, FALSE>>
ASSUME <<ChiSquare(<<1, 1, 2>>, <<34, 16, 50>>, "0.03"), ChiSquare(<<1, 1, 2>>, <<34, 16, 50>>, "0.04")>> = <<TRUE, FALSE>>
ASSUME <<ChiSquare(<<6, 6, 6, 6, 6, 6>>, <<1, 2, 3, 4, 5, 6>>, "0.41"), ChiSquare(<<6, 6, 6, 6, 6, 6>>, <<1, 2, 3, 4, 5, 6>>, "0.42")>> = <<TRUE, FALSE>>
ASSUME SVG!PointOnLine([x |-> 9, y |-> 0], [x |-> 0, y |-> 9], 2) = [x |-> 4, y |-> 4]
ASSUME SVG!SVGElemToString([name |-> "g", attrs |-> [font_size |-> "9"], innerText |-> "<<1>>",
         children |-> <<[name |-> "a", attrs |-> <<>>, children |-> <<>>, innerText |-> ""]>>]) = "<g font-size='9'>&lt;&lt;1&gt;&gt;<a></a></g>"
====
