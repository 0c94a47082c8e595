package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.partition.Partition;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationservice.OperationService;
import io.millrace.common.BusAddress;
import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.lang.ref.Cleaner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeAddressCacheTest {
    private static final long PATIENCE_SECONDS = Await.PATIENCE.toSeconds();

    private final int port = FreePorts.next();

    @Test
    void aProcessThatWasKilledGetsNoneOfTheMessagesForTheOneThatTookItsPlace() throws Exception {
        HazelcastNode node = node();
        ClusterManager known = node.clusterManager();
        Vertx vertx = await(Vertx.builder()
                .with(new VertxOptions())
                .withClusterManager(known)
                .buildClustered());
        try {
            Promise<Void> left = Promise.promise();
            known.addRegistration(
                    "node-2", new RegistrationInfo(UUID.randomUUID().toString(), 1, false), left);
            await(left.future());
            await(vertx.eventBus()
                    .consumer("node-2", message -> message.reply("heard"))
                    .completion());

            for (int message = 0; message < 5; message++) {
                assertThat(await(vertx.eventBus()
                                        .request(
                                                "node-2",
                                                "?",
                                                new DeliveryOptions()
                                                        .setSendTimeout(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS))))
                                .body())
                        .isEqualTo("heard");
            }
        } finally {
            await(vertx.close());
            node.close();
        }
    }

    @Test
    void stopsItsEventThreadAfterTheMemberWasTerminated() throws Exception {
        Set<Thread> others = Thread.getAllStackTraces().keySet();
        HazelcastNode node = node();
        NodeAddressCache manager = (NodeAddressCache) node.clusterManager();
        Vertx vertx = await(Vertx.builder().withClusterManager(manager).buildClustered());
        manager.stateChanged(new LifecycleEvent(LifecycleEvent.LifecycleState.MERGED));
        List<Thread> started = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !others.contains(thread) && thread.getName().endsWith("service-event-thread"))
                .toList();
        assertThat(started).isNotEmpty();

        node.terminate();
        await(vertx.close());

        Await.until("the event thread has ended", () -> started.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void aTableThatDoesNotAnswerHoldsUpNeitherMessagesNorTheThreadOfTheirSender() throws Exception {
        HazelcastNode node = node();
        Vertx vertx =
                await(Vertx.builder().withClusterManager(node.clusterManager()).buildClustered());
        CountDownLatch answersAgain = new CountDownLatch(1);
        try {
            String own = BusAddress.of("part", 1) + ".question";
            Promise<Object> published = Promise.promise();
            await(vertx.eventBus()
                    .consumer(own, message -> message.reply("heard"))
                    .completion());
            await(vertx.eventBus()
                    .consumer("news", message -> published.complete(message.body()))
                    .completion());
            holdTables(node, answersAgain);
            Promise<Object> answer = Promise.promise();

            await(vertx.deployVerticle(
                    context -> {
                        vertx.eventBus().request(own, "?").map(Message::body).onComplete(answer);
                        return Future.succeededFuture();
                    },
                    new DeploymentOptions()
                            .setThreadingModel(ThreadingModel.WORKER)
                            .setWorkerPoolName("one thread")
                            .setWorkerPoolSize(1)));
            vertx.eventBus().publish("news", "told");

            assertThat(await(answer.future())).isEqualTo("heard");
            assertThat(await(published.future())).isEqualTo("told");
            assertThatThrownBy(() -> await(vertx.eventBus().request(BusAddress.of("part", 2), "?")))
                    .as("a node that is no member")
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            refused -> assertThat(refused.failureType()).isEqualTo(ReplyFailure.NO_HANDLERS));
        } finally {
            answersAgain.countDown();
            await(vertx.close());
            node.close();
        }
    }

    @Test
    void tablesAreReadAfterGarbageWasCollected() throws Exception {
        HazelcastNode node = node();
        ClusterManager known = node.clusterManager();
        Vertx vertx = await(Vertx.builder().withClusterManager(known).buildClustered());
        try {
            for (int round = 0; round < 3; round++) {
                CountDownLatch cleaned = new CountDownLatch(1);
                Cleaner.create().register(new Object(), cleaned::countDown);
                System.gc();
                assertThat(cleaned.await(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
                Promise<NodeInfo> stranger = Promise.promise();

                known.getNodeInfo(UUID.randomUUID().toString(), stranger);

                assertThatThrownBy(() -> await(stranger.future())).hasMessageContaining("Not a member");
            }
        } finally {
            await(vertx.close());
            node.close();
        }
    }

    @Test
    void aMemberThatHasEndedHasLeft() throws Exception {
        HazelcastNode node = node();
        Vertx vertx =
                await(Vertx.builder().withClusterManager(node.clusterManager()).buildClustered());
        node.instance().getLifecycleService().terminate();
        Promise<Void> left = Promise.promise();

        node.clusterManager().leave(left);

        assertThatCode(() -> await(left.future())).doesNotThrowAnyException();
        await(vertx.close().otherwiseEmpty());
    }

    /** Keeps each thread of Hazelcast that works on tables busy. */
    private static void holdTables(HazelcastNode node, CountDownLatch until) {
        OperationService operations = ((HazelcastInstanceProxy) node.instance())
                .getOriginal()
                .node
                .getNodeEngine()
                .getOperationService();
        for (Partition partition : node.instance().getPartitionService().getPartitions()) {
            operations.execute(new PartitionSpecificRunnable() {
                @Override
                public int getPartitionId() {
                    return partition.getPartitionId();
                }

                @Override
                public void run() {
                    try {
                        until.await();
                    } catch (InterruptedException interrupted) {
                        Thread.currentThread().interrupt();
                    }
                }
            });
        }
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private HazelcastNode node() throws Exception {
        String address = "127.0.0.1:" + port;
        return HazelcastNode.start(
                new ClusterSettings(
                        1, new UUID(1, 1), "test-" + port, "127.0.0.1", port, List.of(address), Optional.empty()),
                SystemClock.INSTANCE);
    }
}
