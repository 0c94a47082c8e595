package io.millrace.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A network of its own for each node, all plugged into one bridge at which the test itself is reached as well, and cables
 * that can be cut in one direction. Owned by one test thread. Needs the rights of root.
 *
 * <p>A direction is cut by giving the sender a wrong hardware address for the receiver: its packets go out and reach nobody,
 * and nobody tells it, as with a cable that was pulled. Routes to nowhere would be refused at once, and packet filters are
 * not there on every kernel.
 *
 * <p>No interface in the test's own namespace gains or loses an address. Chromium aborts its requests with {@code ERR_NETWORK_CHANGED}
 * whenever one does, and browser tests run at the same time. The test's address is therefore only a local route, and interfaces get no
 * IPv6 link-local address.
 *
 * <p>No packet for these networks takes the machine's default route. All of them are in one reserved range, which has an unreachable
 * route that applies whenever a network's own route is gone. That route is never deleted, because a client can outlive both its network
 * and this process.
 */
public final class NetworkNamespaces implements AutoCloseable {
    /** The number of the test itself, where it is one of two that are cut apart. */
    public static final int TEST = 254;

    /** Part of 240.0.0.0/4, which is reserved, so that its route hides no real host. */
    private static final String RANGE = "250.0.0.0/8";

    /** Where {@code ip netns add} mounts a namespace. */
    private static final Path NAMESPACES = Path.of("/var/run/netns");

    private static final Duration PATIENCE = Await.PATIENCE;
    /** Where {@code ip netns exec} looks for a namespace's own files of the system. */
    private static final Path NAMES = Path.of("/etc/netns");

    private static final Path IPV6_INTERFACES = Path.of("/proc/net/if_inet6");
    private static final String NOBODY = "02:00:00:00:00:ff";

    private final String name =
            String.format(Locale.ROOT, "mr%04x", ThreadLocalRandom.current().nextInt(0x10000));
    private final String subnet = "250.%s.%s."
            .formatted(
                    ThreadLocalRandom.current().nextInt(256),
                    ThreadLocalRandom.current().nextInt(256));
    private final int count;
    /** How many cuts there are from a node to another one. */
    private final Map<List<Integer>, Integer> cuts = new HashMap<>();

    private NetworkNamespaces(int count) {
        this.count = count;
    }

    /**
     * Makes networks for nodes 1 to {@code count}.
     *
     * @throws AssertionError with a sentence for a person when this machine does not let us
     */
    public static NetworkNamespaces create(int count) throws IOException, InterruptedException {
        NetworkNamespaces networks = new NetworkNamespaces(count);
        ExitCleanup.register(networks);
        try {
            networks.create();
            return networks;
        } catch (IOException | InterruptedException | AssertionError failed) {
            networks.close();
            throw failed;
        }
    }

    private void create() throws IOException, InterruptedException {
        ip("route", "replace", "unreachable", RANGE);
        ip("link", "add", name, "type", "bridge");
        bringUp(name);
        ip("route", "add", "local", testHost(), "dev", name);
        ip("route", "add", subnet + "0/24", "dev", name, "src", testHost());
        for (int node = 1; node <= count; node++) {
            String namespace = namespace(node);
            String port = port(node);
            ip("netns", "add", namespace);
            ip("link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", namespace);
            ip("link", "set", port, "master", name);
            bringUp(port);
            ip("-n", namespace, "address", "add", host(node) + "/24", "dev", "eth0");
            ip("-n", namespace, "link", "set", "eth0", "up");
            ip("-n", namespace, "link", "set", "lo", "up");
        }
    }

    /** Brings up an interface of the test's namespace without giving it an address. */
    static void bringUp(String device) throws IOException, InterruptedException {
        if (Files.exists(IPV6_INTERFACES)) {
            ip("link", "set", device, "addrgenmode", "none");
        }
        ip("link", "set", device, "up");
    }

    private String namespace(int node) {
        return name + "-" + node;
    }

    private String host(int node) {
        return subnet + node;
    }

    /** Where nodes reach what the test itself serves. */
    public String testHost() {
        return host(TEST);
    }

    /** Where node {@code node} runs. */
    public NodePlace place(int node) {
        return new NodePlace(host(node), List.of("ip", "netns", "exec", namespace(node)), Map.of());
    }

