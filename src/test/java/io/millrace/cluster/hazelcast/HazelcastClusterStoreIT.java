package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.store.CommitUnknownException;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes' metadata over real Hazelcast instances in one process: what is committed stays, whoever is killed. */
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class HazelcastClusterStoreIT {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Integer, ClusterProcess> processes = new TreeMap<>();
    private final List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
    private final Path dir;
    private long claimed;

    HazelcastClusterStoreIT(@TempDir Path dir) {
        this.dir = dir;
    }

    @AfterEach
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void close() throws Exception {
        timed("end of all", () -> kill(processes.keySet()));
        threads.shutdownNow();
    }

    @Test
    void whatIsCommittedSurvivesTheDeathOfOneOfTwoAndOfAllNodes() throws Exception {
        timed("start of all", () -> start(Set.of(1, 2, 3)));
        for (ClusterProcess process : processes.values()) {
            process.register();
        }
        commitOn(1);
        latencies();

        kill(Set.of(1));
        timed("commit after one was killed", () -> commitOn(2));
        timed("return of one", () -> start(Set.of(1)));
        commitOn(1);

        kill(Set.of(1, 2));
        timed("return of two", () -> start(Set.of(1, 2)));
        commitOn(3);

        kill(Set.of(1, 2, 3));
        timed("return of all", () -> start(Set.of(3, 2, 1)));
        commitOn(2);

        for (ClusterProcess process : processes.values()) {
            Await.until(
                    "node has the last commit", () -> process.store().state().nextProducerId() == claimed);
            assertThat(process.store().state().image().brokers().keySet()).containsExactlyInAnyOrder(1, 2, 3);
        }
    }

    @Test
    void twoOfThreeServeAndTheThirdComesBackWithoutItsDisk() throws Exception {
        start(Set.of(1, 2, 3));
        for (ClusterProcess process : processes.values()) {
            process.register();
        }
        commitOn(1);

        kill(Set.of(1, 2, 3));
        timed("return of two", () -> start(Set.of(2, 3)));
        commitOn(2);
        commitOn(3);
        remove(dir.resolve("node-1"));
        timed("return of the third", () -> start(Set.of(1)));

        commitOn(1);
    }

    @Test
    void aStoppingBrokerWaitsForACommitOnlyWhileItHasAQuorum() throws Exception {
        start(Set.of(1, 2, 3));
        for (ClusterProcess process : processes.values()) {
            process.register();
        }
        HazelcastClusterStore store = process(3).store();
        store.stopWaitingForQuorum();
        commitOn(3);

        kill(Set.of(1, 2));

        assertThatThrownBy(() -> store.commit(
                        List.of(new ProducerIdsAllocated(claimed + 1)),
                        store.state().image().version()))
                .isInstanceOf(CommitUnknownException.class)
                .hasMessageContaining("the broker is shutting down");
    }

    @Test
    void aStandaloneNodeGetsCompanyThatGoesOnWithoutIt() throws Exception {
        try (StandaloneClusterStore alone = StandaloneClusterStore.open(dir.resolve("node-1"), 1)) {
            alone.commit(List.of(new ClusterIdSet("first"), new ProducerIdsAllocated(++claimed)), 0);
            alone.commit(List.of(new BrokerRegistered(new BrokerRegistration(1, List.of(), Optional.empty()))), 1);
        }

        start(Set.of(1));
        commitOn(1);
        start(Set.of(2, 3));
        process(2).register();
        process(3).register();
        kill(Set.of(1));

        commitOn(3);
        assertThat(process(2).store().state().image().clusterId()).isEqualTo("first");
    }

    @Test
    void theNewestCommitOfALogFromBeforeElectionsSurvivesOnTwoOfThreeNodes() throws Exception {
        Set<Integer> voters = Set.of(1, 2, 3);
        Entry first = new Entry(new EntryId(1, 1, 1, 1), EntryId.NONE, voters, List.of());
        Entry newest =
                new Entry(new EntryId(1, 2, 2, 1), first.id(), voters, List.of(new ProducerIdsAllocated(++claimed)));
        for (int node : voters) {
            try (FileMetadataLog log = FileMetadataLog.open(dir.resolve("node-" + node))) {
                log.recordVote(1);
                log.append(first);
                if (node != 1) {
                    log.append(newest);
                }
            }
        }
        start(Set.of(1, 3));
        assertThat(process(1).store().state().nextProducerId()).isEqualTo(claimed);
        commitOn(3);
        start(Set.of(2), five(), ClusterProcess::start);

        commitOn(2);
    }

    @Test
    void threeNodesWithListsOfThreeTakeTwoMoreWithListsOfFive() throws Exception {
        List<Integer> five = five();
        start(Set.of(1, 2, 3));
        for (ClusterProcess process : processes.values()) {
            process.register();
        }

        timed("two more", () -> start(Set.of(4, 5), five, ClusterProcess::start));
        process(4).register();
        process(5).register();
        kill(Set.of(1));
        timed("return of one with the longer list", () -> start(Set.of(1), five, ClusterProcess::start));
        kill(Set.of(2, 3));

        commitOn(1);
        start(Set.of(2, 3));
        commitOn(2);
    }

    /** A longer list of addresses. */
    private List<Integer> five() {
        return Stream.concat(ports.stream(), Stream.of(FreePorts.next(), FreePorts.next()))
                .toList();
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private ClusterProcess process(int node) {
        return Objects.requireNonNull(processes.get(node));
    }

    private void commitOn(int node) {
        ClusterProcess process = process(node);
        assertThat(process.store().state().nextProducerId()).isLessThanOrEqualTo(claimed);
        process.commit(new ProducerIdsAllocated(++claimed));
        assertThat(process.store().state().nextProducerId()).isEqualTo(claimed);
    }

    private void latencies() {
        long[] nanos = new long[500];
        for (int i = 0; i < nanos.length; i++) {
            long begin = System.nanoTime();
            commitOn(1);
            nanos[i] = System.nanoTime() - begin;
        }
        Arrays.sort(nanos);
        System.out.printf("commit p50 %s us, p99 %s us%n", nanos[250] / 1000, nanos[495] / 1000);
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void timed(String what, Step step) throws Exception {
        long begin = System.nanoTime();
        step.run();
        System.out.printf("%s: %s ms%n", what, (System.nanoTime() - begin) / 1_000_000);
    }

    private interface Launch {
        ClusterProcess of(int node, List<Integer> ports, Path directory) throws IOException;
    }

    private void start(Set<Integer> nodes) throws Exception {
        start(nodes, ClusterProcess::start);
    }

    private void start(Set<Integer> nodes, Launch launch) throws Exception {
        start(nodes, ports, launch);
    }

    private void start(Set<Integer> nodes, List<Integer> ports, Launch launch) throws Exception {
        Map<Integer, Future<ClusterProcess>> starting = new TreeMap<>();
        for (int node : nodes) {
            Callable<ClusterProcess> start = () -> launch.of(node, ports, dir.resolve("node-" + node));
            starting.put(node, threads.submit(start));
        }
        for (Map.Entry<Integer, Future<ClusterProcess>> one : starting.entrySet()) {
            processes.put(one.getKey(), one.getValue().get());
        }
    }

    private void kill(Set<Integer> nodes) throws Exception {
        timed("death of " + nodes, () -> together(nodes, node -> process(node).kill()));
        processes.keySet().removeAll(Set.copyOf(nodes));
    }

    private interface OnNode {
        void run(int node) throws Exception;
    }

    private void together(Set<Integer> nodes, OnNode action) throws Exception {
        List<Future<?>> running = new ArrayList<>();
        for (int node : Set.copyOf(nodes)) {
            running.add(threads.submit(() -> {
                action.run(node);
                return node;
            }));
        }
        for (Future<?> one : running) {
            one.get();
        }
    }
}
