---- MODULE Json ----
ToJson(x) == UNSUPPORTED
ToJsonArray(x) == UNSUPPORTED
ToJsonObject(x) == UNSUPPORTED
JsonSerialize(path, x) == UNSUPPORTED
JsonDeserialize(path) == UNSUPPORTED
ndJsonSerialize(path, x) == UNSUPPORTED
ndJsonDeserialize(path) == UNSUPPORTED
====
