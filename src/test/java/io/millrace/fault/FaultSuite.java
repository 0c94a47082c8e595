package io.millrace.fault;

import io.millrace.fault.FaultCluster.Gear;
import io.millrace.fault.churn.ChurnTopic;
import io.millrace.fault.failover.FailoverSuite;
import io.millrace.fault.failover.LinkSuite;
import io.millrace.fault.history.JepsenHistory;
import io.millrace.fault.operator.OperatorActions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The long form of the fault tests: {@code scripts/fault-test}. Faults in an order that a seed decides strike one cluster for as
 * long as it was told; each kind at least once. Exits with 1 when a promise was broken.
 */
public final class FaultSuite {
    private static final int PARTITIONS = 6;
    private static final String NODES_OUT = "nodes.out";
    private static final String ENOUGH = "enough";
    private static final int BEHIND_MEGABYTES = 500;

    /** Leaves room on the disks for the other loads, and for a follower that is behind. */
    private static final long RECORD_BYTES_MAX = 1_500_000_000;

    private static final Duration LONG_PAUSE = Duration.ofSeconds(60);
    private static final Duration WORTH_WATCHING = Duration.ofMinutes(15);
    private static final int CALM_PART = 3;
    private static final Duration CALM_MAX = Duration.ofMinutes(12);
    private static final Duration TURMOIL = Duration.ofSeconds(45);
    private static final Duration LONG_CUT = Duration.ofSeconds(30);
    private static final int ZONE_MS = 10;
    private static final Duration SHORT_CUT = Duration.ofSeconds(12);

    /** What can strike, by the name under which {@code --only} picks it. */
    private static final Map<String, Supplier<Fault>> FAULTS = Map.ofEntries(
            Map.entry("kill-leader", ProcessFaults::killLeader),
            Map.entry("kill-two", ProcessFaults::killTwo),
            Map.entry("kill-minority", ProcessFaults::killMinority),
            Map.entry("kill-all", ProcessFaults::killAll),
            Map.entry("rolling", ProcessFaults::rollingRestart),
            Map.entry("new-authority", ProcessFaults::newAuthority),
            Map.entry("clock-jump", ClockFaults::jump),
            Map.entry("pause", () -> ProcessFaults.pauseLeader(LONG_PAUSE)),
            Map.entry("pause-short", () -> ProcessFaults.pauseLeader(SHORT_CUT)),
            Map.entry("cut-leader", () -> NetworkFaults.leaderAlone(LONG_CUT)),
            Map.entry("cut-leader-short", () -> NetworkFaults.leaderAlone(SHORT_CUT)),
            Map.entry("cut-controller", () -> NetworkFaults.controllerAlone(LONG_CUT)),
            Map.entry("cut-all", () -> NetworkFaults.allAlone(LONG_CUT)),
            Map.entry("cut-parts", () -> NetworkFaults.parted(LONG_CUT)),
            Map.entry("cut-two", () -> NetworkFaults.twoApart(LONG_CUT)),
            Map.entry("far-zone", () -> NetworkFaults.distantZone(LONG_CUT, ZONE_MS)),
            Map.entry("unheard", () -> NetworkFaults.leaderUnheard(LONG_CUT)),
            Map.entry("disk-full", () -> DiskFaults.fullDisk(SHORT_CUT)),
            Map.entry("disk-late", () -> DiskFaults.lateForces(LONG_CUT)),
            Map.entry("disk-hangs", () -> DiskFaults.hangingDisk(LONG_PAUSE)),
            Map.entry("disk-errors", () -> DiskFaults.failingWrites(LONG_CUT)),
            Map.entry("disk-dead", () -> DiskFaults.deadDisk(SHORT_CUT)),
            Map.entry("disk-gone", () -> DiskFaults.vanishedDirectory(SHORT_CUT)),
            Map.entry("disk-slow", () -> DiskFaults.slowDisk(SHORT_CUT)),
            Map.entry("power-one", PowerFaults::ofOne),
            Map.entry("power-all", PowerFaults::ofAll),
            Map.entry("power-truncated", () -> PowerFaults.afterTruncation(false)),
            Map.entry("power-truncated-all", () -> PowerFaults.afterTruncation(true)),
            Map.entry("lost-segment", DiskFaults::lostSegment),
            Map.entry("lost-segment-kill", DiskFaults::lostSegmentOfNextLeader),
            Map.entry("lagging", () -> LaggingFollower.behindBy(BEHIND_MEGABYTES)),
            Map.entry("group-join", () -> GroupFaults.killCoordinator(GroupFaults.Moment.JOIN)),
            Map.entry("group-sync", () -> GroupFaults.killCoordinator(GroupFaults.Moment.SYNC)),
            Map.entry("group-commit", () -> GroupFaults.killCoordinator(GroupFaults.Moment.COMMIT)),
            Map.entry("group-cut", () -> GroupFaults.cutOffCoordinator(SHORT_CUT)),
            Map.entry("group-rolling", GroupFaults::rollingRestart),
            Map.entry("storm", () -> MetadataStorm.of(Integer.getInteger("millrace.fault.storm.topics", 1_000))),
            Map.entry("turmoil", () -> Turmoil.of(TURMOIL)),
            Map.entry("flipped-bit", FlippedBits::inEachKindOfFile));

