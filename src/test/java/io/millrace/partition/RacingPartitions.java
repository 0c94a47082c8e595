package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.log.LogEnvironment;
import io.millrace.log.LogPosition;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.FileOpener;
import io.millrace.log.recovery.LogLoader;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.retention.ReaderHold;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.Completions;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.simulation.disk.MemoryFileSystem;
import io.millrace.simulation.disk.SimulatedDisk;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Schedulers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Two empty partitions, whose snapshots a test publishes in the order that {@link ProgressPublisher} uses. */
public final class RacingPartitions {
    public static final TopicId TOPIC = new TopicId(1, 2);

    public final HostedPartitions hosted = new HostedPartitions();
    private final List<HostedPartition> partitions = new ArrayList<>();

    public RacingPartitions(Vertx vertx, Context context) throws IOException {
        ManualClock clock = new ManualClock(0);
        Path root = new MemoryFileSystem(Map.of("/disk", new SimulatedDisk()), clock).getPath("/disk");
        LogEnvironment environment = LogEnvironment.create(clock, FileOpener.SYSTEM, Integer.MAX_VALUE);
        ReplicaPorts ports = new ReplicaPorts(
                proposal -> Future.failedFuture("no controller"),
                partition -> {},
                (topicId, partition) -> Future.succeededFuture(),
                Optional::empty);
        Flusher flusher = new Flusher(
                new BlockingPool(vertx, "flush", 1), Schedulers.on(vertx).lane("writeback", 1), new FlushMeter());
        PartitionOwner owner = new PartitionOwner(vertx, context, clock, flusher, ports, 30_000);
        for (int index = 0; index < 2; index++) {
            TopicPartition name = new TopicPartition("orders", index);
            PartitionLog log =
                    LogLoader.create(environment, name, TOPIC, root.resolve(name.toString()), TopicConfig.defaults());
            PartitionRegistration registration = new PartitionRegistration(index, 1, 0, 0, List.of(1), List.of(1));
            partitions.add(new HostedPartition(
                    log,
                    new QueueBudget(100, 1 << 20),
                    owner,
                    new PartitionLeadership(1, registration),
                    List.of(),
                    new ReaderHold(0, clock)));
        }
        hosted.add(TOPIC, partitions);
    }

    /** Makes one more record of this size readable. */
    public void advance(int index, int sizeBytes, Completions completions) {
        HostedPartition partition = partitions.get(index);
        PartitionSnapshot before = partition.snapshot();
        LogPosition end =
                new LogPosition(before.logEnd().offset() + 1, 0, before.logEnd().position() + sizeBytes);
        PartitionSnapshot after = new PartitionSnapshot(0, 0, 0, end, end, end, Optional.empty());
        partition.publish(after);
        partition.pendingFetches().wake(before, after, completions);
    }

    public void close(int index, Completions completions) {
        HostedPartition partition = partitions.get(index);
        partition.publish(
                partition.snapshot().withError(new OperationError(OperationError.Reason.NOT_LEADER, "closed")));
        partition.pendingFetches().wakeAll(completions);
    }
}
