package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.queues.dlq.DeadLetterReason;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Redrives DLQ records to their destination. A share group gets the original record redelivered in place; other
 * consumers get a copy with the same key, value and headers. Thread-safe because it has no state of its own.
 */
final class Redrive {
    private final ClusterView cluster;
    private final RoutedShares shares;
    private final RecordProducer producer;
    private final DeadLetterReader reads;

    Redrive(ClusterView cluster, RoutedShares shares, RecordProducer producer, DeadLetterReader reads) {
        this.reads = reads;
        this.cluster = cluster;
        this.shares = shares;
        this.producer = producer;
    }

    /** The result of redriving some records. Immutable. */
    record Result(List<DeadLetterRecord> redriven, List<String> failures) {}

    /** Returns whether a record is redelivered in place to a share group. */
    static boolean isInPlace(DeadLetterRecord deadLetterRecord, RedriveDestination to) {
        var headers = deadLetterRecord.parsedHeaders();
        // An undeliverable scheduled record has no group.
        boolean shared = !headers.groupId().isEmpty() && !headers.reason().equals(DeadLetterReason.NACK.label());
        return switch (to.kind()) {
            case GROUP -> true;
            case AUTO, IN_PLACE -> shared;
            case SOURCE, TOPIC -> false;
        };
    }

    /** Groups records by share group, source partition and redrive count. */
    private record Batch(String groupId, TopicPartition source, int redrives) {}

    Future<Result> redrive(List<DeadLetterRecord> letters, RedriveDestination to) {
        List<DeadLetterRecord> redriven = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        List<DeadLetterRecord> copied = new ArrayList<>();
        Map<Batch, List<DeadLetterRecord>> inPlace = new LinkedHashMap<>();
        for (DeadLetterRecord deadLetterRecord : letters) {
            if (!to.requestsCopies() && isSourceRecreated(deadLetterRecord, cluster.image())) {
                failures.add("The DLQ record at " + deadLetterRecord.partition() + ":" + deadLetterRecord.offset()
                        + " is from a deleted topic that was also named "
                        + deadLetterRecord.parsedHeaders().source().topic()
                        + ". Discard it, restore that topic, or copy it into the new one with \"to\":\"source\".");
            } else if (isInPlace(deadLetterRecord, to)) {
                var says = deadLetterRecord.parsedHeaders();
                inPlace.computeIfAbsent(
                                new Batch(says.groupId(), says.source(), says.redrives()), b -> new ArrayList<>())
                        .add(deadLetterRecord);
            } else {
                copied.add(deadLetterRecord);
            }
        }
        List<Future<?>> reopened = new ArrayList<>();
        inPlace.forEach((batch, some) -> reopened.add(redriveInPlace(batch, some, redriven, failures, copied)));
        return Future.join(reopened)
                .transform(done -> copy(copied, to, redriven, failures))
                .map(done -> new Result(redriven, failures));
    }

    /** A later topic of the same name has other records, and may have other readers. */
    static boolean isSourceRecreated(DeadLetterRecord deadLetterRecord, ClusterImage image) {
        var headers = deadLetterRecord.parsedHeaders();
        return image.topic(headers.source().topic())
                .filter(topic -> !deadLetterRecord.isFrom(topic))
                .isPresent();
    }

    /** A record that retention has deleted is restored from its DLQ copy. */
    private Future<Void> redriveInPlace(
            Batch batch,
            List<DeadLetterRecord> letters,
            List<DeadLetterRecord> redriven,
            List<String> failures,
            List<DeadLetterRecord> copied) {
        Optional<TopicRegistration> topic = cluster.image().topic(batch.source().topic());
        if (topic.isEmpty()) {
            failures.add("Topic " + batch.source().topic() + " no longer exists.");
            return Future.succeededFuture();
        }
        PartitionId place = new PartitionId(topic.get().id(), batch.source().partition());
        return deliverable(topic.get(), batch.source(), letters, failures)
                .compose(some -> some.isEmpty()
                        ? Future.succeededFuture()
                        : redeliver(batch, place, some, redriven, failures, copied));
    }

    /**
     * Leaves out the records that compaction has removed or a view no longer returns, which would never be delivered. A
     * copy is no substitute, because it would replace the newer value of its key.
     */
    private Future<List<DeadLetterRecord>> deliverable(
            TopicRegistration topic, TopicPartition source, List<DeadLetterRecord> letters, List<String> failures) {
        return reads.missing(topic, source.partition(), offsetsOf(letters))
                .map(leftOut -> {
                    leftOut.forEach(offset -> failures.add(missingMessage(topic, source, offset)));
                    return letters.stream()
                            .filter(letter ->
                                    !leftOut.contains(letter.parsedHeaders().offset()))
                            .toList();
                })
                .otherwise(failure -> {
                    failures.add("Failed to read " + source + ": " + failure.getMessage());
                    return List.of();
                });
    }