    /** What can strike transactions, which run while one of these is asked for. */
    private static final Map<String, Function<WatchedTransactions, Fault>> TRANSACTION_FAULTS = Map.of(
            "txn-kill", load -> new TransactionFaults(load).killAtAStep(),
            "txn-kill-all", load -> new TransactionFaults(load).killAllWhileEnding(),
            "txn-cut", load -> new TransactionFaults(load).cutOffAtAStep(SHORT_CUT),
            "txn-cut-leader", load -> new TransactionCuts(load).coordinatorFromLeader(SHORT_CUT),
            "txn-cut-group", load -> new TransactionCuts(load).coordinatorFromGroup(SHORT_CUT),
            "txn-cut-program", load -> new TransactionCuts(load).programFromCoordinator(SHORT_CUT),
            "txn-deposed", load -> new DeposedCoordinator(load).ofTransactions(),
            "txn-deposed-group", load -> new DeposedCoordinator(load).ofGroup(),
            "txn-clock", load -> new TransactionClockFaults(load).jump(),
            "txn-late", load -> new TransactionFaults(load).lateRequests());

    private FaultSuite() {}

    /**
     * Arguments: a time such as {@code 90s}, {@code 30m} or {@code 2h}, seed, names of faults separated by commas, {@code all} or {@code operator},
     * directory for the nodes, how many there are, and perhaps a file for what clients saw, in the form of Jepsen's checker.
     */
    public static void main(String[] args) throws Exception {
        Duration duration = parse(args[0]);
        long seed = Long.parseLong(args[1]);
        List<String> names = switch (args[2]) {
            case "all" -> allNames();
            case "operator" -> OperatorActions.names();
            default -> List.of(args[2].split(",", -1));
        };
        Path home = Files.createDirectories(Path.of(args[3]));
        int nodes = Integer.parseInt(args[4]);
        checkSelection(names, nodes);
        System.out.printf(
                "faults %s for %s, seed %s, %s nodes, transport %s, in %s%n",
                names, duration, seed, nodes, FaultCluster.TRANSPORT, home);
        System.out.printf("to end early, with a verdict: touch %s%n", home.resolve(ENOUGH));
        boolean kept;
        try (JepsenHistory history = args.length > 5 ? JepsenHistory.to(Path.of(args[5])) : null) {
            Map<String, String> overrides = ConfigOverrides.fromSystemProperties();
            if (LinkSuite.selects(names)) {
                kept = LinkSuite.run(
                        home, names, overrides, duration, new Random(seed), () -> Files.exists(home.resolve(ENOUGH)));
            } else if (FailoverSuite.names().containsAll(names)) {
                kept = FailoverSuite.run(home, names, overrides, duration);
            } else {
                kept = run(home, nodes, names, duration, new Random(seed), history);
            }
        } catch (Exception | AssertionError failed) {
            failed.printStackTrace(System.out);
            kept = false; // Exit in any case, because clients that have started would keep this process alive.
        }
        if (kept && !Boolean.getBoolean("millrace.fault.keep")) {
            Utils.delete(home.toFile());
        }
        System.exit(kept ? 0 : 1);
    }

    private static Duration parse(String time) {
        return Duration.parse("PT" + time.toUpperCase(Locale.ROOT));
    }

    private static boolean areOperatorActions(List<String> names) {
        return OperatorActions.names().containsAll(names);
    }

    private static void checkSelection(List<String> names, int nodes) {
        if ((FailoverSuite.names().containsAll(names) || LinkSuite.selects(names)) && nodes == 3) {
            return;
        }
        if (!areOperatorActions(names) && !allNames().containsAll(names)) {
            throw new IllegalArgumentException(
                    "--only takes either faults %s, operator actions %s, or with three brokers links or %s"
                            .formatted(allNames(), OperatorActions.names(), FailoverSuite.names()));
        }
        if (areOperatorActions(names) && (nodes != 3 || Balancing.ENABLED)) {
            throw new IllegalArgumentException("operator actions need three brokers and balance=off");
        }
    }

    /** Returns the length of the last phase, which has no faults. */
    private static Duration leakCheck(Duration duration) {
        String requested = System.getProperty("millrace.fault.leak.check");
        if (requested != null) {
            return parse(requested);
        }
        return isLong(duration) ? Collections.min(List.of(duration.dividedBy(CALM_PART), CALM_MAX)) : Duration.ZERO;
    }

    private static List<String> allNames() {
        return Stream.concat(FAULTS.keySet().stream(), TRANSACTION_FAULTS.keySet().stream())
                .sorted()
                .toList();
    }

