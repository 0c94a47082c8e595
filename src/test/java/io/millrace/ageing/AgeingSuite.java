package io.millrace.ageing;

import io.millrace.fault.history.Growth;
import io.millrace.metadata.ClusterState;
import io.millrace.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the ageing test and prints its verdict. Owned by the main thread. */
public final class AgeingSuite {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);

    /** A shorter run is mostly warm-up, so growth and the age reached do not fail it. */
    private static final Duration SHORTEST_JUDGED = Duration.ofMinutes(30);

    private final Path home;
    private final Duration duration;
    private final long seed;
    private final AgeingCluster cluster;
    private final Certificates certificates;
    private final Samples samples = new Samples();
    private final List<Activity> activities = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private AgeingSuite(Path home, Duration duration, long seed, AgeingCluster cluster, Certificates certificates) {
        this.home = home;
        this.duration = duration;
        this.seed = seed;
        this.cluster = cluster;
        this.certificates = certificates;
    }

    /** Arguments: an empty directory, the duration, the number of brokers, and the seed. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]).toAbsolutePath();
        Duration duration = Duration.parse((arguments[1].contains("d") ? "P" : "PT") + arguments[1]);
        int nodes = Integer.parseInt(arguments[2]);
        long seed = Long.parseLong(arguments[3]);
        System.out.println("Ageing %s broker(s) for %s with seed %s in %s".formatted(nodes, arguments[1], seed, home));
        FastClock clock = new FastClock(home.resolve("agent"), duration);
        BrokerEvent.mapCounters(clock.shift().file());
        Path keystore = home.resolve("broker.pem");
        Certificates certificates = new Certificates(keystore, clock);
        boolean passed = false;
        try (AgeingCluster cluster = new AgeingCluster(home, nodes, clock, keystore)) {
            passed = new AgeingSuite(home, duration, seed, cluster, certificates).run();
        } catch (Exception | AssertionError failed) {
            failed.printStackTrace(System.out);
        }
        System.out.println(passed ? "PASSED" : "FAILED");
        System.exit(passed ? 0 : 1);
    }

    private boolean run() throws Exception {
        System.out.println("Preparing data directories with counters near their limits");
        new PreparedDirectory(cluster).prepare();
        cluster.start();
        Limits limits = new Limits(cluster);
        limits.crossSegmentLimits();
        limits.crossSequenceLimit();
        System.out.println("Crossed the limits of byte positions, relative offsets and sequence numbers");
        ClusterState before = cluster.metadata(1).state();
        // After a failure, the clients are still in use, and end with the process.
        CheckedRecords records = new CheckedRecords(cluster, seed);
        Transactions transactions = new Transactions(cluster);
        LastingGroups groups = new LastingGroups(cluster, records);
        addActivities(records, transactions, groups);
        activities.forEach(Activity::start);
        watch(before);
        activities.forEach(Activity::requestStop);
        for (Activity activity : activities) {
            activity.awaitStop();
        }
        records.verify(cluster.bootstrap(), records.promise());
        samples.write(home);
        // The admin client fails a listing if it has not yet learned that a broker is back.
        report(
                before,
                records,
                Await.until(
                        "the counters are read", Await.PATIENCE, () -> limits.crossed(records, groups), read -> true));
        groups.close();
        transactions.close();
        records.close();
        failures.forEach(failure -> System.out.println("FAILED: " + failure));
        cluster.checkLogs();
        return failures.isEmpty();
    }

    private void addActivities(CheckedRecords records, Transactions transactions, LastingGroups groups)
            throws IOException {
        Duration samplePause = longest(Duration.ofSeconds(15), duration.dividedBy(120));
        Sampler sampler = new Sampler(cluster, records, samples, home, duration.dividedBy(samplePause));
        PassingClients clients = new PassingClients(cluster, records);
        Disruptions disruptions = new Disruptions(cluster, records, samples, home.resolve("copy"));
        Duration pause = Duration.ofSeconds(cluster.size() == 1 ? 2 : 4);
        add("checked records", pause.dividedBy(25), Activity.infallible((number, random) -> records.round(number)));
        add("topics", pause, clients::topic);
        add("consumer groups", pause, clients::group);
        add("lasting groups", pause, groups::round);
        add("share groups", pause.multipliedBy(2), clients::shareGroup);
        add("transactions", pause, (number, random) -> transactions.round(number));
        add("users and tokens", pause.multipliedBy(2), new PassingUsers(cluster)::round);
        add("HTTP clients", pause, new HttpClients(cluster)::round);
        add("TLS connections", pause, (number, random) -> certificates.round(cluster));
        if (cluster.size() > 1) {
            add("elections", Duration.ofSeconds(2), disruptions::elect);
        }
        add(
                "restarts",
                longest(Duration.ofSeconds(60), duration.dividedBy(30)),
                Activity.infallible((number, random) -> disruptions.restart(number)));
        add("samples", samplePause, (number, random) -> sampler.round(number));
    }

    private static Duration longest(Duration one, Duration other) {
        return Collections.max(List.of(one, other));
    }

    private void add(String name, Duration pause, Activity.Round round) {
        activities.add(new Activity(name, pause, seed, round));
    }

    private void watch(ClusterState before) throws Exception {
        long startNanos = System.nanoTime();
        Duration nextProgress = PROGRESS_INTERVAL;
        for (Duration passed = Duration.ZERO;
                passed.compareTo(duration) < 0;
                passed = Duration.ofNanos(System.nanoTime() - startNanos)) {
            Await.passing(Duration.ofSeconds(1));
            cluster.checkRunning();
            for (Activity activity : activities) {
                activity.check();
            }
            if (passed.compareTo(nextProgress) >= 0) {
                nextProgress = nextProgress.plus(PROGRESS_INTERVAL);
                System.out.println("%s of %s min: %s"
                        .formatted(
                                passed.toMinutes(),
                                duration.toMinutes(),
                                counts(before).entrySet().stream()
                                        .map(count -> count.getValue() + " " + count.getKey())
                                        .collect(Collectors.joining(", "))));
            }
        }
    }

    /** Returns what has happened, summed over the brokers. A standalone broker has no elections. */
    private Map<String, Long> counts(ClusterState before) throws IOException {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("days", cluster.clock().ahead().toDays());
        for (BrokerEvent event : BrokerEvent.values()) {
            counts.put(event.label, event.count());
        }
        if (cluster.size() > 1) {
            ClusterState now = cluster.metadata(1).state();
            counts.put("leader elections", leaderEpochs(now) - leaderEpochs(before));
            counts.put("controller elections", (long) now.controllerEpoch() - before.controllerEpoch());
        }
        counts.put("certificates renewed", (long) certificates.renewals());
        counts.put("certificates expired", (long) certificates.expiries());
        return counts;
    }

    private static long leaderEpochs(ClusterState state) {
        return Stream.of(Disruptions.ELECTED, CheckedRecords.RETAINED, CheckedRecords.COMPACTED)
                .flatMap(topic -> state.image().topic(topic).orElseThrow().partitions().stream())
                .mapToLong(partition -> partition.leaderEpoch())
                .sum();
    }

    private void report(ClusterState before, CheckedRecords records, Map<String, Boolean> limits) throws Exception {
        boolean judged = duration.compareTo(SHORTEST_JUDGED) >= 0;
        System.out.println("\nWhat happened");
        counts(before).forEach((name, count) -> verdict(count > 0, count + " " + name));
        verdict(
                true,
                (records.promise().endOffset() - CheckedRecords.FIRST_OFFSET) * CheckedRecords.PARTITIONS.size()
                        + " records checked");
        activities.forEach(activity -> verdict(activity.hasWorked(), activity.toString()));
        limits.forEach((name, crossed) ->
                verdict(crossed, name + (crossed ? " crossed the limit" : " did not cross the limit")));
        if (judged && cluster.clock().ahead().toDays() < 365) {
            verdict(false, "less than a year has passed; run the test for longer");
        }
        System.out.println("\nThe lowest value in each sixth of the run"
                + (judged ? "" : ", which is too short for growth to fail it"));
        for (Growth growth : samples.growths()) {
            String state = !growth.hasEnoughSamples() ? "too few samples" : growth.goesOn() ? "GROWS" : "level";
            verdict(!judged || state.equals("level"), growth + "  " + state);
        }
        System.out.println("\nThe samples and plots are in " + home);
    }

    private void verdict(boolean passed, String line) {
        System.out.println("  " + line);
        if (!passed) {
            failures.add(line);
        }
    }
}
