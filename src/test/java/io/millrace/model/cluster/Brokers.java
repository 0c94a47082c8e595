package io.millrace.model.cluster;

import io.millrace.log.file.LogFiles;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.DistantWire;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.StoreServer;
import io.millrace.testkit.TableReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The processes that all sequences share. Thread-safe, except that only one thread at a time restarts brokers. */
public final class Brokers implements AutoCloseable {
    /** The broker of a cluster that does not compact, so that replicas differ as they do when a cleaner is busy. */
    public static final int WITHOUT_CLEANER = 1;

    /** The default for the retention check interval of these brokers. */
    public static final Duration READER_GRACE = Duration.ofSeconds(18);

    private static final int STORE_ROUND_TRIP_MS = 80;
    private static final int MAX_THREAD_DUMPS = 2;

    /** These only shorten waits. All other configs have their defaults. */
    private static final Map<String, String> CONFIGS = SmallInternalTopics.and(Map.ofEntries(
            Map.entry("log.cleaner.backoff.ms", "200"),
            Map.entry("log.retention.check.interval.ms", "300"),
            Map.entry("remote.log.manager.task.interval.ms", "300"),
            Map.entry("group.initial.rebalance.delay.ms", "0"),
            Map.entry("group.share.assignment.interval.ms", "0"),
            Map.entry("group.share.min.heartbeat.interval.ms", "500"),
            Map.entry("group.share.heartbeat.interval.ms", "500")));

    private final Path home;
    private final List<Integer> ids;
    private final StoreServer store;
    private final DistantWire slowLink = new DistantWire(DistantWire.SYSTEM_WINDOW_BYTES);
    private final FatJarCluster cluster;
    private final FatJarNode mirrorTarget;
    private final SmallDiskBroker smallDisk;
    private final Admin admin;
    private final Map<FatJarNode, HttpProbe> probes = new ConcurrentHashMap<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final AtomicInteger threadDumps = new AtomicInteger();
    private @Nullable TableReader tables;

    public Brokers(Path home, int count) throws IOException {
        this.home = home;
        ids = IntStream.rangeClosed(1, count).boxed().toList();
        store = new StoreServer(home.resolve("store"));
        slowLink.leadTo(store.port());
        slowLink.stretch(STORE_ROUND_TRIP_MS);
        Map<String, String> configs = new HashMap<>(CONFIGS);
        configs.putAll(StoreServer.settings("http://" + slowLink.address()));
        configs.put("remote.store.credentials.provider", "static");
        configs.put("node.id", "1");
        cluster = new FatJarCluster(home, count, configs);
        if (count > 1) {
            node(WITHOUT_CLEANER).set("log.cleaner.backoff.ms", "3600000");
        }
        mirrorTarget = new FatJarNode(Files.createDirectories(home.resolve("mirror")), CONFIGS);
        smallDisk = new SmallDiskBroker(home.resolve("small-disk"), CONFIGS);
        admin = Clients.admin(bootstrap());
    }

    public void start() throws IOException, InterruptedException {
        store.start();
        start(ids);
    }

    private void start(List<Integer> stopped) throws IOException, InterruptedException {
        cluster.start(stopped.stream().mapToInt(id -> id).toArray());
        for (int id : ids) {
            Await.until(
                    "broker " + id + " lists all brokers",
                    () -> FatJarCluster.toldBy(node(id), List.of()).brokers().size() == ids.size());
        }
    }

    /** Stops or kills one broker or all, starts them again, and returns a description of that. */
    String restart(Random random) throws IOException, InterruptedException {
        boolean kill = random.nextInt(3) > 0;
        List<Integer> chosen = kill && random.nextInt(4) == 0 ? ids : List.of(Action.oneOf(random, ids));
        for (int id : chosen) {
            if (kill) {
                node(id).kill();
            } else {
                node(id).terminate(Await.PATIENCE.multipliedBy(2));
            }
            saveLog(node(id));
        }
        start(chosen);
        return (kill ? "killed " : "stopped ") + chosen;
    }

    private void saveLog(FatJarNode node) throws IOException {
        String log = node.story() + "\n";
        log.lines().filter(line -> line.contains(" ERROR ")).forEach(errors::add);
        Files.writeString(
                node.logDir().resolveSibling("broker.log"), log, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Makes the brokers log their threads, for the first waits that time out. */
    void dumpThreads(String topic) {
        try {
            for (int id : threadDumps.incrementAndGet() <= MAX_THREAD_DUMPS ? ids : List.<Integer>of()) {
                node(id).process().signal("QUIT");
            }
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError("cannot dump threads after a timeout of " + topic, failed);
        }
    }

    /** Returns the ERROR lines of the processes that have ended. */
    public List<String> errors() {
        return errors;
    }

    public List<Integer> ids() {
        return ids;
    }

    public FatJarNode node(int id) {
        return cluster.node(id);
    }

    /** Returns the sizes of a replica's segment files by base offset. Cleanup can change them at any time. */
    public NavigableMap<Long, Long> segmentSizes(int id, TopicPartition partition) {
        File[] files = node(id).logDir()
                .resolve(partition.toString())
                .toFile()
                .listFiles((directory, name) -> name.endsWith(LogFiles.RECORDS));
        NavigableMap<Long, Long> sizes = new TreeMap<>();
        for (File file : files == null ? new File[0] : files) {
            LogFiles.offsetOf(file.getName()).ifPresent(base -> sizes.put(base, file.length()));
        }
        return sizes;
    }

    public String bootstrap() {
        return cluster.bootstrap();
    }

    public Admin admin() {
        return admin;
    }

    public HttpProbe http(FatJarNode node) {
        return probes.computeIfAbsent(node, first -> HttpProbe.unvalidated(node.http()));
    }

    /** Returns a standalone broker for mirrors, which starts on first use. */
    public FatJarNode mirrorTarget() throws IOException, InterruptedException {
        synchronized (mirrorTarget) {
            if (!mirrorTarget.isRunning()) {
                mirrorTarget.start();
            }
            return mirrorTarget;
        }
    }

    public SmallDiskBroker smallDisk() {
        return smallDisk;
    }

    /** Reads a table with Iceberg's library, which starts on first use. */
    public synchronized List<String> rows(String table) throws IOException, InterruptedException {
        if (tables == null) {
            tables = TableReader.start(node(1).http());
        }
        return tables.rows(table);
    }

    @Override
    public String toString() {
        return ids.size() + " broker(s) in " + home;
    }

    @Override
    public synchronized void close() throws IOException {
        admin.close(Duration.ZERO);
        try (store;
                slowLink;
                cluster;
                smallDisk;
                mirrorTarget) {
            if (tables != null) {
                tables.close();
            }
            for (FatJarNode node : Stream.concat(
                            ids.stream().map(this::node), Stream.of(mirrorTarget, smallDisk.node()))
                    .toList()) {
                if (node.isRunning()) {
                    saveLog(node);
                }
            }
        }
    }
}
