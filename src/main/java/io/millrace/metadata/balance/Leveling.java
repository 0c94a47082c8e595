package io.millrace.metadata.balance;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evens out one measure: moves partitions from the highest brokers to the lowest, while one of the two is outside the
 * tolerance. Each move leaves its target below where its source was, so the moves come to an end. Confined to one
 * plan.
 */
final class Leveling {

    /** Keeps rounding from turning a move that only swaps two counts into a gain. */
    private static final double EPSILON = 1e-9;

    /** After this many rejected targets, the search for a partition's target skips one more broker at each step. */
    private static final int STRIDE_GROWTH = 3;

    private final Measure measure;
    private final Fleet fleet;
    private final Levels levels;
    private final FullDirs fullDirs;
    private final Draft draft;
    private final SearchBackoff backoff;
    private final Tolerance tolerance;
    private final double minGain;
    private final Comparator<Broker> byLevel;
    private final List<Broker> lowestFirst;
    private final Map<Integer, Candidates> candidates = new HashMap<>();

    /** The sources for which a move was found, even if it has to wait. The next plan searches them again. */
    private final Set<Integer> productive = new HashSet<>();

    private final List<Broker> sources = new ArrayList<>();

    Leveling(
            Measure measure,
            Tolerance tolerance,
            Fleet fleet,
            Levels levels,
            FullDirs fullDirs,
            Draft draft,
            SearchBackoff backoff) {
        this.backoff = backoff;
        this.measure = measure;
        this.fleet = fleet;
        this.levels = levels;
        this.fullDirs = fullDirs;
        this.draft = draft;
        this.tolerance = tolerance;
        this.minGain = EPSILON + (measure.isCount() ? 0 : fleet.settings.minGainPercent() / 100.0);
        this.byLevel = Comparator.comparingDouble(this::level);
        this.lowestFirst = new ArrayList<>(fleet.eligible);
    }

    void plan() {
        lowestFirst.sort(byLevel);
        sources.addAll(lowestFirst);
        sources.removeIf(broker -> backoff.skips(measure.reason(), broker));
        // Data that is arriving is counted twice, which must not make its broker look full.
        sources.removeIf(broker -> measure == Measure.DISK && broker.disks.expectsData());
        while (!sources.isEmpty() && !draft.isFull(measure.kind())) {
            Broker from = sources.get(sources.size() - 1);
            if (lowestFirst.stream().noneMatch(to -> isUneven(from, to))) {
                return;
            }
            if (moveOne(from)) {
                lowestFirst.sort(byLevel);
                sources.sort(byLevel);
            } else {
                sources.remove(from);
                if (!productive.contains(from.id)) {
                    backoff.exhausted(measure.reason(), from);
                }
            }
        }
    }

    private double level(Broker broker) {
        return levels.level(measure, broker);
    }

    /** Two brokers that are close to each other are even, also if their rack keeps both far from the mean. */
    private boolean isUneven(Broker from, Broker to) {
        double gap = level(from) - level(to);
        return gap > tolerance.below(to) && (isHigh(from) || isLow(to));
    }

    private boolean isHigh(Broker broker) {
        return level(broker) > tolerance.level();
    }

    private boolean isLow(Broker broker) {
        return level(broker) < -tolerance.below(broker);
    }

    private boolean moveOne(Broker from) {
        Candidates partitions = candidates.computeIfAbsent(from.id, first -> rank(from));
        while (partitions.hasNext()) {
            int partition = partitions.next();
            Broker to = fleet.isMoving(partition)
                    ? null
                    : measure.kind() == Kind.LEADER ? nextLeader(partition, from) : nextHost(partition, from);
            if (to != null) {
                boolean hot = isHot(partition, from);
                Reason reason = hot && measure == Measure.TRAFFIC ? Reason.HOT_LEADER : measure.reason();
                productive.add(from.id);
                if (hot) {
                    sources.remove(to);
                }
                draft.move(measure.kind(), partition, from, to, reason, explain(partition, from, to));
                return true;
            }
        }
        return false;
    }

    private String explain(int partition, Broker from, Broker to) {
        String comparison = levels.compare(measure, from, to);
        if (measure.isCount()) {
            return comparison;
        }
        return comparison + " This partition accounts for "
                + (measure == Measure.DISK
                        ? Amounts.bytes(fleet.partitions.sizeBytes(partition))
                        : measure.format(fleet.partitions.weight(measure, partition)))
                + ".";
    }

    /** Returns whether the partition alone is a broker's share, so that its broker is above the mean wherever it is. */
    private boolean isHot(int partition, Broker broker) {
        return measure.isLoad() && levels.step(measure, partition, broker) >= 1;
    }

    private boolean contributes(int partition, Broker broker) {
        return measure.kind() == Kind.REPLICA
                || fleet.partitions.registration(partition).leader() == broker.id;
    }