    /** Gives a node another address, as a container has after each start, and tells its place from then on. */
    public NodePlace move(int node, int number) throws IOException, InterruptedException {
        ip("-n", namespace(node), "address", "flush", "dev", "eth0", "scope", "global");
        ip("-n", namespace(node), "address", "add", host(number) + "/24", "dev", "eth0");
        return new NodePlace(host(number), place(node).commandPrefix(), Map.of());
    }

    /** Decides what names mean to a node: addresses by name, at any time; processes see it from their start in that place on. */
    public void names(int node, Map<String, String> addresses) throws IOException {
        Path directory = Files.createDirectories(NAMES.resolve(namespace(node)));
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        addresses.forEach((host, address) ->
                hosts.append(address).append(' ').append(host).append('\n'));
        Files.writeString(directory.resolve("hosts"), hosts);
    }

    /** What one node sends reaches the other no more, until each cut is mended. */
    public void cut(int from, int to) throws IOException, InterruptedException {
        cuts.merge(List.of(from, to), 1, Integer::sum);
        neighbour(from, "replace", host(to), "lladdr", NOBODY, "dev", device(from), "nud", "permanent");
    }

    /** Ends what {@link #cut} began. */
    public void mend(int from, int to) throws IOException, InterruptedException {
        if (cuts.merge(List.of(from, to), -1, Integer::sum) > 0) {
            return; // Both nodes were cut off, and the other one still is.
        }
        neighbour(from, "del", host(to), "dev", device(from));
    }

    /** Silently drops everything that a node sends from a TCP port, so that connections to the port hang. */
    public void blockPort(int node, int port) throws IOException, InterruptedException {
        portRule(node, "add", port);
    }

    /** Ends what {@link #blockPort} began. */
    public void unblockPort(int node, int port) throws IOException, InterruptedException {
        portRule(node, "del", port);
    }

    private void portRule(int node, String action, int port) throws IOException, InterruptedException {
        ip("-n", namespace(node), "rule", action, "ipproto", "tcp", "sport", Integer.toString(port), "blackhole");
        ip("-n", namespace(node), "route", "flush", "cache");
    }

    /** Gives a node a firewall that consists of these nftables chains. Needs {@code nft}. */
    public void filter(int node, String chains) throws IOException, InterruptedException {
        ip("netns", "exec", namespace(node), "nft", "table inet firewall { " + chains + " }");
    }

    /** Ends what {@link #filter} began. */
    public void unfilter(int node) throws IOException, InterruptedException {
        ip("netns", "exec", namespace(node), "nft", "delete table inet firewall");
    }

    /** Puts a node far away until what is returned is closed: each packet from and to it takes that long. */
    public AutoCloseable stretch(int node, int delayMs) throws IOException, InterruptedException {
        return LongCable.between(port(node), name, delayMs);
    }

    private String port(int node) {
        return name + "p" + node;
    }

    private String device(int from) {
        return from == TEST ? name : "eth0";
    }

    private void neighbour(int from, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(from == TEST ? List.of() : List.of("-n", namespace(from)));
        command.add("neigh");
        command.addAll(Arrays.asList(arguments));
        ip(command.toArray(String[]::new));
    }

    static void ip(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(Arrays.asList(arguments));
        try (ChildProcess program = ChildProcess.start(String.join(" ", command), command)) {
            if (program.awaitExit(PATIENCE) != 0) {
                throw new AssertionError(
                        "Cutting networks takes network namespaces: run this as root, or in a container"
                                + " with CAP_SYS_ADMIN and CAP_NET_ADMIN, with iproute2 and nftables installed\n"
                                + program.story());
            }
        }
    }

    /** Deletes an interface of the test's namespace, if it exists. */
    static void deleteLink(String device) throws IOException, InterruptedException {
        if (ChildProcess.succeeds("ip", "link", "show", device)) {
            ip("link", "del", device);
        }
    }

    @Override
    public void close() {
        try {
            for (int node = 1; node <= count; node++) {
                String namespace = namespace(node);
                deleteLink(port(
                        node)); // The kernel keeps a deleted namespace and its interfaces until its sockets time out.
                if (Files.exists(NAMESPACES.resolve(namespace))) {
                    ip("netns", "del", namespace);
                }
                Files.deleteIfExists(NAMES.resolve(namespace).resolve("hosts"));
                Files.deleteIfExists(NAMES.resolve(namespace));
            }
            deleteLink(name);
            ExitCleanup.unregister(this);
        } catch (IOException | AssertionError e) {
            System.err.println("the network " + name + " is left behind: " + e.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
