---- MODULE Variants ----
\* Apalache's tagged values, which Quint's modules use. A variant maps its tag to its value.
UNIT == "U_OF_UNIT"
Variant(tag, value) == [k \in {tag} |-> value]
VariantTag(v) == CHOOSE k \in DOMAIN v : TRUE
VariantGetUnsafe(tag, v) == v[tag]
VariantGetOrElse(tag, v, default) == IF tag \in DOMAIN v THEN v[tag] ELSE default
VariantFilter(tag, S) == {v[tag] : v \in {w \in S : tag \in DOMAIN w}}
====
