package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.nio.NioNetworking;
import com.hazelcast.internal.server.Server;
import com.hazelcast.internal.server.tcp.LocalAddressRegistry;
import com.hazelcast.internal.server.tcp.ServerSocketRegistry;
import com.hazelcast.internal.server.tcp.TcpServer;
import com.hazelcast.internal.server.tcp.TcpServerConnectionChannelErrorHandler;
import com.hazelcast.internal.server.tcp.TcpServerContext;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import io.millrace.cluster.hazelcast.failure.EvictionGuard;

/** Builds Hazelcast's usual server, except that a member whose connections fail is suspected through the {@link EvictionGuard}. */
final class MemberServer {
    private MemberServer() {}

    static Server create(Node node, ServerSocketRegistry sockets, LocalAddressRegistry addresses) {
        // Connections fail sooner than health checks do.
        EvictionGuard guard = new EvictionGuard(node, member -> false);
        TcpServerContext context = new TcpServerContext(node, node.nodeEngine) {
            @Override
            public void removeEndpoint(Address member) {
                guard.suspect(member, () -> super.removeEndpoint(member));
            }
        };
        return new TcpServer(
                node.getConfig(),
                context,
                sockets,
                addresses,
                node.nodeEngine.getMetricsRegistry(),
                networking(node),
                node.getNodeExtension().createChannelInitializerFn(context));
    }

    private static NioNetworking networking(Node node) {
        HazelcastProperties properties = node.getProperties();
        return new NioNetworking(new NioNetworking.Context()
                .loggingService(node.loggingService)
                .metricsRegistry(node.nodeEngine.getMetricsRegistry())
                .threadNamePrefix(node.hazelcastInstance.getName())
                .errorHandler(new TcpServerConnectionChannelErrorHandler(
                        node.getLogger(TcpServerConnectionChannelErrorHandler.class)))
                .inputThreadCount(properties.getInteger(ClusterProperty.IO_INPUT_THREAD_COUNT))
                .outputThreadCount(properties.getInteger(ClusterProperty.IO_OUTPUT_THREAD_COUNT))
                .balancerIntervalSeconds(properties.getInteger(ClusterProperty.IO_BALANCER_INTERVAL_SECONDS))
                .writeThroughEnabled(properties.getBoolean(ClusterProperty.IO_WRITE_THROUGH_ENABLED))
                .concurrencyDetection(node.nodeEngine.getConcurrencyDetection()));
    }
}
