package io.millrace.tiering;

import io.millrace.common.Clock;
import io.millrace.common.Quoted;
import io.millrace.common.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Work of one kind that does not get on, and since when: a store may pass every trial and still take no segment, as a bucket at its quota does.
 * Thread-safe because its map is.
 *
 * @param <K> a piece of such work
 */
final class Holdups<K> {
    /** What ends sooner is what stores do now and then. */
    static final long PATIENCE_MS = 60_000;

    private static final int NAMED = 3;

    /** Each try writes under a new name. */
    private static final Pattern OBJECT = Pattern.compile("[^/\\s]+\\.(seg|manifest|metadata|list|piece|bundle|index)");

    private final Clock clock;
    private final Map<K, Holdup> holdups = new ConcurrentHashMap<>();

    /** What is held up, for people, and the latest reason. Immutable. */
    record Holdup(String what, long sinceMs, String why) {}

    Holdups(Clock clock) {
        this.clock = clock;
    }

    /** Takes note that work does not get on; true when that or its reason is new. */
    boolean add(K work, String what, String why) {
        Holdup before = holdups.get(work);
        holdups.put(work, new Holdup(what, before == null ? clock.monotonicMs() : before.sinceMs(), why));
        return before == null || !gist(before.why()).equals(gist(why));
    }

    private static String gist(String why) {
        return OBJECT.matcher(why).replaceAll("");
    }

    boolean has(K work) {
        return holdups.containsKey(work);
    }

    void remove(K work) {
        holdups.remove(work);
    }

    /** Forgets what is not this node's work any more. */
    void keepOnly(Predicate<K> work) {
        holdups.keySet().removeIf(work.negate());
    }

    /** Those of some work that have lasted, the longest first. */
    List<Holdup> lasting(Predicate<K> work) {
        long nowMs = clock.monotonicMs();
        return holdups.entrySet().stream()
                .filter(one -> nowMs - one.getValue().sinceMs() >= PATIENCE_MS && work.test(one.getKey()))
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparingLong(Holdup::sinceMs).thenComparing(Holdup::what))
                .toList();
    }

    /**
     * Sentences for an alert; empty where nothing has lasted.
     *
     * @param beginning is followed by what is held up
     */
    Optional<String> complaint(String beginning) {
        List<Holdup> lasting = lasting(work -> true);
        if (lasting.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = lasting.stream().map(Holdup::what).distinct().toList();
        Holdup longest = lasting.get(0);
        return Optional.of(beginning + " " + String.join(", ", names.subList(0, Math.min(NAMED, names.size())))
                + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "") + ". This started "
                + Amounts.duration(clock.monotonicMs() - longest.sinceMs()) + " ago. " + Quoted.ended(longest.why()));
    }
}
