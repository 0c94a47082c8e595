package io.millrace.cluster.hazelcast;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import com.hazelcast.config.FileSystemYamlConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.config.SocketInterceptorConfig;
import com.hazelcast.internal.util.AddressUtil;
import io.millrace.metadata.ChangeKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Builds a broker's Hazelcast config: the optional config file, overridden by the settings that this code relies on.
 * Stateless.
 */
final class HazelcastSettings {
    static final String NODE_ID = "millrace.node.id";
    static final String INCARNATION = "millrace.incarnation";

    /** Member attribute: the highest feature level that the broker supports.  */
    static final String SUPPORTED_LEVEL = "millrace.follows";

    /** Without this attribute, Vert.x rejects an instance that it did not start itself. */
    private static final String VERTX_NODE_ID = "__vertx.nodeId";

    /**
     * The connect timeout. Without one, the kernel retries with exponential backoff (1, 2, 4 seconds and so on), and a
     * broker that was partitioned for half a minute would stay isolated for another half.
     */
    private static final int CONNECT_SECONDS = 3;

    /** Keeps apart brokers with different releases of Hazelcast, which would shut down the one that joins. */
    private static final String NAME_SUFFIX = "-v2";

    private HazelcastSettings() {}

    static Config of(ClusterSettings settings) throws IOException {
        Config config =
                settings.configFile().isPresent() ? load(settings.configFile().get()) : new Config();
        config.setClusterName(settings.clusterName() + NAME_SUFFIX);
        config.setInstanceName("millrace-" + settings.nodeId() + "-" + settings.incarnation());
        config.getMemberAttributeConfig()
                .setAttribute(NODE_ID, Integer.toString(settings.nodeId()))
                .setAttribute(INCARNATION, settings.incarnation().toString())
                .setAttribute(SUPPORTED_LEVEL, Integer.toString(ChangeKind.HIGHEST))
                .setAttribute(VERTX_NODE_ID, settings.incarnation().toString());
        network(config, settings);
        HazelcastTuning.apply(config, settings.failureDetection().failureTimeoutMs());
        return config;
    }

    private static Config load(Path file) throws IOException {
        String name = file.toString();
        return name.endsWith(".yaml") || name.endsWith(".yml")
                ? new FileSystemYamlConfig(name)
                : new FileSystemXmlConfig(name);
    }

    private static void network(Config config, ClusterSettings settings) {
        ServerSocketEndpointConfig port = MemberPort.restrictToMembers(config);
        port.setPort(settings.port()).setPortAutoIncrement(false).setSocketConnectTimeoutSeconds(CONNECT_SECONDS);
        // Unless this is enabled, Hazelcast does not request MemberExtension's interceptor.
        port.setSocketInterceptorConfig(
                new SocketInterceptorConfig().setEnabled(settings.tls().isPresent()));
        AdvancedNetworkConfig network = config.getAdvancedNetworkConfig();
        if (!network.getMemberAddressProviderConfig().isEnabled()) {
            network.getMemberAddressProviderConfig()
                    .setEnabled(true)
                    .setImplementation(ownAddress(settings, Optional.ofNullable(port.getPublicAddress())));
        }
        if (!settings.seeds().isEmpty()) {
            JoinConfig join = network.getJoin();
            join.getAutoDetectionConfig().setEnabled(false);
            join.getMulticastConfig().setEnabled(false);
            join.getTcpIpConfig().setEnabled(true);
        }
    }

    /** @param outside the public address from the config file, as host or host:port */
    private static LocalAddressProvider ownAddress(ClusterSettings settings, Optional<String> outside) {
        InetSocketAddress bound = new InetSocketAddress(settings.host(), settings.port());
        return new LocalAddressProvider(
                bound,
                outside.map(address -> AddressUtil.getAddressHolder(address, settings.port()))
                        .map(told -> new InetSocketAddress(told.getAddress(), told.getPort()))
                        .orElse(bound));
    }
}