    private Candidates rank(Broker from) {
        // No number of small moves evens out a hot partition, so beside one only a move that counts by itself is made.
        double minStep = hasHotPartition(from) ? minGain : 0;
        double gap = level(from) - level(lowestFirst.get(0));
        double maxStep = gap - minGain;
        double wanted = Math.min(Math.max(level(from), tolerance.level() / 2), gap / 2);
        return Candidates.sample(from, partition -> {
            if (!contributes(partition, from)
                    || !fleet.isSettled(partition, measure.kind())
                    || !levels.isWorthMoving(measure, partition)) {
                return Candidates.UNFIT;
            }
            double step = levels.step(measure, partition, from);
            return step < minStep || step > maxStep
                    ? Candidates.UNFIT
                    : score(partition, from, Candidates.fit(step, wanted));
        });
    }

    private boolean hasHotPartition(Broker broker) {
        for (int at = 0; measure.isLoad() && at < broker.hostedCount(); at++) {
            if (isHot(broker.hosted(at), broker) && contributes(broker.hosted(at), broker)) {
                return true;
            }
        }
        return false;
    }

    private double score(int partition, Broker from, double gain) {
        return switch (measure) {
            case DISK -> gain;
            // The largest gain for the fewest bytes; a replica below the transfer limit costs little more than an empty
            // one.
            case WRITES -> gain / (1.0 + fleet.partitions.sizeBytes(partition) + fleet.settings.maxBytesPerBroker());
            case REPLICAS -> {
                // The fewer of its topic's replicas the broker would have left, the later a replica is taken.
                int end = fleet.partitions.topic(partition).end();
                yield (from.hostedBefore(end) - from.hostedBefore(partition))
                        / (fleet.meanTopicReplicas(partition) + 1);
            }
            // Leaders that a failover has displaced go first, which keeps the preferred order as it is.
            case TRAFFIC, LEADERS ->
                fleet.partitions.registration(partition).replicas().get(0) == from.id ? gain : gain * 2;
        };
    }

    /** Returns whether the move reduces the imbalance by enough, without causing another. */
    private boolean improves(int partition, Broker from, Broker to) {
        double source = level(from) - levels.step(measure, partition, from);
        double target = level(to) + levels.step(measure, partition, to);
        boolean drainsSource = !measure.isCount() && !isHigh(from) && source < Math.min(-tolerance.level(), target);
        return target <= level(from) - minGain
                && source >= level(to) + minGain
                && !drainsSource
                && !levels.unbalancesHigher(measure, partition, from, to);
    }

    private @Nullable Broker nextLeader(int partition, Broker from) {
        PartitionRegistration now = fleet.partitions.registration(partition);
        Broker best = null;
        for (int node : now.isr()) {
            Broker to = fleet.broker(node);
            if (to != null
                    && to.eligible()
                    && !fullDirs.blocks(to)
                    && !(measure == Measure.LEADERS && hasTooMuchTraffic(to))
                    && isUneven(from, to)
                    && improves(partition, from, to)
                    && (best == null || level(to) < level(best))) {
                best = to;
            }
        }
        return best;
    }

    /** Such a broker leads few partitions for a reason. */
    private boolean hasTooMuchTraffic(Broker broker) {
        return levels.matters(Measure.TRAFFIC)
                && levels.level(Measure.TRAFFIC, broker) > fleet.settings.stopPercent() / 100.0;
    }

    private @Nullable Broker nextHost(int partition, Broker from) {
        long bytes = fleet.partitions.sizeBytes(partition);
        Broker leader = fleet.leaderOf(partition);
        if (leader == null || !leader.sending.admits(bytes)) {
            waitForTransfers(from);
            return null;
        }
        int[] closedRacks = fleet.closedRacks(partition, from);
        int tried = 0;
        int skip = 0;
        boolean lowerIsBusy = false;
        for (Broker to : lowestFirst) {
            if (to.isInOneOf(closedRacks) || skip-- > 0) {
                continue;
            }
            skip = tried++ / STRIDE_GROWTH;

            if (level(from) - level(to) <= tolerance.narrowest()
                    || (level(to) >= -tolerance.narrowest() && (lowerIsBusy || !isHigh(from)))) {
                return null;
            }
            // Waiting for a low broker is cheaper than moving the replica twice.
            if ((!lowerIsBusy || isLow(to))
                    && isUneven(from, to)
                    && !(measure == Measure.DISK && to.deleting)
                    && improves(partition, from, to)
                    && !fleet.hasReplica(partition, to)
                    && to.disks.freeBytesBelow(fleet.settings.diskLowPercent()) >= bytes
                    && keepsTopicSpread(partition, from, to)) {
                if (to.receiving.admits(bytes)) {
                    return to;
                }
                lowerIsBusy = true;
                waitForTransfers(from);
            }
        }
        return null;
    }

    private void waitForTransfers(Broker from) {
        productive.add(from.id);
        draft.waitForMovesInFlight();
    }

    private boolean keepsTopicSpread(int partition, Broker from, Broker to) {
        int atTarget = fleet.topicReplicas(partition, to);
        return atTarget < fleet.topicReplicas(partition, from)
                || (measure != Measure.REPLICAS && atTarget < fleet.maxTopicReplicas(partition));
    }
}
