package io.millrace.partition.service;

import static io.millrace.testkit.HostedNode.await;
import static io.millrace.testkit.HostedNode.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fetch that found nothing, and begins to wait. */
class ParkedFetchTest {
    private static final int LONG_MS = 30_000;
    private static final int TRIES = 10;

    /** What nobody waits for is flushed 100 to 300 ms after it was appended. */
    private static final long FLUSHED_ANYWAY_MS = 80;

    @Test
    void hasFlushedWhatWasAppendedBetweenItsLookAndItsWait(@TempDir Path dir) throws IOException {
        try (HostedNode node = new HostedNode(dir, 1, new GatedDisk())) {
            TopicId topic = node.createTopic("orders", 1, Map.of());

            long quick = LongStream.range(0, TRIES)
                    .filter(offset -> waitMs(node, topic, offset) < FLUSHED_ANYWAY_MS)
                    .count();

            assertThat(quick).isGreaterThan(TRIES / 2);
        }
    }

    private static long waitMs(HostedNode node, TopicId topic, long offset) {
        FetchPass pass = new FetchPass(
                new FetchCommand(
                        FetchIsolation.HIGH_WATERMARK,
                        1,
                        1 << 20,
                        LONG_MS,
                        List.of(new PartitionRead(topic, "", 0, offset, 1 << 20, -1, -1))),
                new PartitionLookup(node.directory, node::publishedImage),
                new ReplicaSelector(node::publishedImage, false),
                Optional.empty());
        assertThat(pass.readHot()).isTrue();
        value(await(node.append(topic, 0, 1, LONG_MS)));
        Promise<Boolean> over = Promise.promise();
        long beganNanos = System.nanoTime();

        Context context = node.vertx.getOrCreateContext();
        context.runOnContext(
                ignored -> new ParkedFetch(pass, FetchIsolation.HIGH_WATERMARK, 1, node.vertx, context, over::complete)
                        .begin(LONG_MS));

        assertThat(await(over.future())).isFalse();
        return (System.nanoTime() - beganNanos) / 1_000_000;
    }
}
