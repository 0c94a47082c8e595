package io.millrace.fault;

import io.millrace.fault.churn.ChurnCheck;
import io.millrace.fault.churn.ChurnHistory;
import io.millrace.fault.churn.ChurnTotals;
import io.millrace.fault.history.Violation;
import io.millrace.fault.power.AfterTheCut;
import io.millrace.fault.power.BrokerLog;
import io.millrace.fault.power.Crash;
import io.millrace.fault.power.DiaryProvider;
import io.millrace.fault.power.DiskDiary;
import io.millrace.fault.power.Loss;
import io.millrace.testkit.HttpNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates power cuts of a broker with two log directories on separate disks. It needs no privileges, only a JVM that runs on {@link
 * DiaryProvider}.
 *
 * <p>The broker goes through a {@link PowerCutLife}. For moments of that life, another broker starts on what the disks would hold after a
 * crash there. It must have everything that was acknowledged, and nothing that was deleted. Some of these startups are cut as well. One
 * more crash begins the next life, so that cuts also hit a broker that runs on recovered files. After a few lives the data is discarded,
 * which keeps the cost of a cut constant.
 */
public final class PowerCuts {
    /** The first one holds the metadata log. */
    static final List<String> LOG_DIRECTORIES = List.of("first", "second");

    private static final int LIVES_PER_BROKER = 3;
    private static final int CUTS_PER_LIFE_MAX = 11;

    /** One in so many startups after a power cut is cut again. */
    private static final int CUT_AGAIN = 4;

    private static final int NAME_CHECKS_PER_CUT = 40;

    /** Makes background work that usually takes hours happen within seconds. */
    private static final String[] CONFIG = {
        "log.wal.bytes", "1048576",
        "log.retention.check.interval.ms", "500",
        "log.retention.reader.grace.ms", "0",
        "log.cleaner.backoff.ms", "200",
        "log.flush.offset.checkpoint.interval.ms", "500",
        "log.segment.delete.delay.ms", "100",
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users", "User:ANONYMOUS",
        "offsets.topic.num.partitions", "2",
        "transaction.state.log.num.partitions", "2",
        "share.coordinator.state.topic.num.partitions", "2"
    };

    private final Path home;
    private final Random random;
    private final int count;
    private final BrokerLog brokerLog = BrokerLog.capture();
    private final ChurnTotals totals = new ChurnTotals();
    private int cuts;
    private int cutsInRecovery;
    private long recordsChecked;
    private int directories;

    /** A crash, and its time in the history. */
    private record Restart(Crash crash, long time) {}

    private PowerCuts(Path home, int count, long seed) {
        this.home = home;
        this.count = count;
        this.random = new Random(seed);
    }

    /** Arguments: an empty directory, the number of cuts and a seed. Exits with 1 at the first violation, and keeps its files. */
    public static void main(String[] args) {
        // The native sendfile needs the JDK's own file channel, which the diary wraps.
        System.setProperty("io.netty.transport.noNative", "true");
        PowerCuts run =
                new PowerCuts(Path.of(args[0]).toAbsolutePath(), Integer.parseInt(args[1]), Long.parseLong(args[2]));
        try {
            run.run();
            System.out.println("PASSED: " + run.summary());
            System.exit(0);
        } catch (Exception | AssertionError failed) {
            System.out.println(run.brokerLog.lastLines());
            failed.printStackTrace(System.out);
            System.out.println("FAILED: " + run.summary());
            System.exit(1);
        }
    }

    private String summary() {
        return "%s cuts, %s more during recovery, %s replays of a write-ahead log, %s records checked; %s"
                .formatted(cuts, cutsInRecovery, brokerLog.replays(), recordsChecked, totals);
    }

    private void run() throws Exception {
        while (cuts < count) {
            ChurnHistory history = new ChurnHistory();
            Path empty = newDirectory();
            for (Path logDirectory : logDirectories(empty)) {
                Files.createDirectory(logDirectory);
            }
            Restart next = new Restart(new Crash(empty, Loss.NONE, Map.of()), 0);
            for (int life = 0; life < LIVES_PER_BROKER && cuts < count; life++) {
                next = live(next, history, life == 0);
                System.out.println(summary());
            }
            delete(next.crash.directory());
        }
        if (totals.of(ChurnTotals.Event.FAILED_SENDS) > 0) {
            throw new AssertionError("a healthy broker rejected records");
        }
        if (brokerLog.replays() == 0) {
            throw new AssertionError("no startup replayed a write-ahead log, so the cuts did not test it");
        }
    }

