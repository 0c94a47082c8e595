package io.millrace.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One size of {@code scripts/differential-test --large all}, with few existing topics and groups. */
@Tag("slow")
@Tag("long")
class LargeRequestsIT {
    @Test
    void largeRequestsGetKafkasResponses(@TempDir Path home) throws Exception {
        try (Brokers brokers = new Brokers(home, LargeRequests.SETTINGS)) {
            brokers.start();

            List<Difference> differences = LargeRequests.compare(brokers, List.of(1_001), 20);

            assertThat(differences).isEmpty();
        }
    }
}
