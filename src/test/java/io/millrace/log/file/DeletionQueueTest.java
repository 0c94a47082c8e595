package io.millrace.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.concurrent.Pacer;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletionQueueTest {
    private static final long PAUSE_MS = 100;

    private final ManualClock clock = new ManualClock(0);
    private final DeletionQueue queue = new DeletionQueue(clock);

    private final Pacer slow = new Pacer() {
        @Override
        public void pause() {
            clock.advanceMs(PAUSE_MS);
        }

        @Override
        public void charge() {}

        @Override
        public int stepBytes() {
            return STEP_BYTES;
        }
    };

    @Test
    void pausesAfterEachFileWhileItKeepsUp(@TempDir Path dir) throws IOException {
        addFiles(dir, 10);

        queue.drain(path -> slow);

        assertThat(dir).isEmptyDirectory();
        assertThat(clock.nowMs()).isEqualTo(10 * PAUSE_MS);
    }

    @Test
    void stopsPausingOnceItFallsBehind(@TempDir Path dir) throws IOException {
        addFiles(dir, 200);

        queue.drain(path -> slow);

        assertThat(dir).isEmptyDirectory();
        assertThat(clock.nowMs()).isBetween(3_000L, 3_000 + PAUSE_MS);
    }

    @Test
    void deletesOnlyTheExpeditedFilesEarly(@TempDir Path dir) throws IOException {
        Path needed = Files.createFile(dir.resolve("0.log.deleted"));
        Path other = Files.createFile(dir.resolve("1.log.deleted"));
        queue.add(needed, 60_000);
        queue.add(other, 60_000);

        queue.expedite(needed::equals);
        queue.drain(path -> slow);

        assertThat(needed).doesNotExist();
        assertThat(queue.pending()).containsExactly(other);
    }

    @Test
    void aSavedTailIsNeitherExpeditedNorCountedAsFreeSpace(@TempDir Path dir) throws IOException {
        Path tail = Files.createFile(dir.resolve("truncated-1-0.log"));
        Duration week = Duration.ofDays(7);
        queue.add(tail, week.toMillis(), new DestructionReason.SavedTailExpired(week));

        queue.expedite(path -> true);
        queue.drain(path -> slow);

        assertThat(tail).exists();
        assertThat(queue.pending()).isEmpty();
    }

    private void addFiles(Path dir, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            queue.add(Files.createFile(dir.resolve(i + ".log.deleted")), 0);
        }
    }
}
