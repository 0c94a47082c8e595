package io.millrace.partition;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.PartitionFootprint;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.partition.hosting.PartitionReconciler;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.housekeeping.PartitionAccounting;
import io.millrace.testkit.Schedulers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionReconcilerTest {
    private static final TopicId ID = new TopicId(1, 2);
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);

    private final Vertx vertx = Vertx.vertx();
    private final Context control = vertx.getOrCreateContext();
    private final HostedPartitions hosted = new HostedPartitions();
    private final HeapAccount account = HeapBudget.ofThisJvm().account(HeapUse.PARTITIONS);
    private final PartitionAccounting accounting = new PartitionAccounting(account, 1);
    private final List<PartitionRegistration> partitions = new ArrayList<>();
    private final LogManager logs;
    private final PartitionVerticles verticles;
    private final PartitionReconciler reconciler;
    private ClusterImage image = image(List.of());

    PartitionReconcilerTest(@TempDir Path dir) throws IOException {
        BrokerConfig config =
                BrokerConfig.defaults().with("log.dirs", dir.toString()).with("partition.instances", "2");
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE);
        verticles = new PartitionVerticles(
                vertx, Schedulers.on(vertx), config, SystemClock.INSTANCE, hosted, name -> control);
        await(verticles.start());
        reconciler = new PartitionReconciler(
                vertx,
                1,
                logs,
                hosted,
                verticles,
                (seen, topic) -> TopicConfig.of(config, topic.overrides()),
                List.of());
    }

    @AfterEach
    void close() throws IOException {
        await(reconciler.stop());
        await(verticles.stop());
        await(vertx.close());
        logs.close();
    }

    @Test
    void anIsrChangeDoesNotWaitForTheOtherPartitionsOfItsTopic() {
        growTo(10);
        HostedPartition changed = partition(0);
        HostedPartition other = hosted.all().stream()
                .filter(candidate -> candidate.owner() != changed.owner())
                .findAny()
                .orElseThrow();
        Semaphore stall = new Semaphore(0);
        other.command(writer -> stall.acquireUninterruptibly());

        try {
            changeIsr();
        } finally {
            stall.release();
        }

        PartitionRegistration applied =
                await(changed.call(control, writer -> changed.leadership().registration()));
        assertThat(applied.isr()).containsExactly(1, 2);
    }

    @Test
    void anIsrChangeAllocatesTheSameInATopicTenTimesAsLarge() {
        growTo(6);
        long few = allocationOfIsrChange();
        growTo(60);

        long many = allocationOfIsrChange();

        assertThat(many).isLessThan(few * 3 / 2);
    }

    @Test
    void aConfigChangeReachesEveryPartition() {
        growTo(4);

        publish(Map.of("retention.ms", "1234"));

        assertThat(hosted.all()).hasSize(4).allMatch(one -> one.log().config().retentionMs() == 1234);
    }

    @Test
    void removesOnlyTheReassignedReplicaAndAccountsForIt() {
        growTo(2);
        growTo(4);
        partitions.set(1, new PartitionRegistration(1, 2, 1, 1, List.of(2, 3), List.of(2, 3)));

        publish(Map.of());

        assertThat(hosted.all())
                .extracting(one -> one.topicPartition().partition())
                .containsExactly(0, 2, 3);
        assertThat(account.usedBytes())
                .isEqualTo(PartitionFootprint.of(image.topic(ID).orElseThrow(), 1));
        apply(image(List.of()));
        assertThat(hosted.all()).isEmpty();
        assertThat(account.usedBytes()).isZero();
    }

    /** Returns the least of several runs, because the first ones load classes. */
    private long allocationOfIsrChange() {
        long leastBytes = Long.MAX_VALUE;
        for (int run = 0; run < 5; run++) {
            long before = allocatedOnControl();
            changeIsr();
            leastBytes = Math.min(leastBytes, allocatedOnControl() - before);
        }
        return leastBytes;
    }

    private long allocatedOnControl() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return await(Future.future(
                bytes -> control.runOnContext(ignored -> bytes.complete(threads.getCurrentThreadAllocatedBytes()))));
    }

    private void changeIsr() {
        int partitionEpoch = partitions.get(0).partitionEpoch() + 1;
        List<Integer> isr = partitionEpoch % 2 == 0 ? REPLICAS : List.of(1, 2);
        partitions.set(0, new PartitionRegistration(0, 1, 0, partitionEpoch, REPLICAS, isr));
        publish(Map.of());
    }

    private void growTo(int count) {
        IntStream.range(partitions.size(), count)
                .forEach(index -> partitions.add(new PartitionRegistration(index, 1, 0, 0, REPLICAS, REPLICAS)));
        publish(Map.of());
    }

    private HostedPartition partition(int index) {
        return hosted.find(ID, index).orElseThrow();
    }

    private void publish(Map<String, String> overrides) {
        apply(image(List.of(new TopicRegistration(ID, "orders", overrides, partitions))));
    }

    private void apply(ClusterImage next) {
        MetadataDelta delta = MetadataDelta.between(image, next);
        image = next;
        await(accounting.onImage(delta));
        await(reconciler.onImage(delta));
    }

    private static ClusterImage image(List<TopicRegistration> topics) {
        return new ClusterImage(
                "test-cluster",
                1,
                1,
                Map.of(),
                topics.isEmpty() ? Map.of() : Map.of("orders", topics.get(0)),
                topics.isEmpty() ? Map.of() : Map.of(ID, topics.get(0)),
                DynamicConfigs.NONE);
    }
}
