package io.millrace.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.EpochEnd;
import io.millrace.common.OperationError;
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
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.MirrorImage;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.retention.ReaderHold;
import io.millrace.partition.role.AppendSource;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.Await;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.Schedulers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partition that this broker leads and whose records come from an append source. */
class SourceAppendsTest {
    private static final int LEADER_EPOCH = 7;
    private static final TopicRegistration ORDERS =
            new TopicRegistration(new TopicId(1, 2), "orders", Map.of(), List.of());
    private static final MirrorImage MIRRORS = new MirrorImage(
            Map.of(
                    "west",
                    new MirrorLink(
                            "west", Map.of("bootstrap.servers", "west:9092"), NameFilter.ALL, NameFilter.ALL, 0)),
            Map.of(ORDERS.id(), new MirrorTopic("west", true)));

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final PartitionOwner owner = new PartitionOwner(
            vertx,
            context,
            SystemClock.INSTANCE,
            new Flusher(
                    new BlockingPool(vertx, "test-flush", 1),
                    Schedulers.on(vertx).lane("writeback", 1),
                    new FlushMeter()),
            ReplicaPorts.standalone(),
            30_000);
    private final List<Truncation> truncations = new CopyOnWriteArrayList<>();
    private volatile Optional<OperationError> truncationError = Optional.empty();
    private final AppendSource source = (truncated, offset) -> {
        truncations.add(new Truncation(offset, truncated.logEnd().offset()));
        return truncationError;
    };
    private final LogManager logs;
    private final PartitionLog log;
    private final HostedPartition hosted;

    private record Truncation(long offset, long logEndOffset) {}

