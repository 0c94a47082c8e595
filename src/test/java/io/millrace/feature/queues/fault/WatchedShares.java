package io.millrace.feature.queues.fault;

import io.millrace.fault.FaultCluster;
import io.millrace.fault.FaultLoads;
import io.millrace.fault.Pace;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** A queue that is worked on all the time, with a record of every step. Owned by one thread; works on threads of its own. */
public final class WatchedShares implements FaultLoads.Load {
    private static final String TOPIC = "jobs";
    private static final String GROUP = "workers";
    private static final int WORKERS = 2;
    private static final int PARTITIONS = 2;
    private static final Duration PAUSE = Pace.of(Duration.ofMillis(100));
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final String bootstrap;
    private final ShareHistory history = new ShareHistory();
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean writing = true;
    private volatile boolean working = true;

    public WatchedShares(FaultCluster cluster) throws Exception {
        this.bootstrap = cluster.bootstrap();
        cluster.createTopics(new NewTopic(TOPIC, PARTITIONS, cluster.replicas())
                .configs(Map.of("min.insync.replicas", cluster.majority())));
        var settings = Stream.of(
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        new ConfigEntry("share.delivery.count.limit", "10"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        try (var admin = cluster.admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), settings))
                    .all()
                    .get();
        }
        begin(this::write);
        for (int worker = 0; worker < WORKERS; worker++) {
            begin(this::work);
        }
    }

    private void begin(Runnable work) {
        Thread thread = new Thread(work, "watched shares " + threads.size());
        threads.add(thread);
        thread.start();
    }

    private void write() {
        try (KafkaProducer<String, String> producer =
                Clients.producer(bootstrap, Map.of("max.block.ms", Pace.CLIENT_PATIENCE_MS))) {
            for (int number = 0; writing; number++) {
                String value = Integer.toString(number);
                var _ = producer.send(new ProducerRecord<>(TOPIC, value, value), (metadata, failure) -> {
                    if (failure == null) {
                        written.add(value);
                    }
                });
                Await.passing(PAUSE);
            }
        }
    }

    /** A worker whose cluster was away for too long ends, and another one takes its place. */
    private void work() {
        while (working) {
            try (ShareWorker worker = new ShareWorker(bootstrap, GROUP, TOPIC, history::add)) {
                while (working) {
                    worker.work();
                }
            } catch (RuntimeException away) {
                Await.passing(PAUSE);
            }
        }
    }

    /** Stops writing, waits until all is settled, and judges; once every node is there. */
    @Override
    public Verdict stopAndJudge() throws InterruptedException {
        writing = false;
        threads.get(0).join();
        List<Violation> violations = new ArrayList<>();
        try {
            Await.until(
                    "every job is done",
                    PATIENCE,
                    () -> history.unanswered(written).isEmpty());
        } catch (AssertionError never) {
            violations.add(new Violation(Kind.LOST, TOPIC, "never settled: " + history.unanswered(written)));
        }
        history.settledTwice().forEach(twice -> violations.add(new Violation(Kind.DUPLICATED, TOPIC, twice)));
        System.out.printf("%s jobs done, %s of them came again%n", written.size(), history.repeated());
        close();
        return new Verdict(written.size(), Map.of(), List.of()).and(violations);
    }

    @Override
    public void close() {
        writing = false;
        working = false;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
