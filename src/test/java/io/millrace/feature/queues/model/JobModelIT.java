package io.millrace.feature.queues.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first seeds of {@code scripts/model-test --jobs}, on a standalone broker with one restart. */
@Tag("slow")
class JobModelIT {
    @Test
    void everyJobEndsAsDoneOrAsVisiblyFailed(@TempDir Path home) throws Exception {
        JobModelSearch search = new JobModelSearch(0, 4, Duration.ofSeconds(8));

        search.run(home, 1, Duration.ZERO);

        assertThat(search.findings()).isEmpty();
    }
}
