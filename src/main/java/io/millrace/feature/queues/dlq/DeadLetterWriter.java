package io.millrace.feature.queues.dlq;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordReader;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Writes DLQ records in the order of their source records. Thread-safe because only its metrics are mutable. */
public final class DeadLetterWriter {
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 30_000;

    private final DeadLetterTopics topics;
    private final Appends appends;
    private final Clock clock;
    private final DeadLetterMetrics meters;
    private final Promise<RedrivenRecords> redriven = Promise.promise();

    /** Appends to partitions on whichever broker leads them. */
    @FunctionalInterface
    public interface Appends {
        /** Returns one outcome per command, in the same order. */
        Future<List<Outcome<AppendReply>>> append(List<AppendCommand> commands, short acks, int timeoutMs);
    }

    private interface Content {
        void addTo(DeadLetterBatchBuilder letters) throws CorruptRecordException;
    }

    private interface RecordVisitor {
        void visit(RecordReader record, Compression compression) throws CorruptRecordException;
    }

    public DeadLetterWriter(DeadLetterTopics topics, Appends appends, Clock clock, DeadLetterMetrics meters) {
        this.topics = topics;
        this.appends = appends;
        this.clock = clock;
        this.meters = meters;
    }

    /**
     * Writes a DLQ record for each selected source record. Some may have been written even if this returns an error, so
     * a retry can create duplicates.
     *
     * @param batches the source batches as read from the log, ending with a complete batch
     * @param which selects the offsets to send to the DLQ
     * @return the number of DLQ records written; offsets without a record are skipped
     */
    public Future<Outcome<Integer>> write(
            DeadLetterMetadata deadLetterMetadata, DeadLetterConfig config, ByteBuffer batches, LongPredicate which) {
        return write(
                deadLetterMetadata,
                config,
                letters -> forEachRecord(batches, (record, compression) -> {
                    if (which.test(record.offset())) {
                        letters.add(record, compression);
                    }
                }));
    }

    /**
     * Like {@link #write}, for ascending ranges of one group and partition.
     *
     * @param whyMissing if present, an offset without a record gets a DLQ record that only points to it, with this error
     */
    public Future<Outcome<Integer>> writeRanges(
            List<Run<DeadLetterMetadata>> ranges,
            DeadLetterConfig config,
            ByteBuffer batches,
            Optional<String> whyMissing) {
        return write(ranges.getFirst().value(), config, letters -> {
            try (LogCursor cursor = LogCursor.over(batches, ranges.getFirst().first())) {
                boolean hasRecord = cursor.next();
                for (Run<DeadLetterMetadata> range : ranges) {
                    letters.use(range.value());
                    for (long offset = range.first(); offset <= range.last(); offset++) {
                        while (hasRecord && cursor.record().offset() < offset) {
                            hasRecord = cursor.next();
                        }
                        if (hasRecord && cursor.record().offset() == offset) {
                            letters.add(cursor.record(), compressionOf(cursor));
                        } else if (whyMissing.isPresent()) {
                            letters.addMissing(offset, whyMissing.get());
                        }
                    }
                }
            }
        });
    }

    private Future<Outcome<Integer>> write(
            DeadLetterMetadata deadLetterMetadata, DeadLetterConfig config, Content content) {
        return topics.prepare(deadLetterMetadata, config)
                .compose(found -> found instanceof Outcome.Done<TopicRegistration> topic
                        ? write(deadLetterMetadata, config, topic.value(), content)
                        : Future.succeededFuture(found.map(topic -> 0)));
    }

    private Future<Outcome<Integer>> write(
            DeadLetterMetadata deadLetterMetadata, DeadLetterConfig config, TopicRegistration topic, Content content) {
        DeadLetterBatchBuilder letters = new DeadLetterBatchBuilder(
                deadLetterMetadata, config.copiesRecords(), topics.maxBytes(topic), clock.nowMs());
        List<ByteBuffer> batches;
        try (letters) {
            content.addTo(letters);
            batches = letters.end();
        } catch (CorruptRecordException corrupt) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.CORRUPT_MESSAGE,
                    "Failed to read " + deadLetterMetadata.source() + ": " + corrupt.getMessage()));
        }
        int partition =
                deadLetterMetadata.source().partition() % topic.partitions().size();
        List<AppendCommand> commands = batches.stream()
                .map(batch -> new AppendCommand(topic.id(), topic.name(), partition, batch))
                .toList();
        if (commands.isEmpty()) {
            return Future.succeededFuture(Outcome.done(0));
        }
        return appends.append(commands, ACKS_ALL, TIMEOUT_MS).map(outcomes -> {
            Outcome<Integer> written = outcomes.stream()
                    .filter(Outcome.Refused.class::isInstance)
                    .findFirst()
                    .orElse(outcomes.get(0))
                    .map(reply -> letters.count());
            meters.of(deadLetterMetadata.groupId()).produced(written instanceof Outcome.Done<Integer>, letters.count());
            return written;
        });
    }

    /** Must be called once while the broker starts. */
    public void useRedriven(RedrivenRecords records) {
        redriven.complete(records);
    }

    /** Writes DLQ records that only point to offsets which are no longer in the log. */
    public Future<Outcome<Integer>> writeMissing(
            DeadLetterMetadata failure, DeadLetterConfig config, LongStream offsets, String why) {
        return write(failure, config, letters -> offsets.forEach(offset -> letters.addMissing(offset, why)));
    }

    /**
     * Writes new DLQ records for redriven jobs that are no longer in the log, with the content of their earlier ones.
     *
     * @param take selects a source offset. Its calls never overlap
     */
    public Future<Outcome<Integer>> writeRedriven(
            DeadLetterMetadata failure, DeadLetterConfig config, LongPredicate take) {
        AtomicInteger count = new AtomicInteger();
        Promise<Outcome<Integer>> result = ((ContextInternal) Objects.requireNonNull(Vertx.currentContext())).promise();
        redriven.future()
                .compose(records -> records.forEach(config.topic(), copies -> {
                    List<RedrivenRecords.Copy> chosen = copies.stream()
                            .filter(copy -> failure.isLike(copy.headers())
                                    && take.test(copy.headers().offset()))
                            .toList();
                    return write(failure, config, letters -> chosen.forEach(letters::addAgain))
                            .compose(written -> written.fold(
                                    some -> Future.succeededFuture(count.addAndGet(some)),
                                    error -> Future.failedFuture(error.message())));
                }))
                .map(done -> Outcome.done(count.get()))
                .otherwise(broken -> Outcome.refused(
                        Reason.OFFSET_NOT_AVAILABLE, "Failed to copy redriven jobs: " + broken.getMessage()))
                .onComplete(result);
        return result.future();
    }

    private static void forEachRecord(ByteBuffer batches, RecordVisitor visitor) throws CorruptRecordException {
        try (LogCursor cursor = LogCursor.over(batches, 0)) {
            while (cursor.next()) {
                visitor.visit(cursor.record(), compressionOf(cursor));
            }
        }
    }

    private static Compression compressionOf(LogCursor cursor) {
        return Compression.ofId(cursor.batch().compressionId()).orElse(Compression.NONE);
    }
}