    /** Runs one life, checks its cuts, and returns the crash with which the next one begins. */
    private Restart live(Restart from, ChurnHistory history, boolean isFirst) throws Exception {
        Path directory = from.crash.directory();
        DiskDiary diary = from.crash.watch();
        try (PowerCutLife life = new PowerCutLife(diary, from.time + 1)) {
            try (HttpNode node = start(directory)) {
                if (isFirst) {
                    life.startRegisters(node);
                } else {
                    history.rewindTo(
                            from.time, check(node, from, history, List.of()).contents());
                }
                life.load(node, directory, history, totals, random.nextLong());
            }
            start(directory).close();
            life.end();
            int planned = Math.max(0, Math.min(Math.min(CUTS_PER_LIFE_MAX, count / 2), count - cuts));
            if (isFirst
                    && UnknownLogs.search(
                                    diary, life.loadBegun(), planned * NAME_CHECKS_PER_CUT, newDirectory(), random)
                            > 0) {
                throw new AssertionError("a power cut leaves logs that the metadata does not know");
            }
            cutAndCheck(diary, life, history, planned);
            delete(directory);
            int moment = life.closeToAnOperation(random);
            return new Restart(
                    crashAt(AfterTheCut.withDiskPerDirectory(diary), moment, anyLoss()), life.timeOf(moment));
        }
    }

    private void cutAndCheck(DiskDiary diary, PowerCutLife life, ChurnHistory history, int planned) throws Exception {
        AfterTheCut after = AfterTheCut.withDiskPerDirectory(diary);
        boolean isFirst = true;
        for (int moment : life.moments(planned, random)) {
            Crash crash = crashAt(after, moment, isFirst ? Loss.ALL : anyLoss());
            isFirst = false;
            if (crash.loss() == Loss.NONE || cuts % CUT_AGAIN == 1) {
                crash = cutInRecovery(crash);
            }
            try (HttpNode node = start(crash.directory())) {
                check(node, new Restart(crash, life.timeOf(moment)), history, life.checkRegisters(node, moment));
            }
            delete(crash.directory());
        }
    }

    private Loss anyLoss() {
        return List.of(Loss.ALL, Loss.ALL, Loss.SOME, Loss.SOME, Loss.NONE).get(random.nextInt(5));
    }

    private Crash crashAt(AfterTheCut after, int moment, Loss loss) throws IOException {
        after.moveTo(moment);
        return Crash.of(after, newDirectory(), loss, random);
    }

    /** Cuts the power while a broker starts on what a crash has left, or while it stops again. */
    private Crash cutInRecovery(Crash first) throws IOException {
        DiskDiary diary = first.watch();
        int begun = diary.size();
        start(first.directory()).close();
        cutsInRecovery++;
        Crash second = crashAt(
                AfterTheCut.withDiskPerDirectory(diary),
                random.nextInt(begun, diary.size()),
                random.nextBoolean() ? Loss.ALL : Loss.SOME);
        delete(first.directory());
        return second;
    }

    private ChurnCheck check(HttpNode node, Restart restart, ChurnHistory history, List<Violation> others)
            throws Exception {
        Path directory = restart.crash.directory();
        ChurnCheck check = ChurnCheck.of(history, restart.time, node.bootstrap(), List.of(logDirectories(directory)));
        cuts++;
        recordsChecked += check.contents().recordCount();
        List<Violation> found = new ArrayList<>(check.violations());
        found.addAll(others);
        if (!found.isEmpty()) {
            throw new AssertionError("after a crash at time %s with loss %s, see %s:%n%s"
                    .formatted(
                            restart.time,
                            restart.crash.loss(),
                            directory,
                            found.stream().map(Violation::toString).collect(Collectors.joining("\n"))));
        }
        return check;
    }

    private Path newDirectory() throws IOException {
        return Files.createDirectories(home.resolve("disks-" + directories++));
    }

    static List<Path> logDirectories(Path directory) {
        return LOG_DIRECTORIES.stream().map(directory::resolve).toList();
    }

    private static HttpNode start(Path directory) throws IOException {
        String logDirs = logDirectories(directory).stream().map(Path::toString).collect(Collectors.joining(","));
        List<String> config = new ArrayList<>(List.of(CONFIG));
        config.addAll(List.of("log.dirs", logDirs));
        ConfigOverrides.fromSystemProperties().forEach((key, value) -> config.addAll(List.of(key, value)));
        return HttpNode.start(directory, config.toArray(String[]::new));
    }

    static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
