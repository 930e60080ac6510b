package repro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kafka.cluster.DelayedOperations;
import kafka.cluster.Partition;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.partition.AlterPartitionListener;
import org.apache.kafka.server.partition.AlterPartitionManager;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;

/**
 * Broker 1's real Partition and UnifiedLog, with replicas 1, 2 and 3 and min.insync.replicas=2.
 * Broker 1 starts as the leader with a full ISR. A test plays the controller and the followers.
 */
final class Leader implements AutoCloseable {
    private static final long MAX_LAG_MS = 30_000;
    private static final long BROKER_EPOCH = 7;
    private static final int MAX_BYTES = 1 << 20;
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

    final Partition partition;
    private final UnifiedLog log;
    private long now = 1_000_000;
    private LeaderAndIsr isrRequest;
    private CompletableFuture<LeaderAndIsr> isrResponse;

    Leader(File directory) throws Exception {
        Time time = mock();
        when(time.milliseconds()).thenAnswer(call -> now);
        log = UnifiedLog.create(new File(directory, "t-0"), new LogConfig(Map.of("min.insync.replicas", "2")),
            0, 0, mock(Scheduler.class, RETURNS_MOCKS), new BrokerTopicStats(), time, 60_000,
            new ProducerStateManagerConfig(60_000, false), 60_000, new LogDirFailureChannel(1), true,
            Optional.of(TOPIC_ID));
        LogManager logs = mock();
        when(logs.getOrCreateLog(any(), anyBoolean(), anyBoolean(), any(), any())).thenReturn(log);
        MetadataCache brokers = mock();
        when(brokers.getAliveBrokerEpoch(anyInt())).thenReturn(Optional.of(BROKER_EPOCH));
        AlterPartitionManager controller = mock();
        when(controller.submit(any(), any())).thenAnswer(call -> {
            isrRequest = call.getArgument(1);
            isrResponse = new CompletableFuture<>();
            return isrResponse;
        });
        partition = new Partition(new TopicPartition("t", 0), MAX_LAG_MS, 1, () -> BROKER_EPOCH, time,
            mock(AlterPartitionListener.class), mock(DelayedOperations.class), brokers, logs, controller,
            Option.apply(TOPIC_ID));
        applyMetadata(1, 0, 0, Set.of(1, 2, 3));
    }

    /** Applies the partition's state from one metadata delta, as ReplicaManager.applyDelta does. */
    void applyMetadata(int leader, int leaderEpoch, int partitionEpoch, Set<Integer> isr) {
        PartitionRegistration state = new PartitionRegistration.Builder()
            .setReplicas(new int[] {1, 2, 3}).setDirectories(DirectoryId.unassignedArray(3))
            .setLeader(leader).setLeaderEpoch(leaderEpoch).setPartitionEpoch(partitionEpoch)
            .setIsr(isr.stream().mapToInt(id -> id).sorted().toArray())
            .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED).build();
        OffsetCheckpoints none = (directory, topicPartition) -> Optional.empty();
        if (leader == 1) {
            partition.makeLeader(state, false, none, Option.apply(TOPIC_ID), Option.empty());
        } else {
            partition.makeFollower(state, false, none, Option.apply(TOPIC_ID), Option.empty());
        }
    }

    /** Appends one record with acks=all and returns its offset. */
    long produce() {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(now, new byte[1]));
        return partition.appendRecordsToLeader(records, AppendOrigin.CLIENT, -1, RequestLocal.noCaching(),
            VerificationGuard.SENTINEL, (short) 2).lastOffset();
    }

    /** Handles a fetch from a follower whose log ends at logEndOffset. */
    void fetch(int follower, long logEndOffset) {
        var params = new FetchParams(follower, BROKER_EPOCH, 0, 1, MAX_BYTES, FetchIsolation.LOG_END, Optional.empty());
        var position = new FetchRequest.PartitionData(TOPIC_ID, logEndOffset, 0, MAX_BYTES,
            Optional.of(partition.getLeaderEpoch()));
        partition.fetchRecords(params, position, now, MAX_BYTES, true, true);
    }

    /** Advances the clock by more than replica.lag.time.max.ms. */
    void exceedLagTime() {
        now += MAX_LAG_MS + 1;
    }

    /** Returns the ISR of the latest AlterPartition request. */
    Set<Integer> requestedIsr() {
        return isrRequest.isr();
    }

    /** Delivers a successful response to the latest AlterPartition request. */
    void acceptIsrRequest() {
        isrResponse.complete(isrRequest.withPartitionEpoch(isrRequest.partitionEpoch() + 1));
    }

    /** Reports whether a waiting acks=all request for the record at offset would now succeed. */
    boolean acknowledges(long offset) {
        var result = partition.checkEnoughReplicasReachOffset(offset + 1);
        assertEquals(Errors.NONE, result._2());
        return (Boolean) result._1();
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
