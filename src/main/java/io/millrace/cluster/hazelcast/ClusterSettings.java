package io.millrace.cluster.hazelcast;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The settings with which a broker joins its cluster. Immutable.
 *
 * @param incarnation identifies this process to the other members
 * @param host with {@code port}, the address that this broker binds for cluster traffic; a local IP address literal
 * @param seeds broker addresses as host:port, with host names or IP addresses; empty if the config file defines
 *     discovery
 * @param configFile a Hazelcast config file, XML or YAML
 * @param tls mutual TLS between members; empty if members are not authenticated
 * @param register whether this broker participates in a head register
 * @param knownPeers the last known addresses of the other brokers, which are also tried if there are seeds
 */
public record ClusterSettings(
        int nodeId,
        UUID incarnation,
        String clusterName,
        String host,
        int port,
        List<String> seeds,
        Optional<Path> configFile,
        Optional<MemberTls> tls,
        RegisterMode register,
        Optional<KnownPeersFile> knownPeers) {
    /** Creates the settings for a cluster without member authentication. */
    public ClusterSettings(
            int nodeId,
            UUID incarnation,
            String clusterName,
            String host,
            int port,
            List<String> seeds,
            Optional<Path> configFile) {
        this(
                nodeId,
                incarnation,
                clusterName,
                host,
                port,
                seeds,
                configFile,
                Optional.empty(),
                RegisterMode.WHERE_OTHERS_DO,
                Optional.empty());
    }

    public ClusterSettings {
        seeds = List.copyOf(seeds);
    }

    /** Returns the number of CP members that hold the head register; 0 if this broker does not use one. */
    int cpMemberCount() {
        return register == RegisterMode.ALWAYS ? HazelcastTuning.cpMemberCount(seeds) : 0;
    }

    /**
     * Returns the minimum number of brokers needed to bootstrap a cluster. It applies regardless of the seed list,
     * since one name may resolve to many hosts.
     */
    int minInitialVoters() {
        return seeds.size() > 1 ? seeds.size() : HazelcastTuning.cpMemberCount(seeds);
    }

    /** Returns a copy for joining members that use a head register. */
    ClusterSettings withRegister() {
        return new ClusterSettings(
                nodeId, incarnation, clusterName, host, port, seeds, configFile, tls, RegisterMode.ALWAYS, knownPeers);
    }
}
