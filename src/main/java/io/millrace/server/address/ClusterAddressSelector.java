package io.millrace.server.address;

import io.millrace.cluster.hazelcast.SeedAddress;
import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ClusterConfig;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects this broker's address for inter-broker traffic: {@code cluster.listen} if set, otherwise an entry of {@code
 * cluster} that is local and not in use. Confined to the startup thread.
 *
 * <p>If several entries qualify, brokers that start simultaneously must not choose the same one, so broker n tries the
 * nth entry first.
 */
public final class ClusterAddressSelector {
    private static final Logger log = LoggerFactory.getLogger(ClusterAddressSelector.class);
    private static final int DEFAULT_PORT = 5701;

    /**
     * How long to wait for a host name to resolve. A container's name often resolves only a few seconds after it
     * starts.
     */
    private static final long RESOLVE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Clock clock;
    private final Function<SeedAddress, List<InetAddress>> resolver;

    public ClusterAddressSelector(Clock clock) {
        this(clock, SeedAddress::resolve);
    }

    /** @param resolver resolves a host name; returns an empty list while the name is unknown */
    public ClusterAddressSelector(Clock clock, Function<SeedAddress, List<InetAddress>> resolver) {
        this.clock = clock;
        this.resolver = resolver;
    }

    /**
     * The result of checking one candidate address.
     *
     * @param own the candidate as this broker's address; empty if it cannot be used
     * @param reason the reason why it cannot be used
     * @param open whether the result may change as more names resolve
     */
    private record Candidate(SeedAddress seed, Optional<ClusterAddress> own, String reason, boolean open) {}

