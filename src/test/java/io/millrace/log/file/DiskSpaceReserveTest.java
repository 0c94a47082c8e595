package io.millrace.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceReserveTest {
    private static long files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }

    @Test
    void writesAgainWithTheRoomOfOneFile(@TempDir Path directory) throws IOException {
        DiskSpaceReserve.replenish(directory);
        long before = files(directory);
        AtomicInteger attempts = new AtomicInteger();

        DiskSpaceReserve.runWithReserve(directory, () -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("No space left on device");
            }
        });

        assertThat(attempts).hasValue(2);
        assertThat(files(directory)).isEqualTo(before - 1);
        DiskSpaceReserve.replenish(directory);
        assertThat(files(directory)).isEqualTo(before);
    }

    @Test
    void failsWhenNothingIsSpare(@TempDir Path directory) {
        assertThatThrownBy(() -> DiskSpaceReserve.runWithReserve(directory, () -> {
                    throw new IOException("No space left on device");
                }))
                .hasMessage("No space left on device");
    }
}
