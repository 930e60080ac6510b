package repro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reproduces dropped-expansion.md. The first case is a control that passes without the fix. */
class DroppedExpansionTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderWaitsForJoiningFollower(boolean metadataIsLate, @TempDir File directory) throws Exception {
        Fixes.loadRequested();
        try (Leader leader = new Leader(directory)) {
            // Broker 2 stalls and leaves the ISR. The response brings partition epoch 1.
            leader.produce();
            leader.fetch(2, 0);
            leader.fetch(3, 0);
            leader.exceedLagTime();
            leader.fetch(3, 1);
            leader.partition.maybeShrinkIsr();
            assertEquals(Set.of(1, 3), leader.requestedIsr());
            leader.acceptIsrRequest();
            if (!metadataIsLate) {
                leader.applyMetadata(1, 0, 1, Set.of(1, 3));
            }

            // Broker 2 reaches the high watermark, but not the log end. The leader asks to add it.
            long record = leader.produce();
            leader.fetch(2, 1);
            assertEquals(Set.of(1, 2, 3), leader.requestedIsr());
            if (metadataIsLate) {
                leader.applyMetadata(1, 0, 1, Set.of(1, 3));
            }

            // The controller adds broker 2, and can now elect it. Only broker 3 replicates the record.
            leader.acceptIsrRequest();
            leader.fetch(3, 1);
            leader.fetch(3, 2);
            assertFalse(leader.acknowledges(record), "acknowledged a record that ISR member 2 lacks");

            leader.fetch(2, 2);
            assertTrue(leader.acknowledges(record));
        }
    }
}
