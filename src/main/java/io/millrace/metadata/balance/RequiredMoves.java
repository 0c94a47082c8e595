package io.millrace.metadata.balance;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BrokerReport.LogDir;
import io.millrace.metadata.balance.Move.Reason;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** Finds the replicas that must leave their broker. They ignore the cooldown. Confined to one plan. */
final class RequiredMoves {
    /** A full disk is relieved by this much more than needed, because it grows while the moves run. */
    private static final double EXTRA_PERCENT = 1;

    /** A replica that frees less than this fraction of the excess does not relieve a full disk. */
    private static final double MIN_RELIEF = 1e-4;

    private final BalanceInput input;
    private final Fleet fleet;
    private final FullDirs fullDirs;
    private final Draft draft;
    private final Evacuation evacuation;

    RequiredMoves(BalanceInput input, Fleet fleet, Levels levels, FullDirs fullDirs, Draft draft) {
        this.input = input;
        this.fleet = fleet;
        this.fullDirs = fullDirs;
        this.draft = draft;
        this.evacuation = new Evacuation(fleet, levels, fullDirs, draft);
    }

    /** Plans the moves that cannot wait for under-replicated partitions. */
    void planUrgent() {
        input.inFlight().forEach(this::cancelIfFutile);
        for (Broker broker : fleet.brokers()) {
            // The controller moves the replicas of a draining broker.
            if (!broker.registration.active() && !broker.registration.draining() && broker.hostedCount() > 0) {
                replaceIfDead(broker);
            }
        }
        for (Broker broker : fleet.brokers()) {
            for (int dir = 0; dir < broker.disks.logDirs().size(); dir++) {
                if (serves(broker)
                        && fullDirs.contains(broker, broker.disks.logDirs().get(dir))) {
                    relieve(broker, dir);
                }
            }
        }
    }

    void planRacksAndCordons() {
        int[] racks = fleet.eligible.stream()
                .mapToInt(broker -> broker.rack)
                .distinct()
                .toArray();
        fleet.brokers().stream()
                .filter(broker -> serves(broker) && broker.sharesRack)
                .forEach(broker -> separateRacks(broker, racks));
        fleet.brokers().stream().filter(RequiredMoves::serves).forEach(this::emptyCordoned);
    }

    private static boolean serves(Broker broker) {
        return broker.registration.active() && !broker.registration.draining();
    }

    private long downMs(Broker broker) {
        return input.nowMs() - input.downSinceMs().getOrDefault(broker.id, input.nowMs());
    }

    private boolean isDead(Broker broker) {
        return !broker.registration.active()
                && input.downSinceMs().containsKey(broker.id)
                && downMs(broker) >= fleet.settings.deadBrokerDelayMs();
    }

    private void cancelIfFutile(Move move) {
        int partition = fleet.partitions.indexOf(move.id());
        Broker to = fleet.broker(move.to());
        if (partition == Partitions.UNKNOWN
                || to == null
                || !fleet.partitions.registration(partition).adding().contains(to.id)
                || !fleet.partitions.registration(partition).targetReplicas().equals(move.after())) {
            return;
        }
        if (isDead(to)) {
            draft.cancel(
                    move,
                    "Its target, broker %s, has been down for %s.".formatted(to.id, Amounts.duration(downMs(to))));
        } else if ((to.cordoned || to.registration.draining()) && move.reason() != Reason.BROKER_DOWN) {
            // A lost replica is restored first, and moves on afterward.
            draft.cancel(move, "Its target, broker %s, is now cordoned or draining.".formatted(to.id));
        } else if (!move.reason().required() && keepsDeadReplica(move)) {
            draft.cancel(move, "Another replica is on a dead broker, and is replaced first.");
        } else if (fullDirs.blocks(to)) {
            draft.cancel(
                    move,
                    "A disk of its target, broker %s, has become more than %s%% full."
                            .formatted(to.id, fleet.settings.diskHighPercent()));
        }
    }

    private boolean keepsDeadReplica(Move move) {
        return move.after().stream().map(fleet::broker).anyMatch(broker -> broker != null && isDead(broker));
    }

