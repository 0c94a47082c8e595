package io.millrace.cluster.health;

import io.millrace.cluster.health.HealthReport.Disk;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.Demotion.Cause;
import io.millrace.metadata.quorum.Majority;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which broker to demote. A broker is judged only against its peers, and only if those that report are a majority
 * of the voters, so nobody is demoted when all are slow. Owned by one context.
 */
public final class DemotionPolicy {
    /** How many times as long as on every other broker a slow disk's fsyncs take. */
    private static final int SLOW_RATIO = 5;

    /** Reports differ in age, so a finding counts only once it has outlasted the oldest of them. */
    private static final long CONFIRMATION_MS = PeerReports.FRESH_MS;

    private final int nodeId;
    private final IntPredicate delaysWrites;

    /** For how long each finding has held without interruption. */
    private Map<Finding, Long> findingAgesMs = Map.of();

    private Optional<Suspicion> ownSuspicion = Optional.empty();

    /**
     * The broker to demote, and why.
     *
     * @param unreached the brokers that cannot fetch from it, and so lack its latest records
     */
    public record Verdict(int nodeId, Demotion demotion, Set<Integer> unreached) {}

    private record Finding(int nodeId, Cause cause) {}

    /** @param elapsedMs how much of the demotion timeout the condition has used up */
    private record Suspicion(Verdict verdict, long elapsedMs) {
        Suspicion(int nodeId, Cause cause, long elapsedMs, String evidence, Set<Integer> unreached) {
            this(new Verdict(nodeId, new Demotion(cause, evidence), unreached), elapsedMs);
        }
    }

    /** @param delaysWrites tests whether writes are waiting for the link to another broker */
    public DemotionPolicy(int nodeId, IntPredicate delaysWrites) {
        this.nodeId = nodeId;
        this.delaysWrites = delaysWrites;
    }

    /**
     * Evaluates the reports of one tick.
     *
     * @param oldestFirst supplies the members of the cluster
     */
    public List<Verdict> tick(
            HealthReport own,
            List<HealthReport> peers,
            Set<Integer> voters,
            Supplier<List<Integer>> oldestFirst,
            long timeoutMs) {
        List<HealthReport> all = Stream.concat(Stream.of(own), peers.stream()).toList();
        List<Suspicion> suspicions = new ArrayList<>();
        // A broker does not judge its own disk, which it would need to commit the verdict.
        peers.stream()
                .filter(HealthReport::hasSlowDisk)
                .forEach(peer -> slowDisk(peer, all, voters, timeoutMs).ifPresent(suspicions::add));
        new TreeMap<>(own.silentMs())
                .forEach((silent, forMs) ->
                        silence(silent, forMs, all, voters, oldestFirst.get()).ifPresent(suspicions::add));

        ownSuspicion = Stream.concat(
                        own.hasSlowDisk() ? slowDisk(own, all, voters, timeoutMs).stream() : Stream.empty(),
                        suspicions.stream()
                                .filter(suspicion -> suspicion.verdict().nodeId() == nodeId))
                .max(Comparator.comparingLong(Suspicion::elapsedMs));

        Map<Finding, Long> ages = new HashMap<>();
        List<Verdict> verdicts = new ArrayList<>();
        for (Suspicion suspicion : suspicions) {
            Finding finding = new Finding(
                    suspicion.verdict().nodeId(), suspicion.verdict().demotion().cause());
            long ageMs = findingAgesMs.getOrDefault(finding, 0L);
            ages.put(finding, ageMs + PeerReports.TICK_MS);
            if (suspicion.elapsedMs() >= timeoutMs && ageMs >= CONFIRMATION_MS) {
                verdicts.add(suspicion.verdict());
            }
        }
        findingAgesMs = ages;
        return verdicts;
    }

    /**
     * Returns the demotion that this broker is halfway to, as of the last {@link #tick}.
     *
     * @param timeoutMs the timeout without backoff, because that of the broker that decides may not have grown
     */
    public Optional<Demotion> expectedOwnDemotion(long timeoutMs) {
        return ownSuspicion
                .filter(suspicion -> suspicion.elapsedMs() >= timeoutMs / 2)
                .map(suspicion -> suspicion.verdict().demotion());
    }

    private static Optional<Suspicion> slowDisk(
            HealthReport suspect, List<HealthReport> all, Set<Integer> voters, long timeoutMs) {
        Disk disk = suspect.disk().orElseThrow();
        List<HealthReport> others = all.stream()
                .filter(report ->
                        report.nodeId() != suspect.nodeId() && report.disk().isPresent())
                .toList();
        long othersMs = slowestFsyncMs(others);
        if (!isMajority(others, voters) || disk.fsyncMs() < SLOW_RATIO * othersMs) {
            return Optional.empty();
        }
        boolean hangs = disk.fsyncMs() >= timeoutMs;
        return Optional.of(new Suspicion(
                suspect.nodeId(),
                Cause.SLOW_DISK,
                Math.max(disk.fsyncMs(), disk.slowForMs() * 2 / 3),
                (hangs ? "a write or an fsync in " : "an fsync in ") + disk.directory()
                        + (hangs ? " had not returned after " : " took ") + disk.fsyncMs() + " ms, against at most "
                        + othersMs + " ms on the other brokers",
                Set.of()));
    }

    private Optional<Suspicion> silence(
            int silent, long forMs, List<HealthReport> all, Set<Integer> voters, List<Integer> oldestFirst) {
        List<HealthReport> witnesses =
                all.stream().filter(report -> report.nodeId() != silent).toList();
        if (!isMajority(witnesses, voters) || !oldestFirst.contains(silent)) {
            return Optional.empty();
        }
        boolean writesWait = delaysWrites.test(silent);
        Set<Integer> agreeing = witnesses.stream()
                .filter(report -> report.silenceOf(silent) > 0)
                .map(HealthReport::nodeId)
                .collect(Collectors.toUnmodifiableSet());
        boolean sendsReports = witnesses.size() < all.size();
        if (agreeing.size() == witnesses.size() && !sendsReports) {
            String evidence = "it did not respond to the other brokers for " + forMs + " ms";
            return writesWait
                    ? Optional.of(new Suspicion(silent, Cause.UNRESPONSIVE, forMs, evidence, Set.of()))
                    : Optional.empty();
        }
        // The end with more broken links, or else the younger one: the oldest member drops those that it cannot hear.
        long ownBrokenLinks = all.get(0).silentMs().size();
        boolean demotesSilent = agreeing.size() == ownBrokenLinks
                ? oldestFirst.indexOf(silent) > oldestFirst.indexOf(nodeId)
                : agreeing.size() > ownBrokenLinks;
        return Optional.of(new Suspicion(
                demotesSilent ? silent : nodeId,
                Cause.BROKEN_LINK,
                writesWait ? forMs * 2 / 3 : forMs * 2 / 5,
                "its link to broker " + (demotesSilent ? nodeId : silent) + " carried no response for " + forMs + " ms",
                demotesSilent ? agreeing : all.get(0).silentMs().keySet()));
    }

    /** Returns the longest fsync time in these reports, and at least 1. */
    static long slowestFsyncMs(List<HealthReport> reports) {
        return reports.stream()
                .flatMap(report -> report.disk().stream())
                .mapToLong(Disk::fsyncMs)
                .reduce(1, Math::max);
    }

    private static boolean isMajority(List<HealthReport> reports, Set<Integer> voters) {
        return Majority.isReached(
                voters, reports.stream().map(HealthReport::nodeId).collect(Collectors.toSet()));
    }
}
