package io.millrace.feature.queues.http.dlq;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.dlq.DeadLetterReason;
import io.millrace.feature.queues.dlq.RemovalSummary;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.http.AsyncLoop;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.app.BatchValidation;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.ProduceBatch;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.delay.DelayHeaders;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Redrives DLQ records to their destination. A share group gets the original record redelivered in place; other
 * consumers get a copy with the same key, value and headers. Thread-safe because it has no state of its own.
 */
final class Redrive {
    private final ClusterView cluster;
    private final RoutedShares shares;
    private final ShareStateStore states;
    private final RecordProducer producer;
    private final BatchValidation validation;
    private final DeadLetterReader reads;

    Redrive(DeadLetterRoutes.Dependencies ports, DeadLetterReader reads) {
        this.reads = reads;
        this.cluster = ports.cluster();
        this.shares = ports.shares();
        this.states = ports.states();
        this.producer = ports.producer();
        this.validation = ports.validation();
    }

    /** Where some records go, and why the others cannot be redriven. */
    record Routes(List<DeadLetterRecord> inPlace, List<DeadLetterRecord> copies, RedriveFailures failures) {}

    /** The records that were redriven, and why the others were not. */
    record Result(List<DeadLetterRecord> inPlace, List<DeadLetterRecord> copied, RedriveFailures failures) {
        List<DeadLetterRecord> redriven() {
            return Stream.concat(inPlace.stream(), copied.stream()).toList();
        }
    }

    /** Returns whether a record is redelivered in place to a share group. */
    private static boolean isInPlace(DeadLetterRecord deadLetterRecord, RedriveDestination to) {
        var headers = deadLetterRecord.parsedHeaders();
        // An undeliverable scheduled record has no group.
        boolean shared = !headers.groupId().isEmpty() && !headers.reason().equals(DeadLetterReason.NACK.label());
        return switch (to.kind()) {
            case GROUP -> true;
            case AUTO -> shared;
            case SOURCE, TOPIC -> false;
        };
    }

    /** Groups records by share group, source partition and redrive count. */
    private record Batch(String groupId, TopicPartition source, int redrives) {}

    /** Decides where each record goes, for both a plan and its execution. */
    Future<Routes> route(List<DeadLetterRecord> letters, RedriveDestination to) {
        Routes routes = new Routes(new ArrayList<>(), new ArrayList<>(), new RedriveFailures());
        Map<TopicPartition, List<DeadLetterRecord>> bySource = new LinkedHashMap<>();
        for (DeadLetterRecord record : letters) {
            TopicPartition source = record.parsedHeaders().source();
            if (!to.requestsCopies() && isSourceRecreated(record, cluster.image())) {
                routes.failures()
                        .add(
                                nameOf(record) + " is from a deleted topic that was also named " + source.topic()
                                        + ". Discard it, restore that topic, or choose the source topic as the destination, which copies it into the new one.");
            } else if (isInPlace(record, to)) {
                bySource.computeIfAbsent(source, absent -> new ArrayList<>()).add(record);
            } else {
                routeCopy(record, to, routes);
            }
        }
        return AsyncLoop.forEach(bySource.entrySet(), each -> routeInPlace(each.getKey(), each.getValue(), to, routes))
                .compose(routed -> failDeletedGroups(routes))
                .compose(checked -> failInvalidCopies(routes, to))
                .map(routes);
    }

    /** A group that has been deleted has no state in which a record could become available again. */
    private Future<?> failDeletedGroups(Routes routes) {
        Map<ShareKey, List<DeadLetterRecord>> byState = new LinkedHashMap<>();
        for (DeadLetterRecord record : routes.inPlace()) {
            var headers = record.parsedHeaders();
            cluster.image()
                    .topic(headers.source().topic())
                    .ifPresent(topic -> byState.computeIfAbsent(
                                    new ShareKey(
                                            headers.groupId(),
                                            topic.id(),
                                            headers.source().partition()),
                                    absent -> new ArrayList<>())
                            .add(record));
        }
        return AsyncLoop.forEach(
                byState.entrySet(),
                each -> states.send(new ShareCommand.Read(each.getKey(), ShareCommand.ANY_EPOCH))
                        .map(outcome -> {
                            if (outcome instanceof Outcome.Refused<?> refused
                                    && refused.error().reason() == Reason.INVALID_REQUEST) {
                                routes.inPlace().removeAll(new HashSet<>(each.getValue()));
                                each.getValue()
                                        .forEach(
                                                record -> routes.failures()
                                                        .add(
                                                                nameOf(record) + " is for share group "
                                                                        + record.parsedHeaders()
                                                                                .groupId() + ", which does not consume "
                                                                        + record.parsedHeaders()
                                                                                .source()
                                                                        + " or has been deleted. Discard it, or choose a topic as the destination."));
                            }
                            return outcome;
                        }));
    }