    /**
     * Finds the address at which other brokers reach this one.
     *
     * @throws IOException with a user-facing message, if no address is usable
     */
    public ClusterAddress find(BrokerConfig config) throws IOException {
        ClusterConfig cluster = config.cluster();
        if (cluster.listen().isEmpty() && cluster.nodes().isEmpty()) {
            return ClusterAddress.of(LocalAddresses.address(), DEFAULT_PORT);
        }
        List<SeedAddress> candidates = cluster.listen().isPresent()
                ? parsed(List.of(cluster.listen().get()))
                : rotateByNodeId(parsed(cluster.nodes()), config.nodeId());
        List<SeedAddress> seeds = cluster.nodes().stream()
                .flatMap(address -> SeedAddress.parse(address).stream())
                .toList();
        long deadlineNanos = clock.nowNanos() + RESOLVE_TIMEOUT_NANOS;
        boolean told = false;
        while (true) {
            boolean patient = clock.nowNanos() < deadlineNanos;
            List<Candidate> looks = new ArrayList<>();
            for (SeedAddress candidate : candidates) {
                looks.add(check(candidate, seeds, patient));
            }
            Optional<ClusterAddress> own =
                    looks.stream().flatMap(look -> look.own().stream()).findFirst();
            if (own.isPresent()) {
                warnOfOtherIpVersion(own.get(), seeds);
                return own.get();
            }
            if (!patient || looks.stream().noneMatch(Candidate::open)) {
                throw noAddressError(cluster, looks);
            }
            if (!told) {
                log.warn(
                        "Waiting for more broker host names to resolve in order to determine this broker's address: {}",
                        describeFailures(looks));
                told = true;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** A broker connects from its own address, so it cannot join one that has only the other IP version. */
    private void warnOfOtherIpVersion(ClusterAddress own, List<SeedAddress> seeds) {
        boolean isIpv4 = !own.host().contains(":");
        for (SeedAddress seed : seeds) {
            List<InetAddress> known = resolver.apply(seed);
            if (!known.isEmpty() && known.stream().noneMatch(machine -> (machine instanceof Inet4Address) == isIpv4)) {
                log.warn(
                        "This broker uses {}, but {} in the cluster config has only {} addresses. Brokers cannot join each other across IPv4 and IPv6, so use one of them for all",
                        own.host(),
                        seed.host(),
                        isIpv4 ? "IPv6" : "IPv4");
            }
        }
    }

    private static List<SeedAddress> parsed(List<String> addresses) throws IOException {
        List<SeedAddress> parsed = new ArrayList<>();
        for (String address : addresses) {
            parsed.add(SeedAddress.parse(address)
                    .orElseThrow(
                            () -> new IOException("Invalid broker address '" + address + "': expected host:port.")));
        }
        return parsed;
    }

    private static List<SeedAddress> rotateByNodeId(List<SeedAddress> seeds, int nodeId) {
        int first = Math.floorMod(nodeId - 1, seeds.size());
        List<SeedAddress> order = new ArrayList<>(seeds.subList(first, seeds.size()));
        order.addAll(seeds.subList(0, first));
        return order;
    }

    private Candidate check(SeedAddress seed, List<SeedAddress> seeds, boolean patient) throws IOException {
        List<InetAddress> known = resolver.apply(seed);
        List<InetAddress> here = known.stream().filter(LocalAddresses::has).toList();
        if (here.isEmpty()) {
            return new Candidate(
                    seed, Optional.empty(), known.isEmpty() ? "unknown host" : "not a local address", known.isEmpty());
        }
        List<InetAddress> reachable = LocalAddresses.isLoopback(seed.host()) ? here : reachable(here, seeds, patient);
        if (reachable.isEmpty()) {
            return new Candidate(seed, Optional.empty(), "local, but not reachable by other brokers", true);
        }
        String name = here.size() == known.size() ? seed.host() : "";
        return reachable.stream()
                .filter(machine -> LocalAddresses.isFree(machine, seed.port()))
                .findFirst()
                .map(machine -> new Candidate(seed, Optional.of(address(name, machine, seed.port())), "", false))
                .orElseGet(() -> new Candidate(seed, Optional.empty(), "port in use", false));
    }

    /** A name that also resolves to other hosts, or to loopback, must not be advertised to clients. */
    private static ClusterAddress address(String name, InetAddress machine, int port) {
        return name.isEmpty() || machine.isLoopbackAddress() || LocalAddresses.isWildcard(name)
                ? ClusterAddress.of(machine, port)
                : ClusterAddress.of(name, machine, port);
    }

    /**
     * A loopback address is used if it was configured explicitly. However, many hosts resolve their own name to
     * loopback, which other hosts cannot reach. In that case, and for the wildcard address, this returns the local
     * address that routes to the other brokers, or nothing while their names do not resolve.
     */
    private List<InetAddress> reachable(List<InetAddress> here, List<SeedAddress> seeds, boolean patient)
            throws IOException {
        List<InetAddress> outside = here.stream()
                .filter(machine -> !machine.isLoopbackAddress() && !machine.isAnyLocalAddress())
                .toList();
        if (!outside.isEmpty()) {
            return outside;
        }
        List<List<InetAddress>> all = seeds.stream().map(resolver).toList();
        Optional<InetAddress> towardsOthers = all.stream()
                .flatMap(List::stream)
                .filter(machine -> !LocalAddresses.has(machine))
                .flatMap(machine -> LocalAddresses.sourceAddressFor(machine).stream())
                .findFirst();
        if (towardsOthers.isPresent()) {
            return List.of(towardsOthers.get());
        }
        if (all.stream().anyMatch(List::isEmpty)) {
            return patient ? List.of() : List.of(LocalAddresses.address());
        }
        return List.of(here.stream()
                .filter(InetAddress::isLoopbackAddress)
                .findFirst()
                .orElse(InetAddress.getLoopbackAddress()));
    }

    private static String describeFailures(List<Candidate> looks) {
        return looks.stream()
                .map(look -> look.seed().host() + ":" + look.seed().port() + " (" + look.reason() + ")")
                .collect(Collectors.joining(", "));
    }

    private static IOException noAddressError(ClusterConfig cluster, List<Candidate> looks) {
        return new IOException(
                cluster.listen().isPresent()
                        ? "Cannot use the address in cluster.listen: " + describeFailures(looks)
                                + ". It must be a local address with a free port. If 'millrace cluster init' wrote this"
                                + " configuration, check that it is the directory for this machine."
                        : "No address in the cluster config is local and free: " + describeFailures(looks)
                                + ". Add this broker's address to the list, or set cluster.listen.");
    }
}
