package io.millrace.partition.housekeeping;

import static io.millrace.testkit.HostedNode.await;
import static io.millrace.testkit.HostedNode.value;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.log.PartitionLog;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.TestFiles;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which part of a log a round compacts, over the lives of a topic's name. */
class CompactionTest {
    private static final int BATCH_BYTES = batch("a").remaining();
    private static final Map<String, String> ONE_BATCH_A_SEGMENT = Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", Integer.toString(BATCH_BYTES),
            "min.cleanable.dirty.ratio", "0");

    private Path checkpoint;
    private HostedNode node;
    private Context context;
    private Compaction compaction;

    /** The free disk space, in segments. */
    private volatile int spareSegments = Integer.MAX_VALUE;

    @BeforeEach
    void open(@TempDir Path dir) throws IOException {
        checkpoint = dir.resolve("cleaner-offset-checkpoint");
        node = new HostedNode(dir, 1, (path, options) -> {
            if (path.toString().endsWith(".log.cleaned")
                    && temporarySegments(dir.resolve("orders-0")) >= spareSegments) {
                throw new IOException("No space left on device");
            }
            return FileChannel.open(path, options);
        });
        context = node.vertx.getOrCreateContext();
        compaction = new Compaction(
                context,
                SystemClock.INSTANCE,
                node.directory,
                new BlockingPool(node.vertx, "test-cleaner", 1),
                1 << 20);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void forgetsLogsThatAreGone() throws IOException {
        append(node.createTopic("orders", 1, ONE_BATCH_A_SEGMENT), "aaaaaa");
        round();
        String before = Files.readString(checkpoint);
        node.deleteTopic("orders");

        node.logs.checkpointIfStale();

        assertThat(before).contains("orders 0 5");
        assertThat(Files.readString(checkpoint)).doesNotContain("orders");
    }

    @Test
    void compactsALogFromItsStartThatHasTheNameOfADeletedOne() {
        append(node.createTopic("orders", 1, ONE_BATCH_A_SEGMENT), "aaaaaa");
        round();
        node.deleteTopic("orders");
        TopicId again = node.register("orders", new TopicId(4, 2), 1, 0, ONE_BATCH_A_SEGMENT);
        append(again, "aaaaabbb");

        round();

        long sizeBytes = node.directory.find(again, 0).orElseThrow().log().sizeBytes();
        assertThat(sizeBytes).as("the last a, the last sealed b, the active b").isEqualTo(3L * BATCH_BYTES);
    }

    @Test
    void compactsRecordsThatReplaceTruncatedOnes() throws IOException {
        TopicId topic = node.createTopic("orders", 1, ONE_BATCH_A_SEGMENT);
        append(topic, "abcdef");
        round();
        PartitionLog log = node.directory.find(topic, 0).orElseThrow().log();
        log.truncation().truncateTo(1, TestFiles.BY_LEADER);
        String afterTruncation = Files.readString(checkpoint);
        for (int i = 0; i < 4; i++) {
            log.append(batch("b"), 0, AppendOrigin.CLIENT);
        }
        append(topic, "xy");

        round();

        assertThat(log.sizeBytes()).as("a, the last b, x and y").isEqualTo(4L * BATCH_BYTES);
        assertThat(afterTruncation).contains("orders 0 1\n");
    }

    @Test
    void asksForAnotherRoundUntilALogWithTooManyKeysIsCompacted() throws IOException {
        compaction = new Compaction(
                context,
                SystemClock.INSTANCE,
                node.directory,
                new BlockingPool(node.vertx, "small-cleaner", 1),
                4 * 24);
        append(node.createTopic("orders", 1, ONE_BATCH_A_SEGMENT), "abcdefghij");
        int rounds = 0;

        do {
            round();
            rounds++;
        } while (compaction.mayHaveWork());

        assertThat(rounds).as("three keys in each, and one that finds nothing").isEqualTo(4);
        assertThat(Files.readString(checkpoint)).contains("orders 0 9");
    }

    @Test
    void theKeyMapTakesAtMostAnEighthOfTheHeap() {
        assertThat(Housekeeping.keyMapBytes(128 << 20, 256 << 20)).isEqualTo(32 << 20);
        assertThat(Housekeeping.keyMapBytes(16 << 20, 256 << 20)).isEqualTo(16 << 20);
    }

    @Test
    void needsFreeSpaceForOnlyOneSegment() throws IOException {
        TopicId topic = node.createTopic("orders", 1, ONE_BATCH_A_SEGMENT);
        append(topic, "abcabcd");
        spareSegments = 1;

        round();

        assertThat(node.directory.find(topic, 0).orElseThrow().log().sizeBytes())
                .isEqualTo(4L * BATCH_BYTES);
        assertThat(Files.readString(checkpoint)).contains("orders 0 6");
    }

    @Test
    void reportsFailureAndBacklogUntilSpaceReturns() {
        append(node.createTopic("orders", 1, ONE_BATCH_A_SEGMENT), "aaa");
        spareSegments = 0;
        round();
        assertThat(compaction.failures()).hasSize(1);
        round();
        assertThat(compaction.failures()).singleElement().satisfies(failure -> {
            assertThat(failure.attempts()).isEqualTo(2);
            assertThat(failure.cause()).contains("No space left");
        });
        assertThat(compaction.backlogBytes()).isEqualTo(2L * BATCH_BYTES);

        spareSegments = 1;
        round();

        assertThat(compaction.failures()).isEmpty();
        assertThat(compaction.backlogBytes()).isZero();
    }

    private static long temporarySegments(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(".log."))
                    .count();
        }
    }

    /** Appends a batch for each letter, which is its key. */
    private void append(TopicId topic, String keys) {
        for (int i = 0; i < keys.length(); i++) {
            value(await(node.append(topic, 0, batch(keys.substring(i, i + 1)), -1, 10_000)));
        }
    }

    private static ByteBuffer batch(String key) {
        return RecordBatchBuilder.uncompressed()
                .append(SystemClock.INSTANCE.nowMs(), ByteBuffer.wrap(key.getBytes(UTF_8)), ByteBuffer.allocate(10))
                .build();
    }

    private void round() {
        await(Future.<Void>future(
                promise -> context.runOnContext(ignored -> compaction.round().onComplete(promise))));
    }
}
