package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers other brokers through the seed list, resolving the names on every attempt. A name may become resolvable
 * late, resolve to several hosts, or move to another host. Hazelcast itself uses only the first address of a name.
 *
 * <p>Used by one Hazelcast thread at a time.
 */
final class SeedJoiner extends QuickJoiner {
    /** Not this class's logger, which Hazelcast uses for its own messages. */
    private static final Logger LOG = LoggerFactory.getLogger(SeedAddress.class);

    private final List<String> seeds;
    private final Optional<KnownPeersFile> knownPeers;
    private final boolean usesTls;
    private Set<String> unresolved = Set.of();
    private boolean rejectionLogged;

    /**
     * Creates a joiner for the given seeds.
     *
     * @param knownPeers the last known addresses of brokers that the seed list may not include
     * @param usesTls whether this broker has the cluster's key file
     */
    SeedJoiner(Node node, List<String> seeds, Optional<KnownPeersFile> knownPeers, boolean usesTls) {
        super(node);
        this.seeds = seeds;
        this.knownPeers = knownPeers;
        this.usesTls = usesTls;
    }

    /**
     * Called every few seconds. Logs a rejection by the other brokers, since this one would otherwise stay alone
     * without explanation.
     */
    @Override
    public void searchForOtherClusters() {
        if (!usesTls && !rejectionLogged) {
            for (Address address : getFilteredPossibleAddresses()) {
                rejectionLogged |= isRejectedBy(address);
            }
        }
        blacklistedAddresses.clear(); // A broker that rejected this one may have been upgraded since.
        super.searchForOtherClusters();
    }

    private static boolean isRejectedBy(Address address) {
        try {
            boolean refused = MemberProbe.of(address.getInetSocketAddress(), Optional.empty()) == MemberProbe.REFUSED;
            if (refused) {
                LOG.error(
                        "The broker at {} requires inter-broker mTLS, but this broker has no cluster CA file. Copy"
                                + " the file from that broker, set cluster.ca to its path, and restart this broker",
                        address);
            }
            return refused;
        } catch (UnknownHostException gone) {
            return false;
        }
    }

    @Override
    protected Collection<String> getMembers() {
        Set<String> addresses = new LinkedHashSet<>();
        Set<String> notKnown = new HashSet<>();
        for (String seed : seeds) {
            Optional<SeedAddress> address = SeedAddress.parse(seed);
            if (address.isEmpty() || address.get().isRange()) {
                addresses.add(seed);
                continue;
            }
            List<InetAddress> machines = address.get().resolve();
            machines.forEach(machine -> addresses.add(
                    SeedAddress.formatNumeric(machine, address.get().port())));
            if (machines.isEmpty()) {
                notKnown.add(address.get().host());
            }
        }
        logUnresolved(notKnown);
        knownPeers.ifPresent(nodes -> addresses.addAll(nodes.addresses()));
        return addresses;
    }

    private void logUnresolved(Set<String> notKnown) {
        if (!notKnown.equals(unresolved) && !notKnown.isEmpty()) {
            LOG.warn("Cannot resolve {}; retrying every few seconds", notKnown);
        }
        unresolved = notKnown;
    }
}
