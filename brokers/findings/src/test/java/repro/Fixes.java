package repro;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMethod;
import javassist.expr.ExprEditor;
import javassist.expr.MethodCall;
import kafka.cluster.DelayedOperations;
import org.apache.kafka.controller.ResultOrError;
import org.apache.kafka.image.MetadataProvenance;

/** Applies the proposed fixes to the bytecode of Kafka 4.4.0's published classes. */
public final class Fixes {
    private static boolean loaded;

    private Fixes() {}

    /** Writes the classes with the comma-separated fixes args[0] to the directory args[1]. */
    public static void main(String[] args) throws Exception {
        for (CtClass patched : apply(args[0]).keySet()) {
            patched.writeFile(args[1]);
        }
    }

    /** Loads the classes with the fixes in the system property "fix", before any test uses them. */
    static void loadRequested() throws Exception {
        String names = System.getProperty("fix", "");
        if (!loaded && !names.isEmpty()) {
            for (var patched : apply(names).entrySet()) {
                patched.getKey().toClass(patched.getValue());
            }
            loaded = true;
        }
    }

    /** Returns each patched class with another class of its package, which Javassist needs to load it. */
    private static Map<CtClass, Class<?>> apply(String names) throws Exception {
        ClassPool pool = ClassPool.getDefault();
        CtClass partition = pool.get("kafka.cluster.Partition");
        Map<CtClass, Class<?>> classes = new LinkedHashMap<>(Map.of(partition, DelayedOperations.class));
        for (String name : names.split(",", -1)) {
            switch (name) {
                case "stale-offsets" -> resetFollowersInEveryEpoch(partition);
                case "dropped-expansion" -> keepPendingIsrChange(partition);
                case "min-isr-outage" -> {
                    CtClass controller = pool.get("org.apache.kafka.controller.ReplicationControlManager");
                    CtClass image = pool.get("org.apache.kafka.image.TopicDelta");
                    keepLastKnownLeader(controller.getDeclaredMethod("removeTopicElrs"));
                    keepLastKnownLeader(image.getDeclaredMethod("maybeClearElr"));
                    classes.put(controller, ResultOrError.class);
                    classes.put(image, MetadataProvenance.class);
                }
                default -> throw new IllegalArgumentException(
                    "unknown fix \"" + name + "\"; the fixes are stale-offsets, dropped-expansion and min-isr-outage");
            }
        }
        return classes;
    }

    /** Makes a method that clears the ELR leave lastKnownElr unchanged if the partition has no leader. */
    private static void keepLastKnownLeader(CtMethod clear) throws Exception {
        replaceCall(clear, "merge", "{ if (!$0.hasLeader()) $1.setLastKnownElr(null); $_ = $proceed($$); }");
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
        String file = method.getDeclaringClass().getClassFile2().getSourceFile();
        System.err.println("Patched the call of " + callee + " at " + file + ":" + lines.get(0));
    }
}
