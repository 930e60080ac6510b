---- MODULE IOUtils ----
IOSerialize(x, path, gzip) == NATIVE
IODeserialize(path, gzip) == NATIVE
Serialize(x, path, settings) == NATIVE
Deserialize(path, settings) == NATIVE
IOExec(words) == NATIVE
IOEnvExec(environment, words) == NATIVE
IOExecTemplate(format, values) == NATIVE
IOEnvExecTemplate(environment, format, values) == NATIVE
IOEnv == NATIVE
atoi(text) == NATIVE
zeroPadN(n, digits) == NATIVE
====
