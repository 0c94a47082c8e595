package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Nodes that left the cluster of this one: members of Hazelcast that run, and processes that only seem to. */
class SplitBrainDetectorTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ManualClock clock = new ManualClock(0);
    private final Queue<String> told = new ConcurrentLinkedQueue<>();
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private static InetSocketAddress running;
    private static HazelcastNode other;

    @BeforeAll
    static void startAnotherNode() throws IOException {
        int port = FreePorts.next();
        running = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        other = HazelcastNode.start(
                new ClusterSettings(
                        2,
                        new UUID(2, 2),
                        "other-" + port,
                        "127.0.0.1",
                        port,
                        List.of("127.0.0.1:" + port),
                        Optional.empty()),
                SystemClock.INSTANCE);
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @AfterAll
    static void stopIt() {
        other.close();
    }

    @Test
    void tellsOfOthersThatAnswerForLongAndAreNoMembers() {
        SplitBrainDetector watch = watch(1, Set.of(running));

        look(watch);
        clock.advanceMs(PATIENCE.toMillis() - 1);
        look(watch);
        assertThat(told).isEmpty();
        clock.advanceMs(1);
        look(watch);

        assertThat(told).singleElement().asString().contains("1 brokers are reachable");
    }

    @Test
    void takesNodesThatAreDownForNoSide() {
        InetSocketAddress down = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next());
        SplitBrainDetector watch = watch(1, Set.of(running, down));

        look(watch);
        clock.advanceMs(PATIENCE.toMillis());
        look(watch);

        assertThat(told).hasSize(1);
    }

    @Test
    void staysWhereMostNodesAre() {
        SplitBrainDetector watch = watch(2, Set.of(running));

        look(watch);
        clock.advanceMs(PATIENCE.toMillis());
        look(watch);

        assertThat(told).isEmpty();
    }

    @Test
    void takesAProcessThatOnlyAcceptsConnectionsForAbsent() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            SplitBrainDetector watch = watch(1, Set.of((InetSocketAddress) frozen.getLocalSocketAddress()));

            look(watch);
            clock.advanceMs(PATIENCE.toMillis());
            look(watch);

            assertThat(told).isEmpty();
        }
    }

    private void look(SplitBrainDetector watch) {
        Promise<Void> looked = Promise.promise();
        context.runOnContext(now -> watch.check().onComplete(looked));
        HostedNode.await(looked.future());
    }

    private SplitBrainDetector watch(int members, Set<InetSocketAddress> departed) {
        return new SplitBrainDetector(
                vertx,
                () -> members,
                () -> departed,
                clock,
                PATIENCE,
                told::add,
                address -> MemberProbe.of(address, Optional.empty()) == MemberProbe.ANSWERED);
    }
}
