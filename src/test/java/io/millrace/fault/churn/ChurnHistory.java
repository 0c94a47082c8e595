package io.millrace.fault.churn;

import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Everything that the {@link ChurnLoad}s on one cluster requested and were told, with times from any clock that does not go back.
 * Thread-safe for a load; the other methods must be called while no load runs.
 */
public final class ChurnHistory {
    private static final int EXAMPLES_PER_PARTITION = 3;

    private final List<Incarnation> incarnations = new CopyOnWriteArrayList<>();
    private final AtomicLong recordIds = new AtomicLong();

    long nextRecordId() {
        return recordIds.incrementAndGet();
    }

    void add(Incarnation incarnation) {
        incarnations.add(incarnation);
    }

    Optional<Incarnation> find(Uuid id) {
        return incarnations.stream().filter(known -> known.id().equals(id)).findFirst();
    }

    /** Returns the newest incarnation that has not been deleted. */
    Optional<Incarnation> current(ChurnTopic topic) {
        return incarnations.stream()
                .filter(known -> known.topic() == topic && !known.deletion().isCertainAt(Long.MAX_VALUE - 1))
                .reduce((older, newer) -> newer);
    }

    /** Returns {@link PartitionLedger#possibleLogStart} for each partition of a cluster. */
    Map<TopicPartition, Long> possibleLogStarts(ChurnContents contents, long time) {
        return incarnations.stream()
                .filter(known -> contents.topicIds().containsValue(known.id()))
                .flatMap(known -> known.partitions().stream())
                .collect(Collectors.toMap(PartitionLedger::partition, ledger -> ledger.possibleLogStart(time)));
    }

    /** Compares the contents of a cluster with what had been requested and acknowledged at a time. */
    public List<Violation> check(ChurnContents contents, long time) {
        List<Violation> found = new ArrayList<>();
        List<PartitionLedger> ledgers = new ArrayList<>();
        for (Incarnation known : incarnations) {
            String topic = known.topic().topic();
            if (!contents.topicIds().containsValue(known.id())) {
                if (known.creation().isCertainAt(time) && !known.deletion().isPossibleAt(time)) {
                    found.add(new Violation(Kind.FORGOTTEN, topic, "the topic with ID " + known.id() + " is gone"));
                }
            } else if (known.deletion().isCertainAt(time)) {
                found.add(new Violation(Kind.RESURRECTED, topic, "the topic with ID " + known.id() + " was deleted"));
            } else {
                ledgers.addAll(known.partitions());
            }
        }
        contents.topicIds().forEach((topic, id) -> {
            if (find(id).isEmpty()) {
                found.add(new Violation(Kind.INVENTED, topic.topic(), "no topic was created with ID " + id));
            }
        });
        Set<Attempt> visibleCommits = new HashSet<>();
        ledgers.forEach(ledger -> visibleCommits.addAll(ledger.commitsIn(contents.of(ledger.partition()))));
        for (PartitionLedger ledger : ledgers) {
            ledger.check(contents.of(ledger.partition()), visibleCommits, time).stream()
                    .limit(EXAMPLES_PER_PARTITION)
                    .forEach(found::add);
        }
        return found;
    }

    /** Forgets what happened after a time, so that the history can continue on a broker that recovered from a crash at that time. */
    public void rewindTo(long time, ChurnContents recovered) {
        incarnations.removeIf(known -> !known.creation().isPossibleAt(time));
        for (Incarnation known : incarnations) {
            if (recovered.topicIds().containsValue(known.id())) {
                known.creation().acknowledge(time);
                known.deletion().rewindTo(time);
                known.partitions().forEach(ledger -> ledger.rewindTo(time, recovered.of(ledger.partition())));
            } else {
                known.deletion().begin(time);
                known.deletion().acknowledge(time);
            }
        }
        forgetDeleted(time);
    }

    /** Drops the topics and records whose deletion was acknowledged by a time. They are reported as unknown if they come back. */
    public void forgetDeleted(long time) {
        incarnations.removeIf(known -> known.deletion().isCertainAt(time));
        incarnations.forEach(known -> known.partitions().forEach(ledger -> ledger.forgetDeleted(time)));
    }
}