    SourceAppendsTest(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        this.logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE, FileOpener.SYSTEM);
        this.log = logs.create(new TopicPartition("orders", 0), ORDERS.id(), TopicConfig.defaults());
        this.hosted = mirrorOf(log);
    }

    private HostedPartition mirrorOf(PartitionLog mirrored) throws IOException {
        return new HostedPartition(
                mirrored,
                new QueueBudget(10, 1 << 20),
                owner,
                new PartitionLeadership(
                        1,
                        new PartitionRegistration(0, 1, LEADER_EPOCH, 0, List.of(1), List.of(1)),
                        MIRRORS.readOnlyError(ORDERS),
                        Optional.empty()),
                List.of(),
                new ReaderHold(0, SystemClock.INSTANCE));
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
        return await(hosted.sourceFetchPoint(context)).orElseThrow();
    }

    private Outcome<Boolean> records(ByteBuffer records) {
        return await(hosted.appendFromSource(context, source, new LeaderFetchResult.Records(point(), 100, 0, records)));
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

        assertThat(point()).isEqualTo(new FetchPoint(LEADER_EPOCH, 6, 3));
        assertThat(log.endOffsetForEpoch(2)).hasValue(new EpochEnd(2, 5));
    }

    @Test
    void rejectsACorruptBatchAndAcceptsItsRetry() {
        ByteBuffer corrupt = batch(0, 2);
        corrupt.put(corrupt.limit() - 1, (byte) 99);

        Outcome<Boolean> refused = records(corrupt);
        Outcome<Boolean> taken = records(batch(0, 2));

        assertThat(refused).isInstanceOf(Outcome.Refused.class);
        assertThat(taken).isEqualTo(Outcome.done(true));
        assertThat(log.logEnd().offset()).isEqualTo(1);
    }

    @Test
    void rejectsProducersWithTheReadOnlyError() {
        AppendOutcome outcome = produce();

        assertThat(((AppendOutcome.Rejected) outcome).error().message())
                .contains("orders is a read-only mirror of the topic at west:9092", "millrace mirror promote orders");
    }

    @Test
    void notifiesTheSourceBeforeTruncatingDivergentRecords() {
        records(batch(0, 2));
        records(batch(1, 3));
        records(batch(2, 3));

        Outcome<Boolean> truncated =
                await(hosted.appendFromSource(context, source, new LeaderFetchResult.Diverging(point(), 2, 1)));

        assertThat(truncated).isEqualTo(Outcome.done(true));
        assertThat(point()).isEqualTo(new FetchPoint(LEADER_EPOCH, 1, 2));
        assertThat(hosted.snapshot().highWatermark().offset()).isLessThanOrEqualTo(1);
        assertThat(truncations).containsExactly(new Truncation(1, 3));
    }

    @Test
    void keepsDivergentRecordsIfTheSourceReturnsAnError() {
        records(batch(0, 2));
        records(batch(1, 3));
        truncationError = Optional.of(new OperationError(OperationError.Reason.STORAGE_ERROR, "no backup"));

        Outcome<Boolean> outcome =
                await(hosted.appendFromSource(context, source, new LeaderFetchResult.Diverging(point(), 2, 1)));

        assertThat(outcome).isEqualTo(new Outcome.Refused<Boolean>(truncationError.orElseThrow()));
        assertThat(point()).isEqualTo(new FetchPoint(LEADER_EPOCH, 2, 3));
    }

    /** Kafka Streams deletes what it has read of its own topics, up to any offset. */
    @Test
    void beginsInTheMiddleOfABatchWhereTheSourceDoes() {
        await(hosted.appendFromSource(context, source, new LeaderFetchResult.OutOfRange(point(), 50, 60)));
        RecordBatchBuilder ten =
                RecordBatchBuilder.uncompressed().baseOffset(45).leaderEpoch(3);
        for (int record = 0; record < 10; record++) {
            ten.append(1, null, ByteBuffer.wrap(new byte[] {1}));
        }

        Outcome<Boolean> taken = records(ten.build());

        assertThat(taken).isEqualTo(Outcome.done(true));
        assertThat(log.logStartOffset()).isEqualTo(50);
        assertThat(point()).isEqualTo(new FetchPoint(LEADER_EPOCH, 55, 3));
    }

    @Test
    void neverPublishesALeaderEpochWithAHighWatermarkBelowTheRemoteRecords() {
        hosted.remoteRange(Optional.of(new RemoteLogRange(1, 1, 1, 0, 92, 1, 100, 1)));
        PartitionRegistration next = new PartitionRegistration(0, 1, LEADER_EPOCH + 1, 1, List.of(1), List.of(1));

        long highWatermark = await(hosted.call(context, writer -> {
            writer.roles().apply(new PartitionLeadership(1, next, Optional.empty(), Optional.empty()));
            return hosted.snapshot().highWatermark().offset();
        }));

        assertThat(highWatermark).isEqualTo(92);
    }

    @Test
    void keepsSchemasThatTheSourceDeletes() throws IOException {
        PartitionLog schemas =
                logs.create(new TopicPartition("_schemas", 0), new TopicId(3, 4), TopicConfig.defaults());
        HostedPartition mirror = mirrorOf(schemas);
        FetchPoint end = new FetchPoint(LEADER_EPOCH, 1, 2);
        FetchPoint start = await(mirror.sourceFetchPoint(context)).orElseThrow();
        await(mirror.appendFromSource(context, source, new LeaderFetchResult.Records(start, 1, 0, batch(0, 2))));
        Await.until(
                "the schema is committed",
                () -> mirror.snapshot().highWatermark().offset() == 1);

        await(mirror.appendFromSource(
                context, source, new LeaderFetchResult.Records(end, 1, 1, ByteBuffer.allocate(0))));
        Outcome<Boolean> overtaken =
                await(mirror.appendFromSource(context, source, new LeaderFetchResult.OutOfRange(end, 50, 60)));

        assertThat(overtaken).isInstanceOf(Outcome.Refused.class);
        assertThat(schemas.logStartOffset()).isZero();
    }

    @Test
    void restartsAtTheLogStartOffsetOfTheSource() {
        records(batch(0, 2));

        await(hosted.appendFromSource(context, source, new LeaderFetchResult.OutOfRange(point(), 50, 60)));

        assertThat(log.logStartOffset()).isEqualTo(50);
        assertThat(point().fetchOffset()).isEqualTo(50);
        assertThat(hosted.snapshot().highWatermark().offset()).isEqualTo(50);
    }
}
