package io.millrace.feature.mirror.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.MirrorAdmission;
import io.millrace.feature.mirror.runtime.MirrorHealthChecks.Finding;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
import io.millrace.log.file.FileOpener;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorHealthChecksTest {
    private static final int BEHIND_MAX_MS = 1_000;

    private final ManualClock clock = new ManualClock(0);
    private final HostedNode node;
    private final MirroredPartition partition;
    private final MirrorHealthChecks findings;

    /** A copy with three records. */
    MirrorHealthChecksTest(@TempDir Path dir) throws IOException {
        node = new HostedNode(dir, 1, FileOpener.SYSTEM);
        TopicId id = node.createTopic("orders", 1, Map.of());
        for (int record = 0; record < 3; record++) {
            node.appended(id, 0);
        }
        partition = new MirroredPartition(
                node.directory.find(id, 0).orElseThrow(),
                node.vertx.getOrCreateContext(),
                MirrorAdmission.IMMEDIATE,
                clock);
        MirrorLink link = new MirrorLink("east", Map.of(), NameFilter.ALL, NameFilter.ALL, 0);
        OpenLink open = new OpenLink(
                link,
                Optional.empty(),
                Optional.empty(),
                Map.of(new PartitionId(id, 0), partition),
                new LinkHealth(clock));
        findings = new MirrorHealthChecks(() -> Map.of("east", open), BEHIND_MAX_MS);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void saysWhenACopyThatWasCompleteLacksRecordsForTooLong() {
        partition.updateSourceOffsets(0, 3);
        partition.updateSourceOffsets(0, 1_000);
        clock.advanceMs(BEHIND_MAX_MS);
        assertThat(findings.activeFindings()).isEmpty();

        clock.advanceMs(1);

        assertThat(findings.activeFindings()).extracting(Finding::kind).containsExactly("mirror_lag");
        partition.updateSourceOffsets(0, 3);
        assertThat(findings.activeFindings()).isEmpty();
    }

    @Test
    void saysNothingOfAFirstCopy() {
        partition.updateSourceOffsets(0, 1_000);
        clock.advanceMs(10 * BEHIND_MAX_MS);

        assertThat(findings.activeFindings()).isEmpty();
    }

    @Test
    void saysWhenASourceThatDeletesRecordsComesNearToThoseThatAreMissing() {
        partition.updateSourceOffsets(0, 3);
        partition.updateSourceOffsets(0, 1_000);
        clock.advanceMs(2 * BEHIND_MAX_MS);
        assertThat(findings.activeFindings()).extracting(Finding::kind).doesNotContain("mirror_retention_risk");

        partition.updateSourceOffsets(2, 1_000);

        assertThat(findings.activeFindings()).extracting(Finding::kind).contains("mirror_retention_risk");
    }

    @Test
    void saysWhyNothingComes() {
        partition.updateSourceOffsets(0, 3);
        partition.markStalled("The source is asleep.");
        clock.advanceMs(2 * BEHIND_MAX_MS);

        assertThat(findings.activeFindings())
                .filteredOn(finding -> finding.kind().equals("mirror_stalled"))
                .extracting(Finding::message)
                .containsExactly("Mirroring of orders-0 is stalled: The source is asleep.");
    }
}
