package io.millrace.differential;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What an idempotent or transactional producer remembers. */
final class Producer {
    /** The first sequence number and the size of a batch that the broker accepted. */
    record Sent(int sequence, int count) {}

    /** A batch as the broker sees it, also if its epoch is wrong. */
    record Attempt(String partition, long producerId, short epoch, int sequence) {
        boolean hasSameWriter(Attempt other) {
            return partition.equals(other.partition) && producerId == other.producerId;
        }

        /** The first batch of a new epoch follows no other. */
        boolean follows(Attempt other) {
            return epoch == other.epoch ? sequence > other.sequence : epoch > other.epoch && sequence > 0;
        }
    }

    private final Map<String, List<Sent>> sentByPartition = new HashMap<>();
    private final Set<Attempt> accepted = new HashSet<>();
    private final Set<Attempt> acceptedBeforeRestart = new HashSet<>();
    private final Set<Attempt> rejected = new HashSet<>();
    long id = -1;
    short epoch = -1;

    static Producer of(Session session, String name) {
        return session.producers.computeIfAbsent(name, _ -> new Producer());
    }

    /** Continues with this ID and epoch. Sequence numbers restart if either has changed. */
    void become(Session session, long newId, short newEpoch) {
        if (newId != id) {
            session.alias("producer " + newId, "producer" + session.next());
        }
        if (newId != id || newEpoch != epoch) {
            sentByPartition.clear();
        }
        id = newId;
        epoch = newEpoch;
    }

    /** The epoch to send, which is rarely a wrong one. */
    short epoch(Step step) {
        return (short) Math.max(0, epoch + step.rareInt("epoch", 0, 0, -1, 1));
    }

    void onResponse(Attempt attempt, boolean success) {
        (success ? accepted : rejected).add(attempt);
    }

    /** A broker forgets rejected batches. It can also forget the producer, whose next batch is then its first. */
    void onRestart() {
        acceptedBeforeRestart.addAll(accepted);
        accepted.clear();
        rejected.clear();
    }

    /** Describes a batch by its place among the earlier ones. Empty for the batch that is due. */
    String classify(Attempt attempt, int nextSequence) {
        if (accepted.contains(attempt) || acceptedBeforeRestart.contains(attempt)) {
            return "retry";
        }
        if (accepted.stream().noneMatch(attempt::hasSameWriter)
                && rejected.stream()
                        .anyMatch(first -> first.hasSameWriter(attempt)
                                && !acceptedBeforeRestart.contains(first)
                                && attempt.follows(first))) {
            return "overtaking";
        }
        return attempt.sequence == nextSequence ? "" : "out-of-order";
    }

    List<Sent> sent(String topic, int partition) {
        return sentByPartition.computeIfAbsent(topic + partition, _ -> new ArrayList<>());
    }
}
