package io.millrace.feature.queues.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.ShareTotals;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharePageTest {
    private static final ShareKey KEY = new ShareKey("workers", new TopicId(1, 2), 0);
    private static final int OFFSETS = 40;

    private static SharePage page(long startOffset, long settled, List<StoredRun> runs) {
        return new SharePage(
                0, new ShareState(1, 2, startOffset, settled, runs, new ShareTotals(3, 4), ShareState.ALL_LISTED, 0));
    }

    private static SharePage random(Random random) {
        long start = random.nextInt(10);
        List<StoredRun> runs = new ArrayList<>();
        for (long first = start + random.nextInt(3); first < OFFSETS - 5 && random.nextInt(10) > 0; ) {
            long last = first + random.nextInt(4);
            runs.add(
                    switch (random.nextInt(3)) {
                        case 0 -> new StoredRun(first, last, RecordState.ARCHIVED, 0);
                        case 1 -> new StoredRun(first, last, RecordState.AVAILABLE, random.nextInt(2));
                        default -> new StoredRun(first, last, RecordState.AVAILABLE, 1, 1_000 + random.nextInt(2));
                    });
            first = last + 1 + random.nextInt(2);
        }
        return page(start, 0, runs);
    }

    /** Later runs override earlier ones, as in the coordinator. */
    private static StoredRun at(List<StoredRun> runs, long offset) {
        StoredRun found = new StoredRun(offset, offset, RecordState.AVAILABLE, 0);
        for (StoredRun run : runs) {
            if (run.first() <= offset && offset <= run.last()) {
                found = new StoredRun(offset, offset, run.state(), run.deliveries(), run.dueMs());
            }
        }
        return found;
    }

    @Test
    void givesEachMirroredRecordTheStateOfTheSourceAndOthersNone() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            SharePage source = random(random);
            SharePage local = random(random);
            long end = random.nextInt(OFFSETS);
            SharePage wanted = SharePage.decode(KEY, 0, source.encode(KEY)).forMirror(end);

            List<StoredRun> stored = new ArrayList<>(local.state().runs());
            stored.addAll(wanted.changesFrom(local));

            assertThat(wanted.state().startOffset())
                    .isEqualTo(Math.min(source.state().startOffset(), end));
            List<StoredRun> copied = new ArrayList<>();
            for (long offset = wanted.state().startOffset(); offset < OFFSETS; offset++) {
                copied.add(at(stored, offset));
                assertThat(at(stored, offset))
                        .as("seed %s", seed)
                        .isEqualTo(at(offset < end ? source.state().runs() : List.of(), offset));
            }
            assertThat(wanted.changesFrom(page(wanted.state().startOffset(), 0, copied)))
                    .as("seed %s", seed)
                    .isEmpty();
        }
    }

    @Test
    void releasesARecordThatWaitsForTheDlqAndCountsOnlyMirroredRecordsAsCompleted() {
        SharePage source = page(
                0,
                9,
                List.of(new StoredRun(0, 0, RecordState.ARCHIVING, 2), new StoredRun(1, 9, RecordState.ARCHIVED, 0)));

        ShareState mirrored = source.forMirror(4).state();

        assertThat(mirrored.runs())
                .containsExactly(
                        new StoredRun(0, 0, RecordState.AVAILABLE, 2), new StoredRun(1, 3, RecordState.ARCHIVED, 0));
        assertThat(mirrored.settledCount()).isEqualTo(3);
    }
}