    private void replaceIfDead(Broker broker) {
        String down = "Broker %s has been down for %s.".formatted(broker.id, Amounts.duration(downMs(broker)));
        if (isDead(broker)) {
            evacuate(broker, Reason.BROKER_DOWN, down, partition -> true);
        } else if (fleet.settings.mode() == BalanceSettings.Mode.OFF) {
            draft.waitFor(Cause.BROKER_DOWN, broker, down + " Its replicas are not replaced while balance=off.");
        } else {
            draft.waitFor(
                    Cause.BROKER_DOWN,
                    broker,
                    "%s Its replicas are replaced once it has been down for %s."
                            .formatted(down, Amounts.duration(fleet.settings.deadBrokerDelayMs())));
        }
    }

    private void relieve(Broker broker, int dir) {
        LogDir logDir = broker.disks.logDirs().get(dir);
        double goalPercent = fleet.settings.diskLowPercent() - EXTRA_PERCENT;
        double excess = (double) broker.disks.bytesAbove(dir, goalPercent);
        if (excess <= 0) {
            return;
        }
        String why =
                "Log directory %s of broker %s is %s full. It exceeded %s%%, so replicas leave until it is below %s%%."
                        .formatted(
                                logDir.path(),
                                broker.id,
                                Measure.DISK.format((double) logDir.usedBytes() / logDir.capacityBytes()),
                                fleet.settings.diskHighPercent(),
                                fleet.settings.diskLowPercent());
        Candidates candidates = Candidates.thorough(broker, partition -> {
            double bytes = fleet.partitions.weight(Measure.DISK, partition);
            boolean helps = bytes >= excess * MIN_RELIEF
                    && !fleet.isMoving(partition)
                    && !fleet.underReplicated.get(partition)
                    && broker.disks.dirOf(fleet.partitions.id(partition)) == dir;
            return helps ? Candidates.fit(bytes, excess) : Candidates.UNFIT;
        });
        if (candidates.count() == 0 && input.inFlight().stream().noneMatch(move -> move.from() == broker.id)) {
            draft.waitFor(
                    Cause.NO_TARGET,
                    broker,
                    why + " No fully replicated partition in it is large enough to help. Free disk space there.");
        }
        evacuation.run(broker, Reason.DISK_FULL, why, candidates, () -> broker.disks.bytesAbove(dir, goalPercent) > 0);
    }

    /** Two replicas in one rack are accepted if the partition is in as many racks as can take replicas. */
    private void separateRacks(Broker broker, int[] racks) {
        evacuate(
                broker,
                Reason.SAME_RACK,
                "Broker %s shares rack %s with another replica of the same partition."
                        .formatted(broker.id, broker.registration.rack().orElseThrow()),
                partition -> fleet.usesRack(partition, broker.rack, broker)
                        && Arrays.stream(racks).anyMatch(rack -> !fleet.usesRack(partition, rack, broker)));
    }

    private void emptyCordoned(Broker broker) {
        if (broker.cordoned) {
            evacuate(broker, Reason.CORDONED, "Broker " + broker.id + " is cordoned.", partition -> true);
            return;
        }
        for (int dir = 0; dir < broker.disks.logDirs().size(); dir++) {
            LogDir logDir = broker.disks.logDirs().get(dir);
            int cordoned = dir;
            if (logDir.cordoned()) {
                evacuate(
                        broker,
                        Reason.CORDONED,
                        "Log directory %s of broker %s is cordoned.".formatted(logDir.path(), broker.id),
                        partition -> broker.disks.dirOf(fleet.partitions.id(partition)) == cordoned);
            }
        }
    }

    /** Moves small replicas first, because each of them restores a partition sooner. */
    private void evacuate(Broker broker, Reason reason, String why, IntPredicate mustLeave) {
        Candidates candidates = Candidates.thorough(
                broker,
                partition ->
                        fleet.isMoving(partition) || !mustLeave.test(partition) ? Candidates.UNFIT : score(partition));
        evacuation.run(broker, reason, why, candidates, () -> true);
    }

    private double score(int partition) {
        boolean ready = fleet.partitions.registration(partition).hasLeader();
        return ready ? 1 / (1 + fleet.partitions.weight(Measure.DISK, partition)) : 0;
    }
}
