---- MODULE Json ----
ToJson(x) == NATIVE
ToJsonArray(x) == NATIVE
ToJsonObject(x) == NATIVE
JsonSerialize(path, x) == NATIVE
JsonDeserialize(path) == NATIVE
ndJsonSerialize(path, x) == NATIVE
ndJsonDeserialize(path) == NATIVE
====
