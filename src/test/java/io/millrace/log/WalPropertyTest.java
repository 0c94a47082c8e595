package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.log.wal.WalEntry;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random operations on logs that share write-ahead logs. After a power failure, no flushed record is lost and no removed one returns. */
class WalPropertyTest {
    private static final int STEPS = 1_500;

    /** What one log must hold: the timestamp of each record, from offset 0. */
    private static final class Model {
        final TopicPartition partition;
        final List<Long> written = new ArrayList<>();
        int flushedCount;
        /** A truncation becomes durable with the next flush. Until then the old records may return. */
        boolean truncationPending;

        @Nullable
        FlushTicket inFlight;

        Model(int number) {
            partition = new TopicPartition("t", number);
        }
    }

    private static final class Run {
        final WalFixture fixture;
        final Random random;
        final List<Model> models = IntStream.range(0, 5).mapToObj(Model::new).toList();
        long timestamps;
        int epoch;
        int walFlushes;

        Run(WalFixture fixture, Random random) throws IOException {
            this.fixture = fixture;
            this.random = random;
            for (Model model : models) {
                fixture.create(model.partition);
            }
        }

        void step() throws IOException {
            Model model = models.get(random.nextInt(models.size()));
            PartitionLog log = fixture.log(model.partition);
            int choice = random.nextInt(1_000);
            if (choice < 800) {
                // Few distinct sizes, so that an old batch can line up with a new one.
                WalFixture.append(log, epoch, 100 + 600 * random.nextInt(2), ++timestamps);
                model.written.add(timestamps);
                if (choice < 700) {
                    advanceFlush(model, log);
                }
            } else if (choice < 830) {
                assertThat(LogFixture.timestampsOf(log)).isEqualTo(model.written);
            } else if (choice < 960) {
                fixture.clock.advanceMs(random.nextInt(200));
                fixture.maintain();
            } else if (choice < 972) {
                truncate(model, log);
            } else if (choice < 977) {
                TestFiles.deleteLog(fixture.manager(), model.partition);
                fixture.create(model.partition);
                abandonFlush(model);
                model.written.clear();
                model.flushedCount = 0;
                model.truncationPending = false;
            } else if (choice < 984) {
                fixture.move(log);
                abandonFlush(model);
                model.flushedCount = model.written.size();
                model.truncationPending = false;
            } else if (choice < 994) {
                fixture.manager().checkpoint();
            } else {
                fixture.losePower(random);
                verify();
            }
        }

        /** A flush stays in flight for some steps, as it does on the flush pool. */
        void advanceFlush(Model model, PartitionLog log) throws IOException {
            FlushTicket ticket = model.inFlight == null ? log.prepareFlush() : model.inFlight;
            boolean current = model.inFlight == null;
            model.inFlight = random.nextInt(5) == 0 ? ticket : null;
            if (model.inFlight != null) {
                return;
            }
            walFlushes += WalFixture.complete(log, ticket) ? 1 : 0;
            model.flushedCount = (int) log.flushedEnd().offset();
            model.truncationPending &= !current;
        }

        /** The flush pool may still run a flush of files that were deleted or moved. Its result is ignored. */
        void abandonFlush(Model model) {
            WalEntry entry = model.inFlight == null ? null : model.inFlight.walEntry();
            if (entry != null) {
                entry.wal().append(List.of(entry));
                assertThat(entry.isDurable()).isFalse();
            }
            model.inFlight = null;
        }

        void truncate(Model model, PartitionLog log) throws IOException {
            int end = Math.max(0, model.written.size() - 1 - random.nextInt(8));
            log.truncation().truncateTo(end, TestFiles.BY_LEADER);
            model.written.subList(end, model.written.size()).clear();
            model.flushedCount = Math.min(model.flushedCount, end);
            model.truncationPending = true;
            epoch++;
        }

        void verify() throws IOException {
            for (Model model : models) {
                List<Long> found = LogFixture.timestampsOf(fixture.log(model.partition));
                assertThat(found).as("%s", model.partition).hasSizeGreaterThanOrEqualTo(model.flushedCount);
                int checked = model.truncationPending ? model.flushedCount : found.size();
                assertThat(found.subList(0, checked))
                        .as("%s", model.partition)
                        .isEqualTo(model.written.subList(0, Math.min(checked, model.written.size())));
                model.written.clear();
                model.written.addAll(found);
                model.flushedCount = found.size();
                model.truncationPending = false;
                model.inFlight = null;
            }
        }
    }

    @Test
    void flushedRecordsSurviveAndRemovedRecordsStayRemoved(@TempDir Path home) throws IOException {
        for (int round = 0; round < Rounds.of("millrace.test.wal.rounds", 3, 40); round++) {
            try (WalFixture fixture = new WalFixture(Files.createDirectory(home.resolve("round-" + round)))) {
                Run run = new Run(fixture, Seeds.random("WalPropertyTest", round));
                for (int step = 0; step < STEPS; step++) {
                    run.step();
                }
                fixture.losePower();
                run.verify();
                assertThat(run.walFlushes).isGreaterThan(STEPS / 5);
            }
        }
    }
}