    private static String missingMessage(TopicRegistration topic, TopicPartition source, long offset) {
        return topic.isView()
                ? "View " + topic.name() + " no longer returns offset " + offset + " of partition " + source.partition()
                        + ". Change its filter, or discard the DLQ record."
                : "The original record at offset " + offset + " of " + source
                        + " was removed by compaction or truncation."
                        + " Discard the DLQ record, or redrive a copy with \"to\":\"topic\" or \"to\":\"source\"."
                        + " A copy in a compacted topic replaces the newer value of its key.";
    }

    private static List<Long> offsetsOf(List<DeadLetterRecord> letters) {
        return letters.stream().map(letter -> letter.parsedHeaders().offset()).toList();
    }

    private Future<Void> redeliver(
            Batch batch,
            PartitionId place,
            List<DeadLetterRecord> letters,
            List<DeadLetterRecord> redriven,
            List<String> failures,
            List<DeadLetterRecord> copied) {
        return shares.redeliver(batch.groupId(), place, offsetsOf(letters), batch.redrives() + 1)
                .map(outcome -> {
                    if (outcome instanceof Outcome.Done<Long> start) {
                        letters.forEach(deadLetterRecord -> (deadLetterRecord
                                                        .parsedHeaders()
                                                        .offset()
                                                >= start.value()
                                        ? redriven
                                        : copied)
                                .add(deadLetterRecord));
                    } else {
                        failures.add(outcome.error().message());
                    }
                    return null;
                });
    }

    private Future<Void> copy(
            List<DeadLetterRecord> letters,
            RedriveDestination to,
            List<DeadLetterRecord> redriven,
            List<String> failures) {
        Map<String, List<DeadLetterRecord>> byTopic = new LinkedHashMap<>();
        for (DeadLetterRecord deadLetterRecord : letters) {
            String target = to.kind() == RedriveDestination.Kind.TOPIC
                    ? to.topic()
                    : deadLetterRecord.parsedHeaders().source().topic();
            if (deadLetterRecord.isPointer()) {
                failures.add("The DLQ record at " + deadLetterRecord.partition() + ":" + deadLetterRecord.offset()
                        + " does not contain the original record, so it can only be redriven to its group.");
            } else if (to.kind() == RedriveDestination.Kind.IN_PLACE) {
                failures.add("The DLQ record at " + deadLetterRecord.partition() + ":" + deadLetterRecord.offset()
                        + " can only be redriven as a copy, which requires WRITE on topic " + target + ".");
            } else {
                byTopic.computeIfAbsent(target, name -> new ArrayList<>()).add(deadLetterRecord);
            }
        }
        List<Future<?>> sent = new ArrayList<>();
        byTopic.forEach((name, some) -> cluster.image()
                .topic(name)
                .ifPresentOrElse(
                        topic -> sent.add(send(topic, some, to, redriven, failures)),
                        () -> failures.add("Topic '" + name + "' does not exist.")));
        return Future.join(sent).mapEmpty();
    }

    private Future<Void> send(
            TopicRegistration topic,
            List<DeadLetterRecord> letters,
            RedriveDestination to,
            List<DeadLetterRecord> redriven,
            List<String> failures) {
        boolean home = to.kind() != RedriveDestination.Kind.TOPIC;
        List<IncomingRecord> records = letters.stream()
                .map(deadLetterRecord -> new IncomingRecord(
                        home
                                ? Optional.of(deadLetterRecord
                                                .parsedHeaders()
                                                .source()
                                                .partition())
                                        .filter(number ->
                                                topic.partition(number).isPresent())
                                : Optional.empty(),
                        IncomingRecord.NOW, // With its original timestamp, retention might delete it immediately.
                        deadLetterRecord.key(),
                        deadLetterRecord.value(),
                        deadLetterRecord.parsedHeaders().originalHeaders()))
                .toList();
        return producer.produce(topic, records).map(outcomes -> {
            for (int index = 0; index < letters.size(); index++) {
                if (outcomes.get(index) instanceof Outcome.Refused<RecordLocation> refused) {
                    failures.add(refused.error().message());
                } else {
                    redriven.add(letters.get(index));
                }
            }
            return null;
        });
    }
}
