package io.millrace.metadata.balance;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
import java.util.Comparator;
import java.util.Optional;

/** Moves replicas off brokers that have more than {@link Fleet#maxTopicReplicas} of a topic. Confined to one plan. */
final class TopicSpread {
    private final Fleet fleet;
    private final Levels levels;
    private final Draft draft;
    private final SearchBackoff backoff;

    TopicSpread(Fleet fleet, Levels levels, Draft draft, SearchBackoff backoff) {
        this.backoff = backoff;
        this.fleet = fleet;
        this.levels = levels;
        this.draft = draft;
    }

    /** Returns the number of replicas above their topic's limit, on all eligible brokers. */
    static long excess(Fleet fleet) {
        return fleet.eligible.stream()
                .mapToLong(broker -> excess(fleet, broker))
                .sum();
    }

    private static long excess(Fleet fleet, Broker broker) {
        long excess = 0;
        int at = 0;
        while (at < broker.hostedCount()) {
            int partition = broker.hosted(at);
            int first = at;
            int end = fleet.partitions.topic(partition).end();
            while (at < broker.hostedCount() && broker.hosted(at) < end) {
                at++;
            }
            excess += at - first > 1 ? Math.max(0, at - first - fleet.maxTopicReplicas(partition)) : 0;
        }
        return excess;
    }

    void plan() {
        for (Broker from : fleet.eligible) {
            if (!backoff.skips(Reason.TOPIC_SPREAD, from) && excess(fleet, from) > 0 && !thinOut(from)) {
                backoff.foundNothing(Reason.TOPIC_SPREAD, from);
            }
        }
    }

    /** Returns whether a replica has moved, or can move once a transfer has ended. */
    private boolean thinOut(Broker from) {
        boolean found = draft.isFull(Kind.REPLICA);
        Candidates candidates = new Candidates(
                from,
                partition -> isSurplus(partition, from)
                        ? 1 / (1 + fleet.partitions.weight(Measure.DISK, partition))
                        : Candidates.UNFIT);
        while (candidates.hasNext() && !draft.isFull(Kind.REPLICA)) {
            int partition = candidates.next();
            if (isSurplus(partition, from)) {
                Optional<Broker> target = target(partition, from);
                target.ifPresent(to -> move(partition, from, to));
                found |= target.isPresent();
            }
        }
        return found;
    }

    private boolean isSurplus(int partition, Broker broker) {
        return fleet.isSettled(partition, Kind.REPLICA)
                && fleet.topicReplicas(partition, broker) > fleet.maxTopicReplicas(partition);
    }

    private Optional<Broker> target(int partition, Broker from) {
        int atSource = fleet.topicReplicas(partition, from);
        int[] closedRacks = fleet.closedRacks(partition, from);
        return fleet.eligible.stream()
                .filter(to -> !to.isInOneOf(closedRacks)
                        && !levels.unbalancesHigher(Measure.REPLICAS, partition, from, to)
                        && fleet.topicReplicas(partition, to) + 1 < atSource
                        && !fleet.hasReplica(partition, to)
                        && to.disks.freeBytesBelow(fleet.settings.diskLowPercent())
                                >= fleet.partitions.sizeBytes(partition))
                .min(Comparator.<Broker>comparingInt(to -> fleet.topicReplicas(partition, to))
                        .thenComparingDouble(to -> to.amount(Measure.REPLICAS)));
    }

    private void move(int partition, Broker from, Broker to) {
        long bytes = fleet.partitions.sizeBytes(partition);
        Broker leader = fleet.leaderOf(partition);
        if (leader == null || !leader.sending.admits(bytes) || !to.receiving.admits(bytes)) {
            draft.waitForMovesInFlight();
            return;
        }
        String why = "Broker %d has %s of this topic and broker %d has %d; no broker should have more than %d."
                .formatted(
                        from.id,
                        Amounts.count(fleet.topicReplicas(partition, from), "replica"),
                        to.id,
                        fleet.topicReplicas(partition, to),
                        fleet.maxTopicReplicas(partition));
        draft.move(Kind.REPLICA, partition, from, to, Reason.TOPIC_SPREAD, why);
    }
}
