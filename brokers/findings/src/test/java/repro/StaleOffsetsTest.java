package repro;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reproduces stale-offsets.md. The first case is a control that passes without the fix. */
class StaleOffsetsTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reelectedLeaderWaitsForNewFetch(boolean electionsInOneDelta, @TempDir File directory) throws Exception {
        Fixes.loadRequested();
        try (Leader leader = new Leader(directory)) {
            // Only broker 3 replicates the record.
            long record = leader.produce();
            leader.fetch(3, 0);
            leader.fetch(3, 1);
            assertFalse(leader.acknowledges(record));

            // Broker 2 leads in epoch 1, so broker 3 truncates the record.
            if (!electionsInOneDelta) {
                leader.applyMetadata(2, 1, 1, Set.of(1, 2, 3));
            }
            // Broker 2 shuts down, and broker 1 leads in epoch 2.
            leader.applyMetadata(1, 2, 2, Set.of(1, 3));
            assertFalse(leader.acknowledges(record), "acknowledged a record that ISR member 3 lacks");

            leader.fetch(3, 0);
            leader.fetch(3, 1);
            assertTrue(leader.acknowledges(record));
        }
    }
}
