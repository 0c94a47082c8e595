package io.millrace.metadata.balance;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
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
                backoff.exhausted(Reason.TOPIC_SPREAD, from);
            }
        }
    }

    /** Returns whether a replica has moved, or can move once a transfer has ended. */
    private boolean thinOut(Broker from) {
        boolean found = draft.isFull(Kind.REPLICA);
        Candidates candidates = Candidates.sample(
                from,
                partition -> isSurplus(partition, from)
                        ? 1 / (1 + fleet.partitions.weight(Measure.DISK, partition))
                        : Candidates.UNFIT);
        while (candidates.hasNext() && !draft.isFull(Kind.REPLICA)) {
            int partition = candidates.next();
            Broker leader = fleet.leaderOf(partition);
            if (leader == null || !leader.sending.admits(fleet.partitions.sizeBytes(partition))) {
                draft.waitForMovesInFlight();
                found = true;
            } else if (isSurplus(partition, from)) {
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

    /** Prefers a broker that stays within the limit, and among those the least loaded one. */
    private Optional<Broker> target(int partition, Broker from) {
        int atSource = fleet.topicReplicas(partition, from);
        int limit = fleet.maxTopicReplicas(partition);
        long bytes = fleet.partitions.sizeBytes(partition);
        int[] closedRacks = fleet.closedRacks(partition, from);
        Broker best = null;
        double lowestCost = Double.POSITIVE_INFINITY;
        for (Broker to : fleet.eligible) {
            int after = to.isInOneOf(closedRacks) ? atSource : fleet.topicReplicas(partition, to) + 1;
            if (after < atSource
                    && !fleet.hasReplica(partition, to)
                    && to.disks.freeBytesBelow(fleet.settings.diskLowPercent()) >= bytes) {
                double cost = Math.max(0, after - limit) * 1e3 + levels.cost(partition, to);
                best = cost < lowestCost ? to : best;
                lowestCost = Math.min(cost, lowestCost);
            }
        }
        return Optional.ofNullable(best);
    }

    private void move(int partition, Broker from, Broker to) {
        if (!to.receiving.admits(fleet.partitions.sizeBytes(partition))) {
            draft.waitForMovesInFlight();
            return;
        }
        String why = "Broker %s has %s of this topic and broker %s has %s; no broker should have more than %s."
                .formatted(
                        from.id,
                        Amounts.count(fleet.topicReplicas(partition, from), "replica"),
                        to.id,
                        fleet.topicReplicas(partition, to),
                        fleet.maxTopicReplicas(partition));
        draft.move(Kind.REPLICA, partition, from, to, Reason.TOPIC_SPREAD, why);
    }
}
