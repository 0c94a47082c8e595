package io.millrace.feature.mirror.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.mirror.compare.Comparisons.CommittedOffset;
import io.millrace.feature.mirror.compare.Comparisons.Direction;
import io.millrace.feature.mirror.compare.Difference.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ComparisonsTest {
    /** Records with consecutive offsets and these checksums, and with timestamps that depend on the offset. */
    private static List<RecordChecksum> log(long firstOffset, int... crcs) {
        return IntStream.range(0, crcs.length)
                .mapToObj(index -> new RecordChecksum(firstOffset + index, 1_000 + firstOffset + index, crcs[index]))
                .toList();
    }

    private static Optional<String> replicatedBack(List<RecordChecksum> source, boolean compacted) {
        return Comparisons.replicatedBack("orders-0", log(10, 1, 2, 3), source, compacted)
                .map(Difference::message);
    }

    @Test
    void pairsReplicatedRecordsFromTheEndOfBothLogs() {
        assertThat(replicatedBack(log(14, 1, 2, 3), false)).isEmpty();
        assertThat(replicatedBack(log(14, 2, 3), false))
                .as("markers shorten the tail at the source")
                .isEmpty();
        assertThat(replicatedBack(log(14, 0, 1, 2, 3), false)).isEmpty();
        assertThat(replicatedBack(log(14, 1, 9, 3), false)).get().asString().contains("offset 11");
        assertThat(replicatedBack(log(14, 1, 2), false)).isPresent();
        assertThat(replicatedBack(List.of(), false)).get().asString().contains("offset 12");
    }

    @Test
    void comparesOnlyTheLastReplicatedRecordOfACompactedTopic() {
        assertThat(replicatedBack(log(14, 1, 3), true)).isEmpty();
        assertThat(replicatedBack(log(14, 1, 2), true)).isPresent();
    }

    private static Optional<Difference> offsetAtSource(@Nullable Long committed) {
        return Comparisons.committedOffset(
                Direction.TO_SOURCE,
                new CommittedOffset("billing", "orders-0", 20, new OffsetRange(23, 24), committed),
                false);
    }

    @Test
    void expectsTheTranslatedOffsetAtTheSource() {
        assertThat(offsetAtSource(23L)).isEmpty();
        assertThat(offsetAtSource(20L)).get().asString().contains("different (offsets)", "at the source is 23");
        assertThat(offsetAtSource(null)).get().asString().contains("different (offsets)", "nothing at the source");
        assertThat(offsetAtSource(30L).map(Difference::severity)).contains(Severity.WARNING);
    }

    @Test
    void blocksOnAnAclThatIsMissingAtTheTargetOrRevokedAtTheOrigin() {
        List<Difference> found = Comparisons.acls(
                Direction.TO_SOURCE, Set.of("shared", "new"), Set.of("shared", "revoked", "own"), "revoked"::equals);

        assertThat(found)
                .extracting(Difference::toString)
                .containsExactlyInAnyOrder(
                        "different (acls): An ACL exists here but not at the source: new.",
                        "different (acls): An ACL that was revoked here still exists at the source: revoked.",
                        "warning (acls): An ACL exists only at the source: own.");
    }
}
