package io.millrace.server.bootstrap;

import io.millrace.common.TopicPartition;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the directories of new replicas durable, which otherwise only their first flush does. An empty log that vanished in a power
 * failure would count as lost. Subscribe it after partition hosting and before {@link TopicInventory}. Stateless.
 */
public final class NewLogFsync implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(NewLogFsync.class);

    private final Vertx vertx;
    private final int nodeId;
    private final LogManager logs;

    public NewLogFsync(Vertx vertx, int nodeId, LogManager logs) {
        this.vertx = vertx;
        this.nodeId = nodeId;
        this.logs = logs;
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
                            .filter(found -> found.flushedEnd().offset() == 0)
                            .ifPresent(created::add);
                }
            }
        }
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
