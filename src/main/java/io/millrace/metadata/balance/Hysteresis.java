package io.millrace.metadata.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
    private long acceptedTopicExcess;
    private List<Integer> eligible = List.of();
    private boolean balancing;
    private long startedMs;
    private long lastMoveMs;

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
        lastMoveMs = nowMs;
    }

    /** Ends balancing once the window is over and nothing has moved for a while. */
    void planned(Fleet fleet, Levels levels, long nowMs, boolean moving) {
        lastMoveMs = moving ? nowMs : lastMoveMs;
        if (moving
                || nowMs - startedMs < fleet.settings.loadWindowMs()
                || nowMs - lastMoveMs < fleet.settings.persistMs()) {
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
