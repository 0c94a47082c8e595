package io.millrace.fault;

import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.Orders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * An exactly-once application of Kafka Streams whose tasks the cluster hands out. Orders come all the time, and its instances are killed by
 * turns. What comes out has to be what comes out without any fault. Owned by one thread; works on threads of its own.
 */
final class WatchedStreams implements AutoCloseable {
    private static final int INSTANCES = 2;
    private static final Orders.Topics TOPICS = new Orders.Topics("orders", "payments", "results");
    private static final Duration PAUSE = Pace.of(Duration.ofMillis(500));
    private static final Duration LIFE = Duration.ofSeconds(75).plus(Pace.added(Duration.ofSeconds(10)));
    private static final Duration COMMIT_INTERVAL = Pace.of(Duration.ofMillis(100));
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final FaultCluster cluster;
    private final Path home;
    private final Orders orders;
    private final List<ChildProcess> instances = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;
    private final AtomicInteger written = new AtomicInteger();
    private volatile String unwritten = "";
    private int kills;

    WatchedStreams(FaultCluster cluster, Path home) throws Exception {
        this.cluster = cluster;
        this.home = Files.createDirectories(home);
        this.orders = new Orders(cluster.bootstrap(), TOPICS);
        cluster.createTopics(Orders.names(TOPICS)
                .map(name -> new NewTopic(name, Orders.PARTITIONS, cluster.replicas())
                        .configs(Map.of("retention.ms", "-1", "min.insync.replicas", cluster.majority())))
                .toArray(NewTopic[]::new));
        for (int number = 0; number < INSTANCES; number++) {
            instances.add(start(number));
        }
        begin("orders", this::order);
        begin("kills of instances", this::kill);
    }

    private void begin(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        threads.add(thread);
        thread.start();
    }

    private ChildProcess start(int number) {
        try {
            return orders.start(
                    home,
                    number,
                    "group.protocol=streams",
                    "commit.interval.ms=" + COMMIT_INTERVAL.toMillis(),
                    "replication.factor=" + cluster.replicas(),
                    "topic.min.insync.replicas=" + cluster.majority());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void order() {
        Map<String, Object> patient = Map.of("max.block.ms", 900_000, "delivery.timeout.ms", 900_000);
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), patient)) {
            while (!stopping) {
                sent.addAll(orders.write(written.getAndIncrement(), producer));
                Await.passing(PAUSE);
            }
        }
        for (Future<RecordMetadata> record : sent) {
            try {
                record.get();
            } catch (ExecutionException | InterruptedException failed) {
                unwritten = failed.toString();
            }
        }
    }

    private void kill() {
        long bornNanos = System.nanoTime();
        while (!stopping) {
            Await.passing(PAUSE);
            if (System.nanoTime() - bornNanos > LIFE.toNanos()) {
                int number = kills++ % INSTANCES;
                killNow(instances.get(number));
                instances.set(number, start(number));
                bornNanos = System.nanoTime();
            }
        }
    }

    private static void killNow(ChildProcess instance) {
        try {
            instance.kill();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops ordering, waits until all orders are worked off, and compares; once every node is there. */
    Verdict stopAndJudge() throws Exception {
        stop();
        if (!unwritten.isEmpty()) {
            throw new AssertionError(
                    "an order could not be written, so nobody knows what should come out: " + unwritten);
        }
        List<Violation> violations = new ArrayList<>();
        Map<String, List<String>> expected = Orders.expected(written.get());
        try {
            Await.until(
                    "all orders are counted", PATIENCE, () -> orders.results().equals(expected));
        } catch (AssertionError never) {
            violations.add(new Violation(Kind.LOST, TOPICS.results(), difference(expected, orders.results())));
            Files.writeString(
                    home.resolve("said"),
                    String.join(
                            "\n", instances.stream().map(ChildProcess::story).toList()));
        }
        System.out.printf(
                "%s orders through an application whose instances were killed %s times%n", written.get(), kills);
        return new Verdict(written.get(), Map.of(), List.of()).and(violations);
    }

    private static String difference(Map<String, List<String>> expected, Map<String, List<String>> found) {
        return expected.keySet().stream()
                .filter(key -> !expected.get(key).equals(found.get(key)))
                .limit(3)
                .map(key -> key + " is " + found.get(key) + " instead of " + expected.get(key))
                .toList()
                .toString();
    }

    private void stop() {
        stopping = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
        instances.forEach(ChildProcess::close);
    }
}
