package repro;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.image.TopicDelta;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.MetadataVersion;

/** The metadata of one partition with replicas 1 and 2, leader 1, min ISR 2 and ELR enabled. */
final class Metadata {
    private final Uuid topicId = Uuid.randomUuid();
    private final TopicDelta topic = new TopicDelta(new TopicImage("t", topicId, Map.of()));
    private int minIsr = 2;

    Metadata() {
        topic.replay(new PartitionRecord().setTopicId(topicId).setPartitionId(0)
            .setLeader(1).setLeaderEpoch(0).setPartitionEpoch(0).setReplicas(List.of(1, 2)).setIsr(List.of(1, 2))
            .setDirectories(List.of(DirectoryId.UNASSIGNED, DirectoryId.UNASSIGNED)));
    }

    PartitionRegistration partition() {
        return topic.apply().partitions().get(0);
    }

    /** Changes the ISR and elects a leader among the active brokers, as the controller does when one leaves or returns. */
    void update(Set<Integer> active, List<Integer> isr) {
        new PartitionChangeBuilder(partition(), topicId, 0, active::contains, MetadataVersion.latestProduction(), minIsr, true)
            .setDefaultDirProvider(broker -> DirectoryId.UNASSIGNED)
            .setTargetIsr(isr)
            .build()
            .ifPresent(record -> topic.replay((PartitionChangeRecord) record.message()));
    }

    void setMinIsr(int value) {
        minIsr = value;
        topic.replay(); // This overload applies a ClearElrRecord.
    }
}
