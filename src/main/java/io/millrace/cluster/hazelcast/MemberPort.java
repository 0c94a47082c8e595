package io.millrace.cluster.hazelcast;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.ProtocolType;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restricts the cluster port to members. By default Hazelcast also serves clients on it, and they could write arbitrary
 * values to the event bus's subscription table. Stateless.
 */
final class MemberPort {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPort.class);

    private MemberPort() {}

    /**
     * Returns the config of the member port, preserving the settings from a config file in either of Hazelcast's two
     * network formats.
     */
    static ServerSocketEndpointConfig restrictToMembers(Config config) {
        AdvancedNetworkConfig advanced = config.getAdvancedNetworkConfig();
        if (!advanced.isEnabled()) {
            copySettings(config.getNetworkConfig(), advanced);
            advanced.setEnabled(true);
        }
        advanced.getEndpointConfigs().keySet().removeIf(MemberPort::isNonMemberEndpoint);
        return (ServerSocketEndpointConfig)
                Objects.requireNonNull(advanced.getEndpointConfigs().get(EndpointQualifier.MEMBER));
    }

    private static boolean isNonMemberEndpoint(EndpointQualifier endpoint) {
        boolean others = endpoint.getType() != ProtocolType.MEMBER;
        if (others) {
            warnIgnored(endpoint.getType().toString());
        }
        return others;
    }

    /**
     * Also copies the encryption settings, with which this edition fails to start: a broker configured for encryption
     * must not run without it.
     */
    @SuppressWarnings({"deprecation", "removal"})
    private static void copySettings(NetworkConfig from, AdvancedNetworkConfig to) {
        ServerSocketEndpointConfig port = new ServerSocketEndpointConfig()
                .setPublicAddress(from.getPublicAddress())
                .setReuseAddress(from.isReuseAddress())
                .setOutboundPorts(from.getOutboundPorts())
                .setOutboundPortDefinitions(from.getOutboundPortDefinitions())
                .setSSLConfig(from.getSSLConfig())
                .setSymmetricEncryptionConfig(from.getSymmetricEncryptionConfig());
        to.setMemberEndpointConfig(port)
                .setJoin(from.getJoin())
                .setIcmpFailureDetectorConfig(from.getIcmpFailureDetectorConfig())
                .setMemberAddressProviderConfig(from.getMemberAddressProviderConfig());
        if (from.getRestApiConfig().isEnabledAndNotEmpty()) {
            warnIgnored(ProtocolType.REST.toString());
        }
        if (from.getMemcacheProtocolConfig().isEnabled()) {
            warnIgnored(ProtocolType.MEMCACHE.toString());
        }
    }

    private static void warnIgnored(String protocol) {
        LOG.warn(
                "Ignoring the {} endpoint that is enabled in the cluster.config file: any client that reaches"
                        + " it could modify the cluster metadata",
                protocol);
    }
}
