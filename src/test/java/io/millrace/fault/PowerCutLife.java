package io.millrace.fault;

import io.millrace.fault.churn.ChurnHistory;
import io.millrace.fault.churn.ChurnLoad;
import io.millrace.fault.churn.ChurnTarget;
import io.millrace.fault.churn.ChurnTotals;
import io.millrace.fault.churn.ChurnTotals.Event;
import io.millrace.fault.history.Violation;
import io.millrace.fault.power.DiskDiary;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;

/**
 * Some seconds of a broker under load, followed by a clean shutdown and a restart, with every change to its files in a diary. A moment is
 * a position in that diary. Owned by one thread.
 */
final class PowerCutLife implements AutoCloseable {
    private static final Duration LOAD = Duration.ofSeconds(3);
    private static final Duration ROUND = Duration.ofMillis(10);
    private static final Duration CHANGE_PAUSE = Duration.ofMillis(10);
    private static final int PARTITIONS = 3;

    /** The number of diary entries before and after the end of an operation that count as close to it. */
    private static final int CLOSE_ENTRIES = 60;

    private final DiskDiary diary;
    private final long startTime;
    private @Nullable PromisedRecords records;
    private @Nullable WatchedRegisters registers;
    private List<Long> operationTimes = List.of();
    private int loadBegun;
    private int walBegun;
    private int loadEnded;
    private int ended;

    /** @param startTime the time in the history at which the diary begins */
    PowerCutLife(DiskDiary diary, long startTime) {
        this.diary = diary;
        this.startTime = startTime;
    }

    /** Adds the clients that change metadata, committed offsets and schemas. They need a broker that started without data. */
    void startRegisters(HttpNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(
                            new NewTopic(FaultCluster.TOPIC, PARTITIONS, (short) 1)
                                    .configs(Map.of("segment.bytes", "1048576")),
                            new NewTopic(PromisedRecords.HASTY, 1, (short) 1)
                                    .configs(Map.of("segment.bytes", "1048576", "retention.bytes", "1048576"))))
                    .all()
                    .get();
        }
        registers = new WatchedRegisters(node.bootstrap(), https(node), diary::size, CHANGE_PAUSE);
        records = new PromisedRecords(node.bootstrap(), FaultCluster.TOPIC, PARTITIONS, diary::size);
    }

    /** Runs the load until it has done everything at least twice with the write-ahead logs in use, however slow the machine is. */
    void load(HttpNode node, Path directory, ChurnHistory history, ChurnTotals totals, long seed) {
        ChurnTarget target = new ChurnTarget(
                node.bootstrap(),
                List.of(PowerCuts.logDirectories(directory)),
                (short) 1,
                ROUND,
                () -> timeOf(diary.size()));
        ChurnLoad load = new ChurnLoad(target, history, totals, seed);
        try (load) {
            loadBegun = diary.size();
            for (Path logDirectory : PowerCuts.logDirectories(directory)) {
                Await.until(
                        logDirectory + " has a write-ahead log",
                        () -> Files.exists(logDirectory.resolve("millrace-wal.0")));
            }
            walBegun = diary.size();
            List<Event> events =
                    List.copyOf(EnumSet.complementOf(EnumSet.of(Event.FAILED_SENDS, Event.FAILED_OPERATIONS)));
            List<Long> before = events.stream().map(totals::of).toList();
            Await.passing(LOAD);
            for (int index = 0; index < events.size(); index++) {
                Event event = events.get(index);
                long enough = before.get(index) + 2;
                Await.until("the load has counted two " + event, () -> totals.of(event) >= enough);
            }
        }
        operationTimes = load.operationTimes().stream()
                .filter(time -> time >= timeOf(walBegun))
                .toList();
        if (records != null && registers != null) {
            records.stop();
            registers.stop();
        }
        loadEnded = diary.size();
    }

    /** To be called after the shutdown and the restart. */
    void end() {
        ended = diary.size();
    }

    long timeOf(int moment) {
        return startTime + moment;
    }

    int loadBegun() {
        return loadBegun;
    }

    /** Returns moments in ascending order: a quarter anywhere in the load, half close to an operation, and a quarter after the load. */
    int[] moments(int count, Random random) {
        return IntStream.range(0, count)
                .map(index -> switch (index % 4) {
                    case 0 -> random.nextInt(index % 8 == 0 ? walBegun : loadBegun, loadEnded);
                    case 2 -> random.nextInt(loadEnded, ended);
                    default -> closeToAnOperation(random);
                })
                .sorted()
                .toArray();
    }

    int closeToAnOperation(Random random) {
        long moment = operationTimes.get(random.nextInt(operationTimes.size())) - startTime;
        return (int) Math.max(loadBegun, Math.min(loadEnded, moment + random.nextInt(-CLOSE_ENTRIES, CLOSE_ENTRIES)));
    }

    /** Checks a broker that recovered from a crash at a moment against the clients of {@link #startRegisters}, if there were any. */
    List<Violation> checkRegisters(HttpNode node, int moment) {
        List<Violation> found = new ArrayList<>();
        if (records != null && registers != null) {
            found.addAll(records.check(node.bootstrap(), moment).examples());
            found.addAll(registers.checkEnded(node.bootstrap(), https(node), moment));
        }
        return found;
    }

    private static List<String> https(HttpNode node) {
        return List.of(node.http().uri().toString());
    }

    @Override
    public void close() {
        if (records != null) {
            records.close();
        }
        if (registers != null) {
            registers.close();
        }
    }
}
