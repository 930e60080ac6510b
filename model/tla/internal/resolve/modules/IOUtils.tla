---- MODULE IOUtils ----
IOSerialize(x, path, gzip) == UNSUPPORTED
IODeserialize(path, gzip) == UNSUPPORTED
Serialize(x, path, settings) == UNSUPPORTED
Deserialize(path, settings) == UNSUPPORTED
IOExec(words) == UNSUPPORTED
IOEnvExec(environment, words) == UNSUPPORTED
IOExecTemplate(format, values) == UNSUPPORTED
IOEnvExecTemplate(environment, format, values) == UNSUPPORTED
IOEnv == UNSUPPORTED
atoi(text) == UNSUPPORTED
zeroPadN(n, digits) == UNSUPPORTED
====