    private static boolean run(
            Path home, int nodes, List<String> names, Duration duration, Random random, @Nullable JepsenHistory history)
            throws Exception {
        try (FaultCluster cluster = FaultCluster.start(home, nodes, PARTITIONS, gear(names));
                MixedLoad load =
                        new MixedLoad(cluster, random, history, isLong(duration) ? home.resolve("streams") : null)) {
            try {
                FaultReport report =
                        strike(cluster, load, names, duration, random, () -> Files.exists(home.resolve(ENOUGH)));
                System.out.println(report.table());
                System.out.println(cluster.replays() + " startups replayed a write-ahead log");
                report.complaints().forEach(System.out::println);
                return report.complaints().isEmpty();
            } catch (Exception | AssertionError failed) {
                System.out.println("FAILED, what the nodes said is in " + home.resolve(NODES_OUT));
                failed.printStackTrace(System.out);
                return false;
            } finally {
                Files.writeString(home.resolve(NODES_OUT), cluster.story());
            }
        }
    }

    /** Each fault once, then any of them, and at last some time without any, in which nothing may go on growing. */
    private static FaultReport strike(
            FaultCluster cluster,
            MixedLoad load,
            List<String> names,
            Duration duration,
            Random random,
            BooleanSupplier enough)
            throws Exception {
        Duration calm = leakCheck(duration);
        if (areOperatorActions(names)) {
            load.records().useSmallRecords();
        }
        load.records().limitTo(RECORD_BYTES_MAX, duration);
        long endMs = WatchedLoad.nowMs() + duration.minus(calm).toMillis();
        FaultRun run = new FaultRun(cluster, load.records(), random);
        List<String> shuffled = new ArrayList<>(names);
        Collections.shuffle(shuffled, random); // Runs that end early do not all leave out the same.
        Deque<String> first = new ArrayDeque<>(shuffled);
        List<String> complaints = new ArrayList<>();
        Map<String, Aim> aims = new HashMap<>();
        Balancing balancing = new Balancing(cluster);
        while (!enough.getAsBoolean() && (!first.isEmpty() || WatchedLoad.nowMs() < endMs)) {
            String name = first.isEmpty() ? names.get(random.nextInt(names.size())) : first.removeFirst();
            Fault fault = areOperatorActions(names)
                    ? OperatorActions.named(name, load.records())
                    : fault(name, load.transactions());
            try {
                if (needsFixedPlacement(name)) {
                    balancing.whilePaused(topic -> true, () -> run.strike(fault));
                } else {
                    balancing.beforeFault(random);
                    run.strike(fault);
                }
                Aim aim = aims.computeIfAbsent(name, unknown -> new Aim());
                aim.add(fault.aim());
                if (aim.needsAnotherAttempt()) {
                    first.addLast(name);
                }
                cluster.noteReplays();
                balancing.whilePaused(
                        topic -> topic.startsWith(ChurnTopic.PREFIX), () -> load.expectNothingForgotten(name));
            } catch (Exception | AssertionError failed) {
                // It fails the run. What hours before it and after it did to the records is still worth a verdict.
                FaultReport.announce(name + ": " + firstLine(failed));
                failed.printStackTrace(System.out);
                Path story = cluster.keepStory("nodes-" + complaints.size() + ".out");
                complaints.add("%s did not end well (see %s): %s".formatted(name, story, firstLine(failed)));
                cluster.startMissing();
                load.records().awaitFlow(1);
            }
        }
        if (cluster.replays() == 0 && names.stream().anyMatch(name -> name.startsWith("power-"))) {
            complaints.add("no startup replayed a write-ahead log, so the power cuts did not test it");
        }
        complaints.addAll(new Vitals(cluster).watch(calm, enough));
        balancing.pause(topic -> true);
        complaints.addAll(balancing.summarize());
        FaultReport report = run.finish(load.stopAndJudge());
        complaints.forEach(report::complain);
        return report;
    }

    /** Whether a fault observes or corrupts certain replicas, which must then stay on their brokers. */
    private static boolean needsFixedPlacement(String name) {
        return TRANSACTION_FAULTS.containsKey(name)
                || name.startsWith("lost-segment")
                || name.equals("flipped-bit")
                || name.equals("clock-jump");
    }

    private static String firstLine(Throwable failed) {
        return failed.toString().lines().findFirst().orElse("");
    }

    /** Worth to watch for growth, and to have an application beside it. */
    private static boolean isLong(Duration duration) {
        return duration.compareTo(WORTH_WATCHING) >= 0;
    }

    private static Set<Gear> gear(List<String> names) {
        if (areOperatorActions(names)) {
            return Set.of(Gear.DISK, Gear.OPERATOR);
        }
        boolean clocks = names.stream().anyMatch(name -> name.contains("clock"));
        return clocks ? Set.of(Gear.DISK, Gear.CLOCK) : Set.of(Gear.DISK);
    }

    private static Fault fault(String name, WatchedTransactions transactions) {
        Supplier<Fault> fault = FAULTS.get(name);
        if (fault != null) {
            return fault.get();
        }
        return Objects.requireNonNull(TRANSACTION_FAULTS.get(name), name).apply(transactions);
    }
}
