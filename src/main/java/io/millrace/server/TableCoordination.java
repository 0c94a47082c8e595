package io.millrace.server;

import io.millrace.common.config.GroupConfig.InternalTopic;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.ShardHosts;
import io.millrace.feature.iceberg.coordinator.TableCoordinator;
import io.millrace.feature.iceberg.coordinator.TableEvent;
import io.millrace.feature.iceberg.coordinator.TableEventCodec;
import io.millrace.feature.iceberg.runtime.TableShards;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.service.InternalTopicService;
import io.vertx.core.Future;

/**
 * Wires the table coordinator of a broker, which tracks the files that make up each topic's table. Used only during
 * broker startup.
 */
final class TableCoordination {
    private static final int COMMIT_TIMEOUT_MS = 5_000;
    private static final int LOAD_BUFFER_BYTES = 4 << 20;
    /** Tables are distributed across the leaders of these shards. */
    private static final int SHARDS = 8;

    private final BrokerContext node;
    private final ClusterView cluster;
    private final CoordinatorHosting<TableEvent> hosting;

    TableCoordination(BrokerContext node, ShardHosts hosts, ClusterView cluster) {
        this.node = node;
        this.cluster = cluster;
        CoordinatorKind<TableEvent> kind = new CoordinatorKind<>(
                InternalTopics.TABLES,
                TableCoordinator::new,
                new TableEventCodec(),
                Effects.NONE,
                COMMIT_TIMEOUT_MS,
                LOAD_BUFFER_BYTES);
        this.hosting = hosts.of(kind);
    }

    /** Returns the image listener, to be registered after partition hosting. */
    ImageListener listener() {
        return hosting;
    }

    Future<Void> start() {
        return hosting.start(1);
    }

    Future<Void> stop() {
        return hosting.stop();
    }

    /** The internal topic has the same durability as the offsets topic. */
    TableShards shards(InternalTopicService topics) {
        InternalTopic groups = node.config().groups().offsetsTopic();
        InternalTopic wanted = new InternalTopic(
                SHARDS, groups.replicationFactor(), groups.segmentBytes(), groups.minInSyncReplicas());
        return new TableShards(cluster, hosting.directory(), topics, wanted, node.nodeId());
    }
}
