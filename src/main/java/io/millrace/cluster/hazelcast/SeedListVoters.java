package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import io.millrace.metadata.quorum.InitialVoters;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The brokers in the seed list, as the initial voters. A cluster is bootstrapped once every entry has joined and a
 * minimum broker count is reached. Names are resolved on every call, which can be slow. Thread-safe because Hazelcast's
 * view is.
 */
final class SeedListVoters implements InitialVoters {
    private final Cluster cluster;
    private final List<String> entries;
    private final InetSocketAddress own;
    private final InitialVoters minimumCount;

    /**
     * @param own this broker's bind address; many hosts resolve their own name differently than others do
     * @param least the minimum number of brokers regardless of the list, since one name may resolve to many hosts
     */
    SeedListVoters(Cluster cluster, List<String> entries, InetSocketAddress own, int least) {
        this.cluster = cluster;
        this.entries = entries;
        this.own = own;
        this.minimumCount = InitialVoters.atLeast(least);
    }

    @Override
    public String describeMissing(Set<Integer> nodes) {
        String tooFew = minimumCount.describeMissing(nodes);
        if (!tooFew.isEmpty()) {
            return "%s; 'cluster' lists %s%s".formatted(tooFew, entries, describeDuplicates());
        }
        Set<InetSocketAddress> here = addressesOf(nodes::contains);
        List<String> absent =
                entries.stream().filter(entry -> !isPresent(entry, here)).toList();
        return absent.isEmpty()
                ? ""
                : "bootstrapping a cluster requires all brokers listed in 'cluster', but %s have not joined"
                        .formatted(absent);
    }

    /**
     * Returns a listed broker that is running but is not a member of this cluster. Hazelcast merges two clusters only
     * if the oldest member of one is listed by the oldest member of the other, so a broker that started alone would
     * never find the younger members in its list.
     *
     * @param answers tests whether a broker listens at an address
     */
    Optional<InetSocketAddress> seedInOtherCluster(Predicate<InetSocketAddress> answers) {
        Set<InetSocketAddress> here = addressesOf(node -> true);
        return entries.stream()
                .flatMap(entry -> SeedAddress.parse(entry).stream())
                .filter(seed -> !seed.isRange())
                .flatMap(seed -> seed.resolve().stream()
                        .filter(machine -> !isOwn(machine, seed))
                        .map(machine -> new InetSocketAddress(machine, seed.port())))
                .filter(address -> !here.contains(address) && answers.test(address))
                .findFirst();
    }

    private Set<InetSocketAddress> addressesOf(Predicate<Integer> nodes) {
        Set<InetSocketAddress> places = new HashSet<>();
        for (Member member : cluster.getMembers()) {
            if (HazelcastMembership.nodeIdOf(member).filter(nodes).isPresent()) {
                places.add(member.getSocketAddress());
            }
        }
        return places;
    }

    /** Reports two entries that resolve to the same broker, a mistake that is hard to spot. */
    private String describeDuplicates() {
        Map<InetSocketAddress, String> known = new HashMap<>();
        for (String entry : entries) {
            Optional<SeedAddress> seed = SeedAddress.parse(entry).filter(one -> !one.isRange());
            for (InetAddress machine : seed.map(SeedAddress::resolve).orElse(List.of())) {
                String before = known.putIfAbsent(
                        new InetSocketAddress(machine, seed.orElseThrow().port()), entry);
                if (before != null && !before.equals(entry)) {
                    return ", where %s and %s resolve to the same address".formatted(before, entry);
                }
            }
        }
        return "";
    }

    private boolean isPresent(String entry, Set<InetSocketAddress> here) {
        return SeedAddress.parse(entry)
                .filter(seed -> !seed.isRange())
                .map(seed -> seed.resolve().stream()
                        .anyMatch(machine ->
                                here.contains(new InetSocketAddress(machine, seed.port())) || isOwn(machine, seed)))
                .orElse(true);
    }

    private boolean isOwn(InetAddress machine, SeedAddress seed) {
        try {
            return seed.port() == own.getPort()
                    && (machine.isLoopbackAddress() || NetworkInterface.getByInetAddress(machine) != null);
        } catch (SocketException unknown) {
            return false;
        }
    }
}
