package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.partition.impl.StuckMigration;
import com.hazelcast.spi.exception.PartitionMigratingException;
import io.millrace.cluster.hazelcast.failure.StuckPromotionDetector;
import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hazelcast members in one process, over loopback. */
@Tag("slow")
@Tag("long")
class HazelcastNodeTest {

    private final List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
    private final List<HazelcastNode> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(HazelcastNode::close);
    }

    @Test
    void nodesSeeEachOthersNumbersAndIncarnationsComeAndGo() throws IOException {
        HazelcastNode first = start(1, 0, new UUID(1, 1));
        AtomicInteger changes = new AtomicInteger();
        first.membership().onChange(changes::incrementAndGet);

        HazelcastNode second = start(2, 1, new UUID(2, 2));
        Await.until(
                "both see the same",
                () -> first.membership().members().equals(second.membership().members()));
        second.close();

        Await.until("it is gone", () -> first.membership().members().keySet().equals(Set.of(1)));
        Await.until("both changes were told", () -> changes.get() >= 2);
    }

    @Test
    void keepsNoPartitionTableForAMemberThatHasLeft() throws IOException {
        HazelcastNode first = start(1, 0, new UUID(1, 1));
        HazelcastNode second = start(2, 1, new UUID(2, 2));
        Await.until("both are members", () -> first.membership().members().size() == 2);
        first.instance().getMap("assigns the partitions").put("key", "value");

        second.terminate();

        Await.until("the member has left", () -> !first.membership().departed().isEmpty());
        var partitions = ((HazelcastInstanceProxy) first.instance()).getOriginal().node.partitionService;
        Await.until(
                "its partition table is deleted",
                () -> partitions.getPartitionStateManager().snapshots().isEmpty());
    }

    /** Only the first kind goes away by another start. */
    @Test
    void tellsMembersThatSortThemselvesOutFromWhatAPersonHasToMend() {
        Exception migrating = new PartitionMigratingException(null, 15, "PutOperation", "multiMapService");

        assertThat(HazelcastNode.isRegrouping(migrating)).isTrue();
        assertThat(HazelcastNode.isRegrouping(new IOException("The port is in use", migrating)))
                .isFalse();
    }

    @Test
    void nodesFindEachOtherByNames() throws IOException {
        assertFindEachOther("127.0.0.1", "localhost", "nobody.invalid:1");
    }

    @Test
    void nodesFindEachOtherByAddressesOfTheSixthVersion() throws IOException {
        assertFindEachOther("::1", "[::1]", "[::1]:1");
    }

    private void assertFindEachOther(String host, String name, String nobody) throws IOException {
        List<String> seeds = List.of(nobody, name + ":" + ports.get(0), name + ":" + ports.get(1));

        HazelcastNode first = start(1, host, ports.get(0), new UUID(1, 1), seeds);
        HazelcastNode second = start(2, host, ports.get(1), new UUID(2, 2), seeds);

        for (HazelcastNode node : List.of(first, second)) {
            Await.until("one sees the other", () -> node.membership().members().size() == 2);
        }
    }

    @Test
    void nodesWhoseListsDoNotNameEachOtherMeetWhereTheyWereBefore(@TempDir Path directory) throws IOException {
        KnownPeersFile.load(directory).update(Map.of(1, "127.0.0.1:" + ports.get(0), 7, "127.0.0.1:1"), Set.of(1, 2));
        KnownPeersFile known = KnownPeersFile.load(directory);

        HazelcastNode first = start(alone(1, Optional.empty()));
        HazelcastNode second = start(alone(2, Optional.of(known)));

        Await.until("one sees the other", () -> first.membership().members().size() == 2);
        known.update(second.membership().peerAddresses(), Set.of(1, 2, 3));
        assertThat(KnownPeersFile.load(directory).addresses()).containsExactly("127.0.0.1:" + ports.get(0));
    }

    @Test
    void aNodeThatBeganAloneSeesThatAYoungerMemberOfAnotherClusterIsNamedByItsList() throws IOException {
        List<String> places = ports.stream().map(port -> "127.0.0.1:" + port).toList();
        HazelcastNode alone =
                start(2, "127.0.0.1", ports.get(1), new UUID(2, 2), List.of(places.get(1), places.get(2)));
        assertThat(alone.seedInOtherCluster()).isEmpty();

        start(alone(1, Optional.empty()));
        HazelcastNode younger =
                start(3, "127.0.0.1", ports.get(2), new UUID(3, 3), List.of(places.get(2), places.get(0)));

        assertThat(younger.membership().members()).containsOnlyKeys(1, 3);
        assertThat(alone.seedInOtherCluster())
                .contains(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(2)));
        assertThat(younger.seedInOtherCluster()).isEmpty();
    }

    private ClusterSettings alone(int nodeId, Optional<KnownPeersFile> met) {
        int port = ports.get(nodeId - 1);
        return new ClusterSettings(
                nodeId,
                new UUID(nodeId, nodeId),
                "test-" + ports,
                "127.0.0.1",
                port,
                List.of("127.0.0.1:" + port),
                Optional.empty(),
                Optional.empty(),
                met,
                3,
                BrokerConfig.defaults().cluster().failureDetection());
    }

    @Test
    void aClusterIsFoundedOnlyWhereAllAreThatTheListNames() throws IOException {
        HazelcastNode first = start(1, 0, new UUID(1, 1));
        start(2, 1, new UUID(2, 2));
        List<String> seeds = ports.stream().map(number -> "127.0.0.1:" + number).toList();
        start(4, "127.0.0.1", FreePorts.next(), new UUID(4, 4), seeds);
        Await.until(
                "they have found each other", () -> first.membership().members().size() == 3);

        assertThat(first.initialVoters().describeMissing(Set.of(1, 2)))
                .contains("3 brokers are required", seeds.toString());
        assertThat(first.initialVoters().describeMissing(Set.of(1, 2, 4))).contains("127.0.0.1:" + ports.get(2));
        start(3, 2, new UUID(3, 3));
        Await.until("the last one has come", () -> first.membership().members().size() == 4);
        assertThat(first.initialVoters().describeMissing(Set.of(1, 2, 3))).isEmpty();
    }

    @Test
    void twoNamesOfOneNodeAreToldOfWhenNodesAreMissing() throws IOException {
        HazelcastNode node = start(
                1,
                "127.0.0.1",
                ports.get(0),
                new UUID(1, 1),
                List.of("127.0.0.1:" + ports.get(0), "localhost:" + ports.get(0), "127.0.0.1:1"));

        assertThat(node.initialVoters().describeMissing(Set.of(1)))
                .endsWith(
                        "where 127.0.0.1:%1$s and localhost:%1$s resolve to the same address".formatted(ports.get(0)));
    }

    @Test
    void aSecondNodeOfTheSameNumberIsRefusedWithASentence() throws IOException {
        start(1, 0, new UUID(1, 1));

        ClusterSettings duplicate = settings(1, 1, new UUID(9, 9));

        assertThatThrownBy(() -> nodes.add(HazelcastNode.start(duplicate, new FastClock())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Node ID 1 is already in use");
    }

    @Test
    void aPortInUseIsRefusedWithASentence() throws IOException {
        start(1, 0, new UUID(1, 1));

        assertThatThrownBy(() -> start(2, 0, new UUID(2, 2)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cluster.listen");
    }

    @Test
    void aTakeoverOfPartitionsIsSeenAsLongAsItIsUnderWay() throws IOException {
        HazelcastNode node = start(1, 0, new UUID(1, 1));
        assertThat(StuckPromotionDetector.isPromoting(node.instance())).isFalse();
        assertThat(StuckPromotionDetector.isPromoting(node.instance())).isFalse();

        StuckMigration.beginTakeover(node.instance());

        assertThat(StuckPromotionDetector.isPromoting(node.instance())).isTrue();
    }

    @Test
    void aNodeThatTookTheOthersForGoneFindsBackWhateverItsPartitionsDo() throws IOException {
        HazelcastNode alone = startThree();
        StuckMigration.begin(alone.instance());

        suspectAll(alone);

        Await.until("it is alone", () -> alone.membership().members().size() == 1);
        awaitThree();
    }

    @Test
    void aNodeThatTheOthersCannotTakeBackWantsToStartAgain() throws IOException {
        HazelcastNode alone = startThree();
        Vertx vertx = Vertx.vertx();
        try {
            alone.keepReachable(vertx, Duration.ofSeconds(1));

            Await.until("it is alone, and takes nobody", () -> isFrozenAlone(alone));

            assertThat(HostedNode.await(alone.restartRequested())).contains("2 brokers are reachable");
            assertThat(alone.isRunning()).isFalse();
        } finally {
            vertx.close().await();
        }
    }

    /** Starts three nodes that know each other, and returns the last one. */
    private HazelcastNode startThree() throws IOException {
        start(1, 0, new UUID(1, 1));
        start(2, 1, new UUID(2, 2));
        HazelcastNode last = start(3, 2, new UUID(3, 3));
        awaitThree();
        return last;
    }

    private void awaitThree() {
        Await.until(
                "they have found each other",
                () -> nodes.stream()
                        .allMatch(node -> node.membership().members().size() == 3));
    }

    /** Not while partitions move, or the node takes the place of the master. */
    private static boolean isFrozenAlone(HazelcastNode node) {
        suspectAll(node);
        try {
            node.instance().getCluster().changeClusterState(ClusterState.FROZEN);
            return node.membership().members().size() == 1;
        } catch (IllegalStateException busy) {
            return false;
        }
    }

    @Test
    void aStuckMergeDoesNotBlockAStop() throws Exception {
        HazelcastNode node = start(1, 0, UUID.randomUUID());

        duringStuckMerge(node, () -> {
            node.close(Duration.ofMillis(1));

            assertThat(node.isRunning()).isFalse();
        });
    }

    @Test
    void aStuckMergeDoesNotBlockARestart() throws Exception {
        HazelcastNode node = start(1, 0, UUID.randomUUID());
        Vertx vertx = Vertx.vertx();

        duringStuckMerge(node, () -> {
            node.terminateAndRestart(vertx, "of a test");

            assertThat(node.restartRequested().await()).isEqualTo("of a test");
            node.close(Duration.ofDays(1));
            assertThatCode(() -> start(1, 0, UUID.randomUUID())).doesNotThrowAnyException();
        });
        vertx.close().await();
    }

    /** Holds the lock under which Hazelcast merges. The member is stopped on other threads. */
    private static void duringStuckMerge(HazelcastNode node, Runnable test) {
        ((HazelcastInstanceProxy) node.instance())
                .getOriginal()
                .getLifecycleService()
                .runUnderLifecycleLock(test);
    }

    /** Has a node take all others for gone, as after a long pause. */
    private static void suspectAll(HazelcastNode node) {
        ClusterServiceImpl cluster =
                ((HazelcastInstanceProxy) node.instance()).getOriginal().node.getClusterService();
        for (Member member : cluster.getMembers()) {
            if (!member.localMember()) {
                cluster.suspectMember(member, "as a test wants it", true);
            }
        }
    }

    private HazelcastNode start(int nodeId, int port, UUID incarnation) throws IOException {
        return start(settings(nodeId, port, incarnation));
    }

    private ClusterSettings settings(int nodeId, int port, UUID incarnation) {
        List<String> seeds = ports.stream().map(number -> "127.0.0.1:" + number).toList();
        return new ClusterSettings(
                nodeId, incarnation, "test-" + ports, "127.0.0.1", ports.get(port), seeds, Optional.empty());
    }

    private HazelcastNode start(int nodeId, String host, int port, UUID incarnation, List<String> seeds)
            throws IOException {
        return start(new ClusterSettings(nodeId, incarnation, "test-" + ports, host, port, seeds, Optional.empty()));
    }

    private HazelcastNode start(ClusterSettings settings) throws IOException {
        HazelcastNode node = HazelcastNode.start(settings, SystemClock.INSTANCE);
        nodes.add(node);
        return node;
    }

    /** Runs twenty times as fast as real time, which shortens the wait for an older duplicate to leave. */
    private static final class FastClock implements Clock {
        private final long startNanos = System.nanoTime();

        @Override
        public long nowMs() {
            return System.currentTimeMillis();
        }

        @Override
        public long nowNanos() {
            return 20 * (System.nanoTime() - startNanos);
        }
    }
}
