package io.millrace.feature.schedules.delivery;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.feature.schedules.index.Progress;
import io.millrace.feature.schedules.index.RecordLoader;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.InstructionParser;
import io.millrace.feature.schedules.timing.Repetition;
import io.millrace.log.record.RecordBatchBuilder;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Delivers some due records in one transaction, which also writes the {@link Progress} that ends or reschedules them.
 *
 * <p>A record that the target rejects goes to the DLQ. Records for an unavailable partition stay pending, in order,
 * until the dispatcher gives up on it. Confined to the dispatcher's thread.
 */
final class DeliveryRound {
    /** A record that even the DLQ rejects is due again after this time, so that it does not block the others. */
    static final long POSTPONE_MS = 60_000;

    /** About what a delivery adds to a record: its framing, two headers and a progress entry. */
    private static final int DELIVERY_BYTES = 100;

    private final TopicPartition source;
    private final DeliveryCluster cluster;
    private final long nowMs;
    private final boolean givesUp;
    private final FailedAppends failedAppends;
    private final Map<TopicPartition, List<ScheduledRecord>> byTarget = new LinkedHashMap<>();
    private final Set<TopicPartition> fullTargets = new HashSet<>();
    private final List<Rejected> rejected = new ArrayList<>();
    private final Map<Long, Repetition> repetitions = new HashMap<>();
    private final List<Progress.Entry> progress = new ArrayList<>();
    private final InstructionParser parser = new InstructionParser();
    private long repeatingBytes;
    private int delivered;
    private int deadLettered;
    private Optional<String> unavailable = Optional.empty();
    private Optional<String> deadLetterError = Optional.empty();

    private record Rejected(ScheduledRecord record, String error) {}

    /** A committed round: the offset of its progress record, and the identity for the next round. */
    record Committed(long progressOffset, ProducerIdentity next) {}

    /** Plans a round. If it {@code givesUp}, records for an unavailable partition go to the DLQ. */
    DeliveryRound(
            TopicPartition source,
            DeliveryCluster cluster,
            List<ScheduledRecord> records,
            long nowMs,
            boolean givesUp,
            FailedAppends failedAppends) {
        this.source = source;
        this.cluster = cluster;
        this.nowMs = nowMs;
        this.givesUp = givesUp;
        this.failedAppends = failedAppends;
        Function<ScheduledRecord, Outcome<TopicPartition>> targets = cluster.targets();
        for (ScheduledRecord record : records) {
            if (!route(record, targets)) {
                break; // No later record may overtake this one.
            }
        }
    }

    private boolean route(ScheduledRecord record, Function<ScheduledRecord, Outcome<TopicPartition>> targets) {
        Outcome<Instruction.Deliver> instruction = record.instruction(parser);
        if (instruction instanceof Outcome.Refused<Instruction.Deliver> invalid) {
            rejected.add(new Rejected(record, invalid.error().message()));
            return true;
        }
        DeliveryException.valueOf(instruction).repetition().ifPresent(repetition -> {
            repetitions.put(record.due().offset(), repetition);
            repeatingBytes += DELIVERY_BYTES + record.payloadBytes();
        });
        Outcome<TopicPartition> target = unlessFailed(targets.apply(record), record);
        if (target instanceof Outcome.Refused<TopicPartition> refused) {
            onUnavailable(List.of(record), refused.error().message());
            return givesUp;
        }
        byTarget.computeIfAbsent(DeliveryException.valueOf(target), partition -> new ArrayList<>())
                .add(record);
        return true;
    }

    private Outcome<TopicPartition> unlessFailed(Outcome<TopicPartition> found, ScheduledRecord record) {
        if (!givesUp) {
            return found;
        }
        return found.flatMap(partition -> failedAppends
                .errorFor(partition, record.due().dueMs())
                .map(error -> Outcome.<TopicPartition>refused(Reason.TIMED_OUT, error))
                .orElse(found));
    }

    private void onUnavailable(List<ScheduledRecord> records, String error) {
        unavailable = Optional.of(error);
        if (givesUp) {
            records.forEach(record -> rejected.add(new Rejected(record, error)));
        }
    }

    boolean isEmpty() {
        return byTarget.isEmpty() && rejected.isEmpty();
    }

    boolean givesUp() {
        return givesUp;
    }

    /** Returns why a target partition could not accept records. */
    Optional<String> unavailable() {
        return unavailable;
    }

    /** Returns why records were postponed. */
    Optional<String> deadLetterError() {
        return deadLetterError;
    }

    /** Returns about how many bytes the round writes for records that repeat. */
    long repeatingBytes() {
        return repeatingBytes;
    }

    int delivered() {
        return delivered;
    }

    int deadLettered() {
        return deadLettered;
    }

