package io.millrace.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;

/** Elections and restarts. Each method that is not private is the round of one activity. */
final class Disruptions {
    static final String ELECTED = "elected";
    static final int ELECTED_PARTITIONS = 6;

    /** Brokers on a loaded machine raise their failure detection timeout. */
    private static final Duration LONGEST_FAILOVER = Duration.ofMinutes(5);

    private final AgeingCluster cluster;
    private final CheckedRecords records;
    private final Samples samples;
    private final Path copy;

    Disruptions(AgeingCluster cluster, CheckedRecords records, Samples samples, Path copy) {
        this.cluster = cluster;
        this.records = records;
        this.samples = samples;
        this.copy = copy;
    }

    /** Gives new leaders to the partitions of an idle topic, and to one that is being written. */
    void elect(long number, Random random) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        List<Integer> replicas =
                new ArrayList<>(IntStream.rangeClosed(1, cluster.size()).boxed().toList());
        Collections.rotate(replicas, (int) (number % cluster.size()));
        Stream.concat(
                        IntStream.range(0, ELECTED_PARTITIONS).mapToObj(index -> new TopicPartition(ELECTED, index)),
                        Stream.of(CheckedRecords.PARTITIONS.get(random.nextInt(CheckedRecords.PARTITIONS.size()))))
                .forEach(partition -> orders.put(partition, Optional.of(new NewPartitionReassignment(replicas))));
        cluster.admin().alterPartitionReassignments(orders).all().get();
        // A partition keeps its leader while the preferred one is not in the ISR. The elections are counted from the
        // metadata.
        cluster.admin()
                .electLeaders(ElectionType.PREFERRED, orders.keySet())
                .partitions()
                .get();
    }

    /** Measures a restart without ending a lasting process. */
    void restart(long number) throws Exception {
        if (cluster.size() == 1) {
            startCopy();
        } else {
            restartLast(number % 2 == 0);
            if (number % 2 == 0) {
                pauseController();
            }
        }
    }

    /** The files of a suspended process are what a kill would leave. */
    private void startCopy() throws Exception {
        FatJarNode broker = cluster.node(1);
        CheckedRecords.Promise promised;
        FatJarNode spare;
        broker.process().signal("STOP");
        try {
            Await.until(
                    "the broker is suspended",
                    () -> isSuspended(broker.process().pid()));
            promised = records.promise();
            spare = cluster.spareBroker(copy);
            assertThat(ChildProcess.succeeds(
                            "cp",
                            "-a",
                            broker.logDir().toString(),
                            spare.logDir().toString()))
                    .isTrue();
        } finally {
            broker.process().signal("CONT");
        }
        try (spare) {
            start(spare);
            records.verify(spare.bootstrap(), promised);
        }
        TestFiles.removeTree(copy);
    }

    private static boolean isSuspended(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads.toList()) {
                if (!Files.readString(thread.resolve("status")).contains("State:\tT")) {
                    return false;
                }
            }
            return true;
        }
    }

    private void restartLast(boolean kills) throws Exception {
        FatJarNode broker = cluster.node(cluster.size());
        if (kills) {
            broker.process().kill();
        } else {
            broker.process().terminate(Duration.ofMinutes(5));
        }
        start(broker);
        cluster.brokers().awaitInSync(CheckedRecords.RETAINED);
    }

    private void start(FatJarNode broker) throws Exception {
        broker.start();
        Duration cpu = ProcessHandle.of(broker.process().pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
        samples.add("restart, s", "", 10, broker.readySeconds());
        samples.add("restart, CPU s", "", 1.5, cpu.toMillis() / 1e3);
    }

    /** Suspends the controller until it is replaced. It then has to join the cluster again. */
    private void pauseController() throws Exception {
        int paused = controllerSeenBy(1);
        ChildProcess controller = cluster.node(paused).process();
        controller.signal("STOP");
        try {
            Await.until(
                    "another broker is the controller",
                    LONGEST_FAILOVER,
                    () -> {
                        Await.passing(Duration.ofSeconds(1));
                        return controllerSeenBy(paused == 1 ? 2 : 1);
                    },
                    elected -> elected != paused);
        } finally {
            controller.signal("CONT");
        }
    }

    private int controllerSeenBy(int broker) throws IOException {
        return cluster.metadata(broker).state().image().controllerId();
    }
}
