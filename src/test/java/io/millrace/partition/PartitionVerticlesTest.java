package io.millrace.partition;

import static io.millrace.testkit.HostedNode.await;
import static io.millrace.testkit.HostedNode.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.partition.service.AppendReply;
import io.millrace.testkit.Await;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class PartitionVerticlesTest {
    private static final int PARTITIONS = 12;
    private static final int TIMEOUT_MS = 60_000;

    private final GatedDisk disk = new GatedDisk();
    private final Semaphore blocked = new Semaphore(0);
    private HostedNode node;
    private TopicId topic;
    private boolean stopped;

    @BeforeEach
    void deploy(Vertx vertx, @TempDir Path dir) throws IOException {
        node = new HostedNode(vertx, dir, 2, disk);
        topic = node.createTopic("orders", PARTITIONS, Map.of());
    }

    @AfterEach
    void close() throws IOException {
        blocked.release();
        disk.letForcesThrough();
        if (stopped) {
            node.logs.close();
        } else {
            node.close();
        }
    }

    private HostedPartition partition(int number) {
        return node.directory.find(topic, number).orElseThrow();
    }

    private Future<Thread> threadOf(int partition) {
        Promise<Thread> thread = Promise.promise();
        partition(partition).command(writer -> thread.complete(Thread.currentThread()));
        return thread.future();
    }

    private Set<Thread> threads() {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> await(threadOf(partition)))
                .collect(Collectors.toSet());
    }

    @Test
    void eachInstanceStaysOnItsOwnThread() {
        Set<Thread> threads = threads();

        assertThat(threads).hasSize(2).allMatch(thread -> thread.getName().startsWith("millrace-partitions-"));
        assertThat(threads()).isEqualTo(threads);
    }

    @Test
    void anAppendCompletesOnTheCallersContext(Vertx vertx, VertxTestContext test) {
        Context caller = vertx.getOrCreateContext();

        caller.runOnContext(ignored -> node.append(topic, 0, -1, TIMEOUT_MS)
                .onComplete(test.succeeding(outcome -> test.verify(() -> {
                    assertThat(outcome).isInstanceOf(Outcome.Done.class);
                    assertThat(Vertx.currentContext()).isSameAs(caller);
                    test.completeNow();
                }))));
    }

    @Test
    void aBlockedInstanceDoesNotDelayTheOthers(VertxTestContext test) {
        int elsewhere = IntStream.range(0, PARTITIONS)
                .filter(number -> partition(number).owner() != partition(0).owner())
                .findFirst()
                .orElseThrow();
        partition(0).command(writer -> blocked.acquireUninterruptibly());
        Await.until("the instance is blocked", blocked::hasQueuedThreads);
        Future<Outcome<AppendReply>> delayed = node.append(topic, 0, -1, TIMEOUT_MS);

        node.append(topic, elsewhere, -1, TIMEOUT_MS)
                .onComplete(test.succeeding(outcome -> test.verify(() -> {
                    assertThat(outcome).isInstanceOf(Outcome.Done.class);
                    assertThat(delayed.isComplete()).isFalse();
                    test.completeNow();
                })));
    }

    @Test
    void aBlockedInstanceReportsNoProgressUntilItResumes() {
        PartitionOwner owner = partition(0).owner();
        PartitionOwner other =
                node.verticles.owners().get(1 - node.verticles.owners().indexOf(owner));
        partition(0).command(writer -> blocked.acquireUninterruptibly());
        Await.until("the instance is blocked", blocked::hasQueuedThreads);
        long stalledAt = owner.progress();
        long otherAt = other.progress();

        Await.until("the other instance has made progress", () -> other.progress() >= otherAt + 2);

        assertThat(owner.progress()).isEqualTo(stalledAt);
        blocked.release();
        Await.until("the instance makes progress again", () -> owner.progress() >= stalledAt + 2);
    }

    @Test
    void resizingKeepsTheOrderOfPendingAppends() {
        List<Future<Outcome<AppendReply>>> appends = new ArrayList<>();
        List<Future<Void>> resizes = new ArrayList<>();
        for (int instances : new int[] {4, 1, 3}) {
            resizes.add(node.verticles.resize(instances));
            for (int partition = 0; partition < PARTITIONS; partition++) {
                appends.add(node.append(topic, partition, -1, TIMEOUT_MS));
            }
        }

        await(Future.all(resizes));

        for (int i = 0; i < appends.size(); i++) {
            assertThat(value(await(appends.get(i))).baseOffset()).isEqualTo(i / PARTITIONS);
        }
        assertThat(threads()).hasSize(3);
    }

    @Test
    void stoppingCompletesThePendingAppendsFirst(VertxTestContext test) {
        disk.holdForces();
        Future<Outcome<AppendReply>> flushing = node.append(topic, 0, -1, TIMEOUT_MS);
        disk.awaitHeldForce();
        Future<Outcome<AppendReply>> queued = node.append(topic, 0, -1, TIMEOUT_MS);

        stopped = true;
        Future<Void> stop = node.verticles.stop();
        assertThat(stop.isComplete()).isFalse();
        disk.letForcesThrough();

        stop.map(done -> partition(0).log().flushedEnd().offset())
                .compose(flushed -> Future.all(flushing, queued).map(flushed))
                .onComplete(test.succeeding(flushed -> test.verify(() -> {
                    assertThat(flushed).isEqualTo(2);
                    assertThat(List.of(flushing.result(), queued.result())).allMatch(Outcome.Done.class::isInstance);
                    test.completeNow();
                })));
    }
}
