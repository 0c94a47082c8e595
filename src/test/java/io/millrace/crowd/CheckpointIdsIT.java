package io.millrace.crowd;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The short form of {@link CheckpointIds}, with a heap limit that holds a quarter of the IDs. {@code -Dmillrace.crowd.ids} runs
 * that many with the default limit instead.
 */
@Tag("slow")
@Tag("long")
class CheckpointIdsIT {

    @Test
    void acceptsMoreIdsThanFitOnTheHeapAndKeepsThemAcrossARestart(@TempDir Path home) throws Exception {
        Integer count = Integer.getInteger("millrace.crowd.ids");
        Crowd ids = count == null
                ? new CheckpointIds(4_000, Map.of("heap.transactions.max.bytes", "400000"))
                : new CheckpointIds(count, Map.of());

        CrowdRun.run(home, 1, Map.of("checkpoint-ids", ids), System.out::println);
    }
}
