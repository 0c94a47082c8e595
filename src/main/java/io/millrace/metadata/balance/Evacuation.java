package io.millrace.metadata.balance;

import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Chooses targets for replicas that must leave a broker, and reports those that cannot. Confined to one plan. */
final class Evacuation {
    private final Fleet fleet;
    private final Levels levels;
    private final FullDirs fullDirs;
    private final Draft draft;

    /** What has become of a replica. */
    private enum Result {
        MOVED,
        BUSY,
        /** A report that is needed is missing. The plan names its broker. */
        UNREPORTED,
        NO_LEADER,
        NO_TARGET
    }

    Evacuation(Fleet fleet, Levels levels, FullDirs fullDirs, Draft draft) {
        this.fleet = fleet;
        this.levels = levels;
        this.fullDirs = fullDirs;
        this.draft = draft;
    }

    void run(Broker from, Reason reason, String why, Candidates candidates, BooleanSupplier needed) {
        int stuck = Partitions.UNKNOWN;
        int offline = Partitions.UNKNOWN;
        boolean progress = false;
        while (candidates.hasNext() && needed.getAsBoolean()) {
            int partition = candidates.next();
            Result result = draft.isFull(Kind.REPLICA) ? Result.BUSY : move(partition, from, reason, why);
            progress |= result == Result.MOVED || result == Result.BUSY;
            stuck = result == Result.NO_TARGET ? partition : stuck;
            offline = result == Result.NO_LEADER ? partition : offline;
            if (result == Result.BUSY) {
                draft.waitForMovesInFlight();
            }
        }
        if (offline != Partitions.UNKNOWN) {
            block(
                    Cause.NO_LEADER,
                    from,
                    offline,
                    why
                            + " Some of its partitions have no leader to replicate from. Start one of their in-sync replicas.");
        }
        if (stuck != Partitions.UNKNOWN && !progress) {
            block(
                    Cause.NO_TARGET,
                    from,
                    stuck,
                    String.format(
                            Locale.ROOT,
                            "%s No broker can take its replicas. A target must be running, neither cordoned nor draining, lack"
                                    + " a replica of the partition, be in a suitable rack, and stay below %.0f%% disk usage."
                                    + " Add such a broker or free disk space.%s",
                            why,
                            maxDiskPercent(reason),
                            otherDirectoryHint(from, reason)));
        }
    }

    private static String otherDirectoryHint(Broker from, Reason reason) {
        boolean ofOneDirectory = reason == Reason.DISK_FULL || (reason == Reason.CORDONED && !from.cordoned);
        return ofOneDirectory && from.disks.logDirs().size() > 1
                ? " Or move the replicas to another log directory of the broker with kafka-reassign-partitions.sh."
                : "";
    }

    private void block(Cause cause, Broker broker, int example, String explanation) {
        draft.waitFor(cause, Optional.of(broker.id), Optional.of(fleet.partitions.name(example)), explanation);
    }

    /** Restoring a lost replica is worth half the margin between the bounds. */
    private double maxDiskPercent(Reason reason) {
        int low = fleet.settings.diskLowPercent();
        return reason == Reason.BROKER_DOWN ? (low + fleet.settings.diskHighPercent()) / 2.0 : low;
    }

    private Result move(int partition, Broker from, Reason reason, String why) {
        Broker leader = fleet.leaderOf(partition);
        if (leader == null) {
            return Result.NO_LEADER;
        }
        if (!leader.fresh || !fleet.partitions.hasKnownSize(partition)) {
            return Result.UNREPORTED;
        }
        long bytes = fleet.partitions.sizeBytes(partition);
        if (!leader.sending.admits(bytes)) {
            return Result.BUSY;
        }
        Broker best = null;
        double lowestCost = Double.POSITIVE_INFINITY;
        boolean busy = false;
        int[] closedRacks = fleet.closedRacks(partition, from);
        for (Broker to : fleet.eligible) {
            if (to.isInOneOf(closedRacks) || !suits(partition, from, to, reason)) {
                continue;
            }
            if (to.disks.freeBytesBelow(maxDiskPercent(reason)) < bytes) {
                // Data in flight is counted twice as it arrives.
                busy |= to.disks.expectsData();
            } else if (!to.receiving.admits(bytes)) {
                busy = true;
            } else {
                double cost = cost(partition, from, to);
                best = cost < lowestCost ? to : best;
                lowestCost = Math.min(cost, lowestCost);
            }
        }
        if (best == null) {
            return busy ? Result.BUSY : awaitsReport() ? Result.UNREPORTED : Result.NO_TARGET;
        }
        draft.move(Kind.REPLICA, partition, from, best, reason, why);
        return Result.MOVED;
    }

    private boolean awaitsReport() {
        return fleet.brokers().stream().anyMatch(broker -> broker.registration.active() && !broker.fresh);
    }

    private boolean suits(int partition, Broker from, Broker to, Reason reason) {
        return !fleet.hasReplica(partition, to)
                && !(reason == Reason.SAME_RACK && fleet.usesRack(partition, to.rack, from))
                && !fullDirs.blocks(to);
    }

    /** Prefers an unused rack, then a broker that does not have too much of the topic, then the least loaded one. */
    private double cost(int partition, Broker from, Broker to) {
        double cost = fleet.usesRack(partition, to.rack, from) ? 1e6 : 0;
        cost += fleet.topicReplicas(partition, to) >= fleet.maxTopicReplicas(partition) ? 1e3 : 0;
        return cost + levels.cost(partition, to);
    }
}
