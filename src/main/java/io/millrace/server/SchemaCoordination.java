package io.millrace.server;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.config.GroupConfig.InternalTopic;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.ShardHosts;
import io.millrace.feature.schemas.coordinator.SchemaEvent;
import io.millrace.feature.schemas.coordinator.SchemaEventCodec;
import io.millrace.feature.schemas.coordinator.SchemaRegistry;
import io.millrace.feature.schemas.service.SchemaLog;
import io.millrace.feature.schemas.service.SchemaRegistryModule;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.service.FetchService;
import io.vertx.core.Future;

/** Wires the schema registry of a broker. Used only during broker startup. */
final class SchemaCoordination {
    private static final int COMMIT_TIMEOUT_MS = 5_000;
    private static final int LOAD_BUFFER_BYTES = 4 << 20;

    private final BrokerContext node;
    private final HostedPartitions partitions;
    private final ClusterView cluster;
    private final CoordinatorHosting<SchemaEvent> hosting;

    SchemaCoordination(BrokerContext node, ShardHosts hosts, ClusterView cluster) {
        this.node = node;
        this.partitions = hosts.partitions();
        this.cluster = cluster;
        CoordinatorKind<SchemaEvent> kind = new CoordinatorKind<>(
                SchemaLog.TOPIC,
                () -> new SchemaRegistry(node.heap().account(HeapUse.SCHEMAS)),
                new SchemaEventCodec(),
                Effects.NONE,
                COMMIT_TIMEOUT_MS,
                LOAD_BUFFER_BYTES,
                true);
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

    /**
     * Starts serving other brokers. The schemas topic has one partition and the same durability as the offsets topic.
     */
    SchemaRegistryModule serve(PeerCalls peers, InternalTopicService topics, FetchService fetches) {
        SchemaLog log = new SchemaLog(fetches, partitions, cluster, peers, node.nodeId());
        log.serve().await();
        InternalTopic groups = node.config().groups().offsetsTopic();
        InternalTopic wanted =
                new InternalTopic(1, groups.replicationFactor(), groups.segmentBytes(), groups.minInSyncReplicas());
        return new SchemaRegistryModule(
                node.vertx(),
                node.clock(),
                log,
                hosting.directory(),
                topics,
                wanted,
                node.heap().account(HeapUse.SCHEMAS));
    }
}
