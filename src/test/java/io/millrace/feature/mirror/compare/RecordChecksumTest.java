package io.millrace.feature.mirror.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordChecksumTest {
    private static RecordChecksum record(long offset, String key, String value) {
        return RecordChecksum.of(
                offset, 0, List.of(StandardCharsets.UTF_8.encode(key), StandardCharsets.UTF_8.encode(value)));
    }

    @Test
    void findsADifferentRecordEvenInACompactedTopic() {
        assertThat(RecordChecksum.firstMismatch(List.of(record(7, "ab", "c")), List.of(record(7, "a", "bc")), true))
                .contains(7L);
    }

    @Test
    void acceptsMissingRecordsOnlyInACompactedTopic() {
        List<RecordChecksum> all = List.of(record(1, "k", "old"), record(2, "k", "new"));
        List<RecordChecksum> compacted = all.subList(1, 2);

        assertThat(RecordChecksum.firstMismatch(compacted, all, true)).isEmpty();
        assertThat(RecordChecksum.firstMismatch(compacted, all, false)).contains(1L);
        assertThat(RecordChecksum.firstMismatch(all, compacted, false)).contains(1L);
    }
}
