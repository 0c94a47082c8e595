package io.millrace.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.EpochEnd;
import io.millrace.common.Outcome;
import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.FileOpener;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partition that this node leads and whose records come from another cluster. */
class MirrorWriterTest {
    private static final int TERM = 7;

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final PartitionOwner owner = new PartitionOwner(
            vertx,
            context,
            SystemClock.INSTANCE,
            new Flusher(new BlockingPool(vertx, "test-flush", 1), new FlushMeter()),
            ReplicaPorts.standalone(),
            30_000);
    private final Path dir;
    private final LogManager logs;
    private final PartitionLog log;
    private final HostedPartition hosted;

    MirrorWriterTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        this.logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE, FileOpener.SYSTEM);
        this.log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
        this.hosted = new HostedPartition(
                log,
                new QueueBudget(10, 1 << 20),
                owner,
                new PartitionLeadership(
                        1, new PartitionRegistration(0, 1, TERM, 0, List.of(1), List.of(1)), Optional.of("west:9092")));
    }

    @AfterEach
    void close() throws IOException {
        await(Future.<Void>future(
                ended -> context.runOnContext(ignored -> owner.stop().onComplete(ended))));
        await(vertx.close());
        logs.close();
    }

    private static <T> T await(Future<T> future) {
        return future.await();
    }

    private static ByteBuffer batch(long offset, int epoch) {
        return RecordBatchBuilder.uncompressed()
                .baseOffset(offset)
                .leaderEpoch(epoch)
                .append(1, null, ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .build();
    }

    private FetchPoint point() {
        return await(hosted.mirrorFetchPoint(context)).orElseThrow();
    }

    private Outcome<Boolean> records(ByteBuffer records) {
        return await(hosted.applyMirrorFetch(context, new LeaderFetchResult.Records(point(), 100, 0, records)));
    }

    private AppendOutcome produce() {
        AppendBatch batch = new AppendBatch(context, 1, (short) 1, SystemClock.INSTANCE.nowNanos() + 60_000_000_000L);
        hosted.append(batch, 0, HostedNode.batch(10));
        owner.wake();
        return await(batch.outcomes()).get(0);
    }

    @Test
    void keepsOffsetsAndEpochsOfTheSourceWithTheirGaps() {
        records(batch(0, 2));
        records(batch(5, 3));

        assertThat(point()).isEqualTo(new FetchPoint(TERM, 6, 3));
        assertThat(log.endOffsetForEpoch(2)).hasValue(new EpochEnd(2, 5));
    }

    @Test
    void takesNothingThatIsDamagedAndGoesOnBehindIt() {
        ByteBuffer damaged = batch(0, 2);
        damaged.put(damaged.limit() - 1, (byte) 99);

        Outcome<Boolean> refused = records(damaged);
        Outcome<Boolean> taken = records(batch(0, 2));

        assertThat(refused).isInstanceOf(Outcome.Refused.class);
        assertThat(taken).isEqualTo(Outcome.done(true));
        assertThat(log.logEnd().offset()).isEqualTo(1);
    }

    @Test
    void refusesProducersAndSaysWhatToDo() {
        AppendOutcome outcome = produce();

        assertThat(((AppendOutcome.Rejected) outcome).error().message())
                .contains("orders is a read-only mirror of the topic at west:9092", "millrace mirror promote orders");
    }

    @Test
    void keepsWhatTheSourceNeverHadBeforeItIsCut() throws IOException {
        records(batch(0, 2));
        records(batch(1, 3));
        records(batch(2, 3));

        Outcome<Boolean> cut = await(hosted.applyMirrorFetch(context, new LeaderFetchResult.Diverging(point(), 2, 1)));

        assertThat(cut).isEqualTo(Outcome.done(true));
        assertThat(point()).isEqualTo(new FetchPoint(TERM, 1, 2));
        assertThat(hosted.snapshot().highWatermark().offset()).isLessThanOrEqualTo(1);
        byte[] kept = Files.readAllBytes(dir.resolve("orders-0").resolve("unmirrored-1.log"));
        assertThat(kept).hasSize(2 * batch(1, 3).remaining());
        assertThat(new RecordBatch().wrap(ByteBuffer.wrap(kept), 0).baseOffset())
                .isEqualTo(1);
    }

    /** Kafka Streams deletes what it has read of its own topics, up to any offset. */
    @Test
    void beginsInTheMiddleOfABatchWhereTheSourceDoes() {
        await(hosted.applyMirrorFetch(context, new LeaderFetchResult.OutOfRange(point(), 50, 60)));
        RecordBatchBuilder ten =
                RecordBatchBuilder.uncompressed().baseOffset(45).leaderEpoch(3);
        for (int record = 0; record < 10; record++) {
            ten.append(1, null, ByteBuffer.wrap(new byte[] {1}));
        }

        Outcome<Boolean> taken = records(ten.build());

        assertThat(taken).isEqualTo(Outcome.done(true));
        assertThat(log.logStartOffset()).isEqualTo(50);
        assertThat(point()).isEqualTo(new FetchPoint(TERM, 55, 3));
    }

    @Test
    void beginsAnewWhereTheSourceBeginsNow() {
        records(batch(0, 2));

        await(hosted.applyMirrorFetch(context, new LeaderFetchResult.OutOfRange(point(), 50, 60)));

        assertThat(log.logStartOffset()).isEqualTo(50);
        assertThat(point().fetchOffset()).isEqualTo(50);
        assertThat(hosted.snapshot().highWatermark().offset()).isEqualTo(50);
    }
}
