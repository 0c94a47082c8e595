package io.millrace.http.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.stream.EventPositions.Checkpoint;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores checkpoints as records of {@code __stream_checkpoints}. A record's value is the {@link EventId} that it replaces. Thread-safe
 * because its only state is a volatile deadline.
 */
public final class StreamCheckpoints implements CheckpointStore {
    private static final Logger log = LoggerFactory.getLogger(StreamCheckpoints.class);

    /** Outlasts a leader election. */
    private static final long WRITE_RETRY_MS = 15_000;

    private static final long RETRY_PAUSE_MS = 500;
    private static final long SUSPENSION_MS = 60_000;
    private static final short ACKS_ALL = -1;
    private static final int APPEND_TIMEOUT_MS = 10_000;
    private static final int READ_BYTES = 4 << 10;

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final InternalTopicService topics;
    private final RoutedAppends appends;
    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private volatile long suspendedUntilMs = Long.MIN_VALUE;

    public StreamCheckpoints(
            Vertx vertx,
            Clock clock,
            ClusterView cluster,
            InternalTopicService topics,
            RoutedAppends appends,
            RoutedReads reads,
            RoutedOffsets offsets) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.topics = topics;
        this.appends = appends;
        this.reads = reads;
        this.offsets = offsets;
    }

    @Override
    public boolean isWritable() {
        return clock.monotonicMs() >= suspendedUntilMs;
    }

    @Override
    public Future<Optional<Checkpoint>> write(TopicId topicId, EventPositions positions) {
        byte[] value = new EventId(topicId, positions).text().getBytes(US_ASCII);
        return StreamConnections.onCallersContext(vertx, append(value, clock.monotonicMs() + WRITE_RETRY_MS))
                .map(offset -> Optional.of(new Checkpoint(offset, checksum(ByteBuffer.wrap(value)))))
                .otherwise(failure -> {
                    if (isWritable()) {
                        suspendedUntilMs = clock.monotonicMs() + SUSPENSION_MS;
                        log.warn(
                                "Failed to write to {}. For the next minute, event IDs list every partition, and proxies may reject them: {}",
                                InternalTopics.STREAM_CHECKPOINTS,
                                failure.getMessage());
                    }
                    return Optional.empty();
                });
    }

    private Future<Long> append(byte[] value, long deadlineMs) {
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed();
        batch.append(clock.nowMs(), null, ByteBuffer.wrap(value));
        return topics.ensure(InternalTopics.STREAM_CHECKPOINTS)
                .map(Problems::valueOf)
                .compose(topic -> appends.append(
                        List.of(new AppendCommand(topic.id(), topic.name(), 0, batch.build())),
                        ACKS_ALL,
                        APPEND_TIMEOUT_MS))
                .map(outcomes -> Problems.valueOf(outcomes.get(0)).baseOffset())
                .recover(failure -> TopicStream.isTransient(failure) && clock.monotonicMs() < deadlineMs
                        ? vertx.timer(RETRY_PAUSE_MS).compose(paused -> append(value, deadlineMs))
                        : Future.failedFuture(failure));
    }

    @Override
    public Future<Optional<EventPositions>> read(TopicId topicId, Checkpoint checkpoint) {
        TopicRegistration topic =
                cluster.image().topic(InternalTopics.STREAM_CHECKPOINTS).orElse(null);
        if (topic == null) {
            return Future.succeededFuture(Optional.empty());
        }
        PartitionRead read = new PartitionRead(topic.id(), topic.name(), 0, checkpoint.offset(), READ_BYTES, -1, -1);
        Future<Optional<ByteBuffer>> stored = reads.read(
                        new FetchCommand(FetchIsolation.HIGH_WATERMARK, 1, READ_BYTES, 0, List.of(read)))
                .compose(outcomes -> valueAt(read, outcomes.get(0)));
        return StreamConnections.onCallersContext(vertx, stored)
                .map(found -> found.filter(value -> checksum(value) == checkpoint.checksum())
                        .map(value -> EventId.parse(
                                "A checkpoint", US_ASCII.decode(value).toString()))
                        .filter(id -> id.topicId().equals(topicId))
                        .map(EventId::positions));
    }

    private Future<Optional<ByteBuffer>> valueAt(PartitionRead read, Outcome<InMemoryFetchResult> outcome) {
        if (outcome instanceof Outcome.Refused<?> refused
                && refused.error().reason() == OperationError.Reason.OFFSET_OUT_OF_RANGE) {
            return Future.succeededFuture(Optional.empty());
        }
        List<OutgoingRecord> first = new ArrayList<>();
        new FetchedRecordExtractor(read.topic(), 0, read.offset(), Problems.valueOf(outcome))
                .forEach(record -> first.isEmpty() && first.add(record));
        if (!first.isEmpty()) {
            return Future.succeededFuture(Optional.ofNullable(first.get(0).value()));
        }
        // The lookup fails while a new leader's high watermark is behind. Otherwise the log has lost the record, as
        // after a restore.
        return offsets.find(
                        new PartitionRef(read.topicId(), read.topic(), 0, -1),
                        new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                .map(end -> {
                    if (Problems.valueOf(end) > read.offset()) {
                        throw new RequestRejectedException(
                                ProblemCode.RETRIABLE,
                                "The high watermark of " + read.topic()
                                        + " has only just reached this event ID. Retry.");
                    }
                    return Optional.empty();
                });
    }

    private static int checksum(ByteBuffer value) {
        CRC32C crc = new CRC32C();
        crc.update(value.duplicate());
        return (int) crc.getValue();
    }
}
