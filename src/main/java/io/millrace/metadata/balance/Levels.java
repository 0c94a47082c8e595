package io.millrace.metadata.balance;

/**
 * Compares the eligible brokers with their mean. A broker's <i>level</i> is its distance from the mean as a fraction of
 * the mean, so 0.25 is a quarter above it and -1 is empty. A small mean is replaced by a floor in the denominator: a
 * quarter more of almost nothing is not worth a move. Confined to one plan.
 */
final class Levels {
    /** With this floor, a level of 0.25 is at least 12.5 percentage points of disk usage. */
    private static final double MIN_DISK_USAGE = 0.5;

    /** Below this fraction of an average partition's weight, a partition does not count for a measure. */
    private static final double NEGLIGIBLE = 0.1;

    /** Below this fraction, a partition is not moved for the sake of that measure. */
    private static final double WORTH_MOVING = 0.5;

    private final Fleet fleet;
    private final double[] means = new double[Measure.ALL.size()];
    private final double[] scales = new double[Measure.ALL.size()];
    private final double[] meanWeights = new double[Measure.ALL.size()];

    Levels(Fleet fleet) {
        this.fleet = fleet;
        if (!fleet.eligible.isEmpty()) {
            Measure.ALL.forEach(this::compute);
        }
    }

    private void compute(Measure measure) {
        double total = 0;
        double units = 0;
        double replicas = 0;
        for (Broker broker : fleet.eligible) {
            total += broker.amount(measure);
            units += measure == Measure.DISK ? (double) broker.capacityBytes : 1;
            replicas += broker.amount(measure.kind() == Move.Kind.LEADER ? Measure.LEADERS : Measure.REPLICAS);
        }
        double floor = measure == Measure.DISK
                ? MIN_DISK_USAGE
                : measure.isLoad() ? (double) Math.max(1, fleet.settings.minBytesPerSecond()) : 1;
        int at = measure.index();
        means[at] = total / units;
        scales[at] = Math.max(means[at], floor);
        double movable = measure == Measure.DISK ? replicaBytes() : total;
        boolean matters = replicas > 0 && movable / units >= scales[at] * fleet.settings.minGainPercent() / 100;
        meanWeights[at] = matters ? movable / replicas : Double.POSITIVE_INFINITY;
    }

    /** Disk usage includes the files of other programs, which no move changes. */
    private double replicaBytes() {
        double bytes = 0;
        for (int partition = 0; partition < fleet.partitions.count(); partition++) {
            bytes += fleet.partitions.weight(Measure.DISK, partition)
                    * fleet.partitions.registration(partition).replicas().size();
        }
        return bytes;
    }

    /** Returns whether the partitions have enough of this measure for moves to make a difference. */
    boolean matters(Measure measure) {
        return !fleet.eligible.isEmpty() && Double.isFinite(meanWeights[measure.index()]);
    }

    boolean isNegligible(Measure measure, int partition) {
        return fleet.partitions.weight(measure, partition) <= NEGLIGIBLE * meanWeights[measure.index()];
    }

    boolean isWorthMoving(Measure measure, int partition) {
        return fleet.partitions.weight(measure, partition) >= WORTH_MOVING * meanWeights[measure.index()];
    }

    double level(Measure measure, Broker broker) {
        int at = measure.index();
        return (broker.comparable(measure, broker.amount(measure)) - means[at]) / scales[at];
    }

    /** Returns by how much the partition changes the broker's level. */
    double step(Measure measure, int partition, Broker broker) {
        return broker.comparable(measure, fleet.partitions.weight(measure, partition)) / scales[measure.index()];
    }

    /** Returns whether a move would unbalance a measure to which this one yields. */
    boolean unbalancesHigher(Measure measure, int partition, Broker from, Broker to) {
        double margin = fleet.settings.stopPercent() / 200.0;
        for (int at = 0; at < Measure.ALL.size(); at++) {
            Measure higher = Measure.ALL.get(at);
            if (measure.yieldsTo(higher) && !isNegligible(higher, partition)) {
                double source = level(higher, from) - step(higher, partition, from);
                double target = level(higher, to) + step(higher, partition, to);
                if (target > source && (target > margin || source < -margin)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns by how much one more replica raises the broker's squared levels. The lowest suits the replica best. */
    double cost(int partition, Broker to) {
        double cost = 0;
        for (Measure measure : Measure.ALL) {
            if (measure.kind() == Move.Kind.REPLICA && matters(measure)) {
                double step = step(measure, partition, to);
                cost += step * (2 * level(measure, to) + step);
            }
        }
        return cost;
    }

    /** For example {@code Broker 1 has 40 replicas}. */
    String describe(Measure measure, Broker broker) {
        return "Broker " + broker.id + " " + measure.describe(broker.comparable(measure, broker.amount(measure)));
    }

    String describeMean(Measure measure) {
        return "the mean is " + measure.format(means[measure.index()]);
    }

    /** For example {@code Broker 1 has 40 replicas and broker 4 has 0 replicas; the mean is 30.} */
    String compare(Measure measure, Broker from, Broker to) {
        return "%s and broker %s %s; %s."
                .formatted(
                        describe(measure, from),
                        to.id,
                        measure.describe(to.comparable(measure, to.amount(measure))),
                        describeMean(measure));
    }
}
