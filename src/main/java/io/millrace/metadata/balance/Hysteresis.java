package io.millrace.metadata.balance;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when the cluster is being balanced, and when it is left alone. Not thread-safe.
 *
 * <p>Balancing starts when one broker has stayed beyond the start threshold. It then brings <i>all</i> brokers within
 * the stop threshold, because one that is left just below the start threshold would cross it sooner or later. It lasts
 * for a whole load window, so that it ends on averages that cover a daily cycle. Whatever imbalance remains at the end
 * is accepted, and starts balancing again only if it grows by the distance between the thresholds.
 */
final class Hysteresis {
    private final Map<Key, Double> acceptedLevels = new HashMap<>();
    private Map<Key, Long> beyondSinceMs = Map.of();
    private final SearchBackoff backoff = new SearchBackoff();
    private final Map<Measure, Set<Integer>> filling = new EnumMap<>(Measure.class);
    private long acceptedTopicExcess;
    private List<Integer> eligible = List.of();
    private boolean balancing;
    private long startedMs;

    private record Key(Measure measure, int broker) {}

    /** A broker that is beyond the start threshold. */
    record Imbalance(Measure measure, Broker broker) {}

    SearchBackoff backoff() {
        return backoff;
    }

    boolean isBalancing() {
        return balancing;
    }

    /** Returns whether balancing would start now if imbalances did not have to persist. */
    boolean wouldStart(Fleet fleet, Levels levels) {
        return !imbalances(fleet, levels).isEmpty() || TopicSpread.excess(fleet) > acceptedTopicExcess;
    }

    List<Imbalance> imbalances(Fleet fleet, Levels levels) {
        double stop = fleet.settings.stopPercent() / 100.0;
        double gap = fleet.settings.startPercent() / 100.0 - stop;
        List<Imbalance> found = new ArrayList<>();
        for (Measure measure : Measure.ALL) {
            for (Broker broker : levels.matters(measure) ? fleet.eligible : List.<Broker>of()) {
                double level = levels.level(measure, broker);
                double accepted = acceptedLevels.getOrDefault(new Key(measure, broker.id), 0.0);
                // The noise of a broker with a hot partition grows with its load.
                double upper = accepted > stop ? accepted + gap * (1 + accepted) : stop + gap;
                if (level > upper || level < Math.min(accepted, -stop) - gap) {
                    found.add(new Imbalance(measure, broker));
                }
            }
        }
        return found;
    }

    /**
     * Returns the tolerance while balancing.
     *
     * @param wholeWindow whether load has been observed for a whole window. Until then a difference may be due to the
     *     time of day, and only a large one is worth copying data for.
     */
    Tolerance tolerance(Measure measure, Fleet fleet, Levels levels, boolean wholeWindow) {
        double start = fleet.settings.startPercent() / 100.0;
        double level = measure == Measure.WRITES && !wholeWindow ? start : fleet.settings.stopPercent() / 100.0;
        Tolerance before = new Tolerance(level, filling.getOrDefault(measure, Set.of()));
        if (!measure.isCount()) {
            return before; // Only a measure without noise can be evened out more closely.
        }
        Set<Integer> low = new HashSet<>();
        for (Broker broker : fleet.eligible) {
            double now = levels.level(measure, broker);
            if (now < -start || (before.filling().contains(broker.id) && now < -before.below(broker))) {
                low.add(broker.id);
            }
        }
        filling.put(measure, low);
        return new Tolerance(level, low);
    }

    /** Starts balancing if an imbalance has lasted long enough. Replica counts have no noise and start it at once. */
    void observe(Fleet fleet, Levels levels, long nowMs) {
        List<Integer> nowEligible =
                fleet.eligible.stream().map(broker -> broker.id).toList();
        if (!nowEligible.equals(eligible)) {
            eligible = nowEligible;
            acceptedLevels.clear();
            backoff.clear();
            acceptedTopicExcess = 0;
            startedMs = nowMs;
        }
        backoff.advance(nowMs, fleet.settings.persistMs());
        if (balancing) {
            return;
        }
        Map<Key, Long> since = new HashMap<>();
        long topicExcess = TopicSpread.excess(fleet);
        boolean start = topicExcess > acceptedTopicExcess;
        acceptedTopicExcess = Math.min(acceptedTopicExcess, topicExcess);
        for (Imbalance imbalance : imbalances(fleet, levels)) {
            Key key = new Key(imbalance.measure(), imbalance.broker().id);
            long sinceMs = beyondSinceMs.getOrDefault(key, nowMs);
            since.put(key, sinceMs);
            start |= imbalance.measure() == Measure.REPLICAS || nowMs - sinceMs >= fleet.settings.persistMs();
        }
        beyondSinceMs = start ? Map.of() : since;
        balancing = start;
        startedMs = nowMs;
    }

    /**
     * Notes that a plan has found nothing to do. That ends balancing after a window, and a cooldown in which the
     * partitions that moved last can move again.
     */
    void idle(Fleet fleet, Levels levels, long nowMs) {
        if (nowMs - startedMs < fleet.settings.loadWindowMs() + fleet.settings.cooldownMs()) {
            return;
        }
        balancing = false;
        acceptedTopicExcess = TopicSpread.excess(fleet);
        for (Measure measure : Measure.ALL) {
            fleet.eligible.forEach(
                    broker -> acceptedLevels.put(new Key(measure, broker.id), levels.level(measure, broker)));
        }
    }

    /** Notes that the brokers cannot be compared now, so that no imbalance counts as having lasted. */
    void interrupt() {
        beyondSinceMs = Map.of();
    }
}