    /** Validates each copy by itself, so that one which its topic rejects does not fail the others in its batch. */
    private Future<?> failInvalidCopies(Routes routes, RedriveDestination to) {
        List<DeadLetterRecord> copies = List.copyOf(routes.copies());
        routes.copies().clear();
        return AsyncLoop.forEach(
                copies,
                record -> validate(record, to)
                        .map(valid -> routes.copies().add(record))
                        .otherwise(invalid -> {
                            routes.failures()
                                    .add(
                                            nameOf(record) + " cannot be copied to " + targetOf(record, to) + ". ",
                                            invalid);
                            return false;
                        }));
    }

    private Future<Void> validate(DeadLetterRecord record, RedriveDestination to) {
        Optional<TopicRegistration> topic = cluster.image().topic(targetOf(record, to));
        if (topic.isEmpty()) {
            return Future.failedFuture("The topic has been deleted.");
        }
        Optional<String> readOnly = RecordProducer.readOnlyError(cluster.image(), topic.get());
        if (readOnly.isPresent()) {
            return Future.failedFuture(readOnly.get());
        }
        ProduceBatch batch = producer.batchOf(topic.get(), copyOf(record, Optional.empty()));
        return validation.validate(
                topic.get(), List.of(batch), (index, problem) -> new RequestRejectedException(problem));
    }

    /** Names a job as the commands list it. */
    private static String nameOf(DeadLetterRecord record) {
        var headers = record.parsedHeaders();
        String position = record.partition() + ":" + record.offset();
        long jobs = RemovalSummary.jobsOf(headers);
        String job = headers.source() + "-" + headers.offset();
        return jobs > 1
                ? "The entry for " + Amounts.count(jobs, "job") + " from " + job + " on (DLQ record " + position + ")"
                : "Job " + job + " (DLQ record " + position + ")";
    }

    static String targetOf(DeadLetterRecord record, RedriveDestination to) {
        return to.kind() == RedriveDestination.Kind.TOPIC
                ? to.topic()
                : record.parsedHeaders().source().topic();
    }

    private void routeCopy(DeadLetterRecord record, RedriveDestination to, Routes routes) {
        String target = targetOf(record, to);
        if (record.isPointer()) {
            routes.failures()
                    .add(
                            nameOf(record)
                                    + " is listed without its content, so it can only be redriven to its group, while its topic has the original. Otherwise discard it.");
        } else if (!to.mayCopy()) {
            routes.failures()
                    .add(nameOf(record) + " can only be redriven as a copy, which requires WRITE on topic " + target
                            + ", and a request or a plan that includes copies.");
        } else if (cluster.image().topic(target).isEmpty()) {
            routes.failures().add("Topic '" + target + "' does not exist.");
        } else {
            routes.copies().add(record);
        }
    }

    /** Carries out the routes, and adds to them what has changed since they were decided. */
    Future<Result> redrive(Routes routes, RedriveDestination to) {
        Result result = new Result(new ArrayList<>(), new ArrayList<>(), routes.failures());
        Map<Batch, List<DeadLetterRecord>> batches = new LinkedHashMap<>();
        for (DeadLetterRecord record : routes.inPlace()) {
            var headers = record.parsedHeaders();
            batches.computeIfAbsent(
                            new Batch(headers.groupId(), headers.source(), headers.redrives()),
                            absent -> new ArrayList<>())
                    .add(record);
        }
        return AsyncLoop.forEach(
                        batches.entrySet(), each -> redeliver(each.getKey(), each.getValue(), to, routes, result))
                .compose(done -> copy(routes.copies(), to, result.copied(), result.failures()))
                .map(result);
    }

    /** A later topic of the same name has other records, and may have other readers. */
    private static boolean isSourceRecreated(DeadLetterRecord deadLetterRecord, ClusterImage image) {
        var headers = deadLetterRecord.parsedHeaders();
        return image.topic(headers.source().topic())
                .filter(topic -> !deadLetterRecord.isFrom(topic))
                .isPresent();
    }