    Future<Committed> run(DeliveryTransaction transaction) {
        List<TopicPartition> partitions = new ArrayList<>(byTarget.keySet());
        partitions.add(source);
        return transaction
                .add(partitions)
                .compose(added -> Future.join(byTarget.entrySet().stream()
                        .map(target -> sendInBatches(transaction, target.getKey(), target.getValue()))
                        .toList()))
                .compose(sent -> rejected.isEmpty() ? Future.succeededFuture() : sendRejected(transaction))
                .compose(sent -> transaction.appendProgress(new Progress(progress), nowMs))
                .compose(offset -> transaction.commit().map(next -> new Committed(offset, next)));
    }

    private Future<Void> sendInBatches(
            DeliveryTransaction transaction, TopicPartition target, List<ScheduledRecord> records) {
        int count = 0;
        for (long bytes = 0; count < records.size() && bytes < RecordLoader.DEFAULT_BYTES; count++) {
            bytes += records.get(count).sizeBytes();
        }
        List<ScheduledRecord> rest = records.subList(count, records.size());
        return send(transaction, target, records.subList(0, count))
                .compose(sent -> rest.isEmpty() ? Future.succeededFuture() : sendInBatches(transaction, target, rest));
    }

    private Future<Void> send(DeliveryTransaction transaction, TopicPartition target, List<ScheduledRecord> records) {
        if (fullTargets.contains(target)) {
            onUnavailable(records, unavailable.orElseThrow());
            return Future.succeededFuture();
        }
        Consumer<RecordBatchBuilder> content = batch -> records.forEach(record ->
                batch.append(nowMs, record.key(), record.value(), DeliveredHeaders.forTarget(source, record)));
        return transaction
                .append(target, records.get(0).compression(), records.size(), content)
                .compose(error -> {
                    if (error.isEmpty()) {
                        records.forEach(this::finish);
                        delivered += records.size();
                    } else if (!DeliveryTransaction.blamesRecords(error.get())) {
                        fullTargets.add(target);
                        onUnavailable(records, error.get().message());
                    } else if (records.size() == 1) {
                        rejected.add(new Rejected(records.get(0), error.get().message()));
                    } else {
                        return inHalves(records, half -> send(transaction, target, half));
                    }
                    return Future.succeededFuture();
                });
    }

    private Future<Void> sendRejected(DeliveryTransaction transaction) {
        return cluster.deadLetterPartition().compose(existing -> {
            Outcome<TopicPartition> found =
                    unlessFailed(existing, rejected.get(0).record());
            if (found instanceof Outcome.Refused<TopicPartition> refused) {
                postpone(rejected, refused.error());
                return Future.succeededFuture();
            }
            TopicPartition dlq = DeliveryException.valueOf(found);
            return transaction.add(List.of(dlq)).compose(added -> sendRejected(transaction, dlq, rejected));
        });
    }

    private Future<Void> sendRejected(DeliveryTransaction transaction, TopicPartition dlq, List<Rejected> records) {
        Consumer<RecordBatchBuilder> content = batch -> records.forEach(each -> batch.append(
                nowMs,
                each.record().key(),
                each.record().value(),
                DeliveredHeaders.forDeadLetter(source, each.record(), each.error())));
        return transaction
                .append(dlq, records.get(0).record().compression(), records.size(), content)
                .compose(error -> {
                    if (error.isEmpty()) {
                        records.forEach(each -> finish(each.record()));
                        deadLettered += records.size();
                    } else if (records.size() == 1 || !DeliveryTransaction.blamesRecords(error.get())) {
                        postpone(records, error.get());
                    } else {
                        return inHalves(records, half -> sendRejected(transaction, dlq, half));
                    }
                    return Future.succeededFuture();
                });
    }

    /** Halving a rejected batch isolates its invalid records, and also splits one that is too large. */
    private static <T> Future<Void> inHalves(List<T> records, Function<List<T>, Future<Void>> send) {
        int half = records.size() / 2;
        return send.apply(records.subList(0, half)).compose(sent -> send.apply(records.subList(half, records.size())));
    }

    /** A repeating record continues after the present, so one delivery makes up for all missed ones. */
    private void finish(ScheduledRecord record) {
        Repetition repetition = repetitions.get(record.due().offset());
        progress.add(new Progress.Entry(
                record.due().offset(),
                repetition == null
                        ? OptionalLong.empty()
                        : repetition.nextAfterDelivery(record.due().dueMs(), nowMs)));
    }

    private void postpone(List<Rejected> records, OperationError error) {
        deadLetterError = Optional.of(EmbeddedMessage.asSentence(records.get(0).error())
                + " The DLQ cannot be written either: " + error.message());
        records.forEach(each ->
                progress.add(new Progress.Entry(each.record().due().offset(), OptionalLong.of(nowMs + POSTPONE_MS))));
    }
}
