package repro;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reproduces min-isr-outage.md. The first case is a control that passes without the fix. */
class MinIsrOutageTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void partitionRecoversWhenItsReplicasReturn(boolean minIsrIsLowered) throws Exception {
        Fixes.loadRequested();
        Metadata metadata = new Metadata();

        // Broker 2 stops, and then broker 1.
        metadata.update(Set.of(1), List.of(1));
        metadata.update(Set.of(), List.of());
        assertFalse(metadata.partition().hasLeader());
        assertArrayEquals(new int[] {1, 2}, metadata.partition().elr);

        if (minIsrIsLowered) {
            metadata.setMinIsr(1);
        }

        // Both brokers return.
        metadata.update(Set.of(1, 2), List.of());
        assertEquals(1, metadata.partition().leader, "stayed offline after every replica returned");
    }
}