    /**
     * A record that retention has deleted is restored from its DLQ copy. One that compaction has removed or a view no longer returns
     * would never be delivered, and a copy is no substitute, because it would replace the newer value of its key.
     */
    private Future<Void> routeInPlace(
            TopicPartition source, List<DeadLetterRecord> letters, RedriveDestination to, Routes routes) {
        Optional<TopicRegistration> topic = cluster.image().topic(source.topic());
        if (topic.isEmpty()) {
            routes.failures().add("Topic " + source.topic() + " no longer exists.");
            return Future.succeededFuture();
        }
        return reads.missing(topic.get(), source.partition(), offsetsOf(letters))
                .compose(missing -> reads.span(topic.get(), source.partition()).<Void>map(span -> {
                    for (DeadLetterRecord record : letters) {
                        long offset = record.parsedHeaders().offset();
                        if (offset < span.first()) {
                            routeCopy(record, to, routes);
                        } else if (missing.contains(offset)) {
                            routes.failures().add(missingMessage(topic.get(), record));
                        } else {
                            routes.inPlace().add(record);
                        }
                    }
                    return null;
                }))
                .otherwise(failure -> {
                    routes.failures().add("Failed to read " + source + ": ", failure);
                    return null;
                });
    }

    private static String missingMessage(TopicRegistration topic, DeadLetterRecord record) {
        TopicPartition source = record.parsedHeaders().source();
        long offset = record.parsedHeaders().offset();
        return topic.isView()
                ? "View " + topic.name() + " no longer returns offset " + offset + " of partition " + source.partition()
                        + ". Change its filter, or discard the DLQ record."
                : "The original record at offset " + offset + " of " + source
                        + " was removed by compaction or truncation."
                        + (record.isPointer()
                                ? " The DLQ record does not contain it, so discard that record."
                                : " Discard the DLQ record, or redrive a copy by choosing the source topic or another topic as the destination."
                                        + " A copy in a compacted topic replaces the newer value of its key.");
    }

    private static List<Long> offsetsOf(List<DeadLetterRecord> letters) {
        return letters.stream().map(letter -> letter.parsedHeaders().offset()).toList();
    }

    private Future<?> redeliver(
            Batch batch, List<DeadLetterRecord> letters, RedriveDestination to, Routes routes, Result result) {
        Optional<TopicRegistration> topic =
                cluster.image().topic(batch.source().topic()).filter(letters.get(0)::isFrom);
        if (topic.isEmpty()) {
            result.failures().add("Topic " + batch.source().topic() + " no longer exists.");
            return Future.succeededFuture();
        }
        PartitionId place = new PartitionId(topic.get().id(), batch.source().partition());
        return shares.redeliver(batch.groupId(), place, offsetsOf(letters), batch.redrives() + 1)
                .map(outcome -> {
                    if (!(outcome instanceof Outcome.Done<Long> logStart)) {
                        result.failures().add(outcome.error());
                        return false;
                    }
                    for (DeadLetterRecord record : letters) {
                        if (record.parsedHeaders().offset() >= logStart.value()) {
                            result.inPlace().add(record);
                        } else {
                            routeCopy(record, to, routes);
                        }
                    }
                    return true;
                });
    }

    private Future<Void> copy(
            List<DeadLetterRecord> letters,
            RedriveDestination to,
            List<DeadLetterRecord> redriven,
            RedriveFailures failures) {
        Map<String, List<DeadLetterRecord>> byTopic = new LinkedHashMap<>();
        letters.forEach(record -> byTopic.computeIfAbsent(targetOf(record, to), name -> new ArrayList<>())
                .add(record));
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
            RedriveFailures failures) {
        boolean home = to.kind() != RedriveDestination.Kind.TOPIC;
        List<IncomingRecord> records = letters.stream()
                .map(record -> copyOf(
                        record,
                        Optional.of(record.parsedHeaders().source().partition())
                                .filter(number ->
                                        home && topic.partition(number).isPresent())))
                .toList();
        return producer.produce(topic, records).map(outcomes -> {
            for (int index = 0; index < letters.size(); index++) {
                if (outcomes.get(index) instanceof Outcome.Refused<RecordLocation> refused) {
                    failures.add(refused.error());
                } else {
                    redriven.add(letters.get(index));
                }
            }
            return null;
        });
    }

    private static IncomingRecord copyOf(DeadLetterRecord record, Optional<Integer> partition) {
        return new IncomingRecord(
                partition,
                IncomingRecord.NOW, // With its original timestamp, retention might delete it immediately.
                record.key(),
                record.value(),
                headersOfCopy(record));
    }

    /** The job has had its delay. The copy has a new timestamp, from which that would count again. */
    private static List<RecordHeader> headersOfCopy(DeadLetterRecord record) {
        return record.parsedHeaders().originalHeaders().stream()
                .filter(header -> !DelayHeaders.appliesToJobs(header.key()))
                .toList();
    }
}
