package repro;

import java.util.ArrayList;
import java.util.List;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMethod;
import javassist.expr.ExprEditor;
import javassist.expr.MethodCall;
import kafka.cluster.DelayedOperations;

/** Applies the proposed fixes to the bytecode of Kafka 4.4.0's published Partition class. */
public final class Fixes {
    private static boolean loaded;

    private Fixes() {}

    /** Writes the class with the comma-separated fixes args[0] to the directory args[1]. */
    public static void main(String[] args) throws Exception {
        apply(args[0]).writeFile(args[1]);
    }

    /** Loads the class with the fixes in the system property "fix", before any test uses Partition. */
    static void loadRequested() throws Exception {
        String names = System.getProperty("fix", "");
        if (!loaded && !names.isEmpty()) {
            apply(names).toClass(DelayedOperations.class); // Any class of the same package will do.
            loaded = true;
        }
    }

    private static CtClass apply(String names) throws Exception {
        CtClass partition = ClassPool.getDefault().get("kafka.cluster.Partition");
        for (String name : names.split(",", -1)) {
            switch (name) {
                case "stale-offsets" -> resetFollowersInEveryEpoch(partition);
                case "dropped-expansion" -> keepPendingIsrChange(partition);
                default -> throw new IllegalArgumentException(
                    "unknown fix \"" + name + "\"; the fixes are stale-offsets and dropped-expansion");
            }
        }
        return partition;
    }

    /** Makes makeLeader pass true as the argument isNewLeader of resetReplicaState. */
    private static void resetFollowersInEveryEpoch(CtClass partition) throws Exception {
        CtMethod forEachFollower = partition.getDeclaredMethod("$anonfun$makeLeader$2");
        replaceCall(forEachFollower, "resetReplicaState", "$proceed($1, $2, true, $4);");
    }

    /** Makes makeLeader keep an in-flight partitionState if both epochs are unchanged. */
    private static void keepPendingIsrChange(CtClass partition) throws Exception {
        // This closure runs under the write lock. Its $1 is the partition, and $2 is the registration.
        CtMethod locked = partition.getDeclaredMethod("$anonfun$makeLeader$1");
        partition.addField(CtField.make("private boolean sameEpochs;", partition));
        replaceCall(locked, "updateAssignmentAndIsr", """
            {
                org.apache.kafka.server.partition.PartitionState before = $0.partitionState();
                $proceed($$);
                if ($0.sameEpochs && before.isInflight()) $0.partitionState_$eq(before);
            }""");
        locked.insertBefore("""
            $1.sameEpochs = $1.isLeader()
                && $2.partitionEpoch == $1.getPartitionEpoch()
                && $2.leaderEpoch == $1.getLeaderEpoch();""");
    }

    /** Replaces the only call of callee in method. In code, $proceed makes the original call. */
    private static void replaceCall(CtMethod method, String callee, String code) throws CannotCompileException {
        List<Integer> lines = new ArrayList<>();
        method.instrument(new ExprEditor() {
            @Override
            public void edit(MethodCall call) throws CannotCompileException {
                if (call.getMethodName().equals(callee)) {
                    lines.add(call.getLineNumber());
                    call.replace(code);
                }
            }
        });
        if (lines.size() != 1) {
            throw new IllegalStateException(
                "found " + lines.size() + " calls of " + callee + ", not one; the fixes need Kafka 4.4.0");
        }
        System.err.println("Patched the call of " + callee + " at Partition.scala:" + lines.get(0));
    }
}
