#!/usr/bin/env bash
# patch.sh NAME FIX[,FIX]: adds the release 4.4.0-NAME to the cache of the cluster and conform commands.
# That release is Kafka 4.4.0 with the patched classes first on the class path.
set -euo pipefail
if (($# != 2)) || [[ ! $1 =~ ^[a-z-]+$ ]]; then
	echo "usage: bash patch.sh NAME FIX[,FIX], for example: bash patch.sh fixed stale-offsets,dropped-expansion" >&2
	exit 2
fi
here=$(cd "$(dirname "$0")" && pwd)
stock=$(bash "$here/../build.sh" 4.4.0)
out=$stock-$1
# A cluster's class path includes Javassist.
jars=$(bash "$here/../cluster/jars.sh" 4.4.0)
java -cp "$jars" "$here/src/test/java/repro/Fixes.java" "$2" "$out/patched"
echo "$out/patched:$jars" >"$out/cluster-classpath"
echo "$out/patched:$(<"$stock/classpath")" >"$out/classpath"
ln -sfn "$stock/classes" "$out/classes"
echo "${out##*/}"
