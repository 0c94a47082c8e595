package io.millrace.server.bootstrap;

import io.millrace.common.TopicPartition;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the directories of new replicas durable, which otherwise only their first flush does. An empty log that vanished in a power
 * failure would count as lost. Subscribe it after partition hosting and before {@link TopicInventory}. Images are applied sequentially.
 */
public final class NewLogFsync implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(NewLogFsync.class);

    private final Vertx vertx;
    private final int nodeId;
    private final LogManager logs;

    /** The first image lists every replica as new, although the last process has made these durable. */
    private Set<PartitionLog> closedCleanly;

    public NewLogFsync(Vertx vertx, int nodeId, LogManager logs) {
        this.vertx = vertx;
        this.nodeId = nodeId;
        this.logs = logs;
        this.closedCleanly = logs.stoppedCleanly()
                ? logs.logs().stream()
                        .filter(loaded -> logs.wasCheckpointed(loaded.topicPartition()))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        List<PartitionLog> created = new ArrayList<>();
        for (TopicDelta topic : delta.changedTopics()) {
            for (PartitionRegistration partition : topic.changedPartitions()) {
                if (isLocal(partition)
                        && topic.previous()
                                .flatMap(previous -> previous.partition(partition.partition()))
                                .filter(this::isLocal)
                                .isEmpty()) {
                    logs.log(new TopicPartition(topic.current().name(), partition.partition()))
                            .filter(found -> found.flushedEnd().offset() == 0 && !closedCleanly.contains(found))
                            .ifPresent(created::add);
                }
            }
        }
        closedCleanly = Set.of();
        return created.isEmpty()
                ? Future.succeededFuture()
                : vertx.executeBlocking(
                        () -> {
                            created.forEach(NewLogFsync::fsync);
                            return null;
                        },
                        false);
    }

    private boolean isLocal(PartitionRegistration partition) {
        return partition.replicas().contains(nodeId);
    }

    private static void fsync(PartitionLog created) {
        try {
            created.fsyncNames();
        } catch (IOException failed) {
            log.warn("Cannot fsync {}. The first flush will try again: {}", created.directory(), failed.toString());
        }
    }
}
