package io.millrace.node.address;

import io.millrace.cluster.hazelcast.SeedAddress;
import io.millrace.common.Clock;
import io.millrace.config.BrokerConfig;
import io.millrace.config.ClusterConfig;
import java.io.IOException;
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
 * Finds the address on which this node talks to the others: the one that {@code cluster.listen} names, or the one of
 * {@code cluster} that is of this machine and free. Confined to the thread that starts the node.
 *
 * <p>Where several are, nodes that start at the same moment must not choose the same one: node n looks at the nth first.
 */
public final class AddressSearch {
    private static final Logger log = LoggerFactory.getLogger(AddressSearch.class);
    private static final int DEFAULT_PORT = 5701;

    /** How long a name may take to become known: that of a container often is a few seconds after its start. */
    private static final long NAME_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Clock clock;
    private final Function<SeedAddress, List<InetAddress>> machines;

    public AddressSearch(Clock clock) {
        this(clock, SeedAddress::machines);
    }

    /** @param machines tells the machines of a name, none as long as nobody knows it */
    public AddressSearch(Clock clock, Function<SeedAddress, List<InetAddress>> machines) {
        this.clock = clock;
        this.machines = machines;
    }

    /**
     * What is known of one address.
     *
     * @param own it as this node's; empty when it cannot be that
     * @param why not
     * @param open whether that may change as names become known
     */
    private record Look(SeedAddress seed, Optional<ClusterAddress> own, String why, boolean open) {}

    /**
     * Looks for the address that the other nodes reach.
     *
     * @throws IOException with a sentence for a person: none can be used
     */
    public ClusterAddress find(BrokerConfig config) throws IOException {
        ClusterConfig cluster = config.cluster();
        if (cluster.listen().isEmpty() && cluster.nodes().isEmpty()) {
            return ClusterAddress.of(ThisMachine.address(), DEFAULT_PORT);
        }
        List<SeedAddress> candidates = cluster.listen().isPresent()
                ? parsed(List.of(cluster.listen().get()))
                : fromPlace(parsed(cluster.nodes()), config.nodeId());
        List<SeedAddress> seeds = cluster.nodes().stream()
                .flatMap(address -> SeedAddress.parse(address).stream())
                .toList();
        long deadlineNanos = clock.nowNanos() + NAME_PATIENCE_NANOS;
        boolean told = false;
        while (true) {
            boolean patient = clock.nowNanos() < deadlineNanos;
            List<Look> looks = new ArrayList<>();
            for (SeedAddress candidate : candidates) {
                looks.add(look(candidate, seeds, patient));
            }
            Optional<ClusterAddress> own =
                    looks.stream().flatMap(look -> look.own().stream()).findFirst();
            if (own.isPresent()) {
                return own.get();
            }
            if (!patient || looks.stream().noneMatch(Look::open)) {
                throw none(cluster, looks);
            }
            if (!told) {
                log.warn(
                        "Waiting for more broker host names to resolve in order to determine this broker's address: {}",
                        why(looks));
                told = true;
            }
            LockSupport.parkNanos(POLL_NANOS);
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

    private static List<SeedAddress> fromPlace(List<SeedAddress> seeds, int nodeId) {
        int first = Math.floorMod(nodeId - 1, seeds.size());
        List<SeedAddress> order = new ArrayList<>(seeds.subList(first, seeds.size()));
        order.addAll(seeds.subList(0, first));
        return order;
    }

    private Look look(SeedAddress seed, List<SeedAddress> seeds, boolean patient) throws IOException {
        List<InetAddress> known = machines.apply(seed);
        List<InetAddress> here = known.stream().filter(ThisMachine::has).toList();
        if (here.isEmpty()) {
            return new Look(
                    seed, Optional.empty(), known.isEmpty() ? "unknown host" : "not a local address", known.isEmpty());
        }
        List<InetAddress> reachable = ThisMachine.isLoopback(seed.host()) ? here : reachable(here, seeds, patient);
        if (reachable.isEmpty()) {
            return new Look(seed, Optional.empty(), "local, but not reachable by other brokers", true);
        }
        String name = here.size() == known.size() ? seed.host() : "";
        return reachable.stream()
                .filter(machine -> ThisMachine.isFree(machine, seed.port()))
                .findFirst()
                .map(machine -> new Look(seed, Optional.of(address(name, machine, seed.port())), "", false))
                .orElseGet(() -> new Look(seed, Optional.empty(), "port in use", false));
    }

    /** A name that stands for other machines too, or for any machine itself, is none to be told to clients. */
    private static ClusterAddress address(String name, InetAddress machine, int port) {
        return name.isEmpty() || machine.isLoopbackAddress() || ThisMachine.isAny(name)
                ? ClusterAddress.of(machine, port)
                : ClusterAddress.of(name, machine, port);
    }

    /**
     * Loopback's address is taken where somebody wrote it. But many systems know their own name as an address of loopback, where no
     * other machine reaches them. Then, and where every interface is named, it is the address from which this machine reaches the
     * others; none as long as nobody knows where they are.
     */
    private List<InetAddress> reachable(List<InetAddress> here, List<SeedAddress> seeds, boolean patient)
            throws IOException {
        List<InetAddress> outside = here.stream()
                .filter(machine -> !machine.isLoopbackAddress() && !machine.isAnyLocalAddress())
                .toList();
        if (!outside.isEmpty()) {
            return outside;
        }
        List<List<InetAddress>> all = seeds.stream().map(machines).toList();
        Optional<InetAddress> towardsOthers = all.stream()
                .flatMap(List::stream)
                .filter(machine -> !ThisMachine.has(machine))
                .flatMap(machine -> ThisMachine.towards(machine).stream())
                .findFirst();
        if (towardsOthers.isPresent()) {
            return List.of(towardsOthers.get());
        }
        if (all.stream().anyMatch(List::isEmpty)) {
            return patient ? List.of() : List.of(ThisMachine.address());
        }
        return List.of(here.stream()
                .filter(InetAddress::isLoopbackAddress)
                .findFirst()
                .orElse(InetAddress.getLoopbackAddress()));
    }

    private static String why(List<Look> looks) {
        return looks.stream()
                .map(look -> look.seed().host() + ":" + look.seed().port() + " (" + look.why() + ")")
                .collect(Collectors.joining(", "));
    }

    private static IOException none(ClusterConfig cluster, List<Look> looks) {
        return new IOException(
                cluster.listen().isPresent()
                        ? "Cannot use the address in cluster.listen: " + why(looks)
                                + ". It must be a local address with a free port."
                        : "No address in the cluster config is local and free: " + why(looks)
                                + ". Add this broker's address to the list, or set cluster.listen.");
    }
}
