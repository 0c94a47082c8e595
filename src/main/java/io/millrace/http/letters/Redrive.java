package io.millrace.http.letters;

import io.millrace.cluster.ClusterView;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.deadletter.DeadLetterReason;
import io.millrace.http.cluster.RoutedShares;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.Placed;
import io.millrace.share.SharePlace;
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

    Redrive(ClusterView cluster, RoutedShares shares, RecordProducer producer) {
        this.cluster = cluster;
        this.shares = shares;
        this.producer = producer;
    }

    /** The result of redriving some records. Immutable. */
    record Tally(List<Letter> redriven, List<String> failures) {}

    /** Returns whether a record is redelivered in place to a share group. */
    static boolean isInPlace(Letter letter, Destination to) {
        boolean shared = !letter.says().reason().equals(DeadLetterReason.NACK.label());
        return to.kind() == Destination.Kind.GROUP || (to.kind() == Destination.Kind.AUTO && shared);
    }

    /** Groups records by share group, source partition and redrive count. */
    private record Batch(String groupId, TopicPartition source, int redrives) {}

    Future<Tally> redrive(List<Letter> letters, Destination to) {
        List<Letter> redriven = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        List<Letter> copied = new ArrayList<>();
        Map<Batch, List<Letter>> inPlace = new LinkedHashMap<>();
        for (Letter letter : letters) {
            if (isInPlace(letter, to)) {
                var says = letter.says();
                inPlace.computeIfAbsent(
                                new Batch(says.groupId(), says.source(), says.redrives()), b -> new ArrayList<>())
                        .add(letter);
            } else {
                copied.add(letter);
            }
        }
        List<Future<?>> reopened = new ArrayList<>();
        inPlace.forEach((batch, some) -> reopened.add(reopen(batch, some, redriven, failures, copied)));
        return Future.join(reopened)
                .transform(done -> copy(copied, to, redriven, failures))
                .map(done -> new Tally(redriven, failures));
    }

    /** A record that retention has deleted is restored from its DLQ copy. */
    private Future<Void> reopen(
            Batch batch, List<Letter> letters, List<Letter> redriven, List<String> failures, List<Letter> copied) {
        Optional<TopicRegistration> topic = cluster.image().topic(batch.source().topic());
        if (topic.isEmpty()) {
            failures.add("Topic " + batch.source().topic() + " no longer exists.");
            return Future.succeededFuture();
        }
        SharePlace place = new SharePlace(topic.get().id(), batch.source().partition());
        List<Long> offsets =
                letters.stream().map(letter -> letter.says().offset()).toList();
        return shares.reopen(batch.groupId(), place, offsets, batch.redrives() + 1)
                .map(outcome -> {
                    if (outcome instanceof Outcome.Done<Long> start) {
                        letters.forEach(
                                letter -> (letter.says().offset() >= start.value() ? redriven : copied).add(letter));
                    } else {
                        failures.add(((Outcome.Refused<Long>) outcome).refusal().message());
                    }
                    return null;
                });
    }

    private Future<Void> copy(List<Letter> letters, Destination to, List<Letter> redriven, List<String> failures) {
        Map<String, List<Letter>> byTopic = new LinkedHashMap<>();
        for (Letter letter : letters) {
            String target = to.kind() == Destination.Kind.TOPIC
                    ? to.topic()
                    : letter.says().source().topic();
            if (letter.isPointer()) {
                failures.add("The DLQ record at " + letter.partition() + ":" + letter.offset()
                        + " does not contain the original record, so it can only be redriven to its group.");
            } else {
                byTopic.computeIfAbsent(target, name -> new ArrayList<>()).add(letter);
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
            List<Letter> letters,
            Destination to,
            List<Letter> redriven,
            List<String> failures) {
        boolean home = to.kind() != Destination.Kind.TOPIC;
        List<IncomingRecord> records = letters.stream()
                .map(letter -> new IncomingRecord(
                        home ? Optional.of(letter.says().source().partition()) : Optional.empty(),
                        IncomingRecord.NOW, // With its original timestamp, retention might delete it immediately.
                        letter.key(),
                        letter.value(),
                        letter.says().own()))
                .toList();
        return producer.produce(topic, records).map(outcomes -> {
            for (int index = 0; index < letters.size(); index++) {
                if (outcomes.get(index) instanceof Outcome.Refused<Placed> refused) {
                    failures.add(refused.refusal().message());
                } else {
                    redriven.add(letters.get(index));
                }
            }
            return null;
        });
    }
}
