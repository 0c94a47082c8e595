package io.millrace.upgrade;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metadata log of one of four running brokers of commit 8ac6a93c, with the balancer's moves. */
class SampleMetadataLogTest {
    private static final Path SAMPLE = Path.of("src/test/resources/upgrade/8ac6a93c.journal.gz");

    @Test
    void readsTheBalancersMoves(@TempDir Path directory) throws IOException {
        try (InputStream sample = new GZIPInputStream(Files.newInputStream(SAMPLE))) {
            Files.copy(sample, directory.resolve("millrace-metadata.journal"));
        }

        try (FileMetadataLog log = FileMetadataLog.open(directory)) {
            ClusterImage image = log.tail().state().image();

            assertThat(image.moves().inFlight()).isEmpty();
            assertThat(image.moves().history().stream()
                            .collect(groupingBy(move -> move.end().orElseThrow().result(), counting())))
                    .isEqualTo(Map.of(Result.COMPLETED, 136L, Result.CANCELED, 50L, Result.SUPERSEDED, 5L));
            MoveRegistration first = image.moves().history().get(0);
            assertThat(first.topic()).isEqualTo("mix1");
            assertThat(first.from()).containsExactly(3, 1);
            assertThat(first.to()).containsExactly(3, 4);
            assertThat(first.reason()).isEqualTo("topic_spread");
        }
    }
}
