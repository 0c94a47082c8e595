package io.millrace.partition.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.testkit.ReplicatedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeparatedFetchTest {
    private static final long BEHIND_THE_END = 100;

    @Test
    void aReaderOfTheNextLeadersRecordsIsSentThereAndNotToTheBeginning(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = new ReplicatedNodes(dir, 3, 1, Map.of(), Map.of())) {
            Reason usual = refusal(nodes);

            nodes.node(1).separated(Optional.of(new OperationError(Reason.SEPARATED, "cut off")));

            assertThat(usual).isEqualTo(Reason.OFFSET_OUT_OF_RANGE);
            assertThat(refusal(nodes)).isEqualTo(Reason.SEPARATED);
        }
    }

    private static Reason refusal(ReplicatedNodes nodes) {
        FetchPass pass = new FetchPass(
                new FetchCommand(
                        FetchIsolation.HIGH_WATERMARK,
                        1,
                        1 << 20,
                        0,
                        List.of(new PartitionRead(nodes.topicId, "", 0, BEHIND_THE_END, 1 << 20, -1, -1))),
                new PartitionLookup(nodes.node(1).directory(), nodes.node(1).cluster()),
                new ReplicaSelector(nodes.node(1).cluster(), false),
                Optional.empty());
        assertThat(pass.readHot()).isTrue();
        return pass.outcomes().get(0).error().reason();
    }
}
