package io.millrace.fault.failover;

import io.millrace.metadata.broker.BrokenLink.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One way in which a firewall separates a broker, the victim, from its peers. Clients still reach it. Immutable.
 *
 * @param rejects whether the firewall resets connections, or else drops their packets
 * @param hitsQuorumLeader whether the victim leads the metadata quorum
 * @param towardsBoth whether the links to both peers are cut, or else the link to one that does not lead the quorum
 */
record LinkCut(Ports ports, Direction direction, boolean rejects, boolean hitsQuorumLeader, boolean towardsBoth) {
    /** Each port alone, and two combinations that leave a broker looking healthy. */
    enum Ports {
        MEMBERSHIP(List.of(Port.MEMBERSHIP), Direction.OUT, Direction.IN),
        MESSAGES(List.of(Port.MESSAGES), Direction.OUT, Direction.IN),
        REPLICATION(List.of(Port.REPLICATION), Direction.OUT, Direction.IN),
        ALL(List.of(Port.values()), Direction.OUT, Direction.IN),
        DATA(List.of(Port.MESSAGES, Port.REPLICATION), Direction.BOTH);

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        final List<Port> blocked;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        final List<Direction> directions;

        Ports(List<Port> blocked, Direction... directions) {
            this.blocked = blocked;
            this.directions = List.of(directions);
        }
    }

    /** Which connections are cut: those that the victim opens, those that it accepts, or both. */
    enum Direction {
        OUT,
        IN,
        BOTH
    }

    static List<LinkCut> all() {
        List<LinkCut> cuts = new ArrayList<>();
        for (Ports ports : Ports.values()) {
            for (Direction direction : ports.directions) {
                for (int choices = 0; choices < 8; choices++) {
                    cuts.add(new LinkCut(ports, direction, (choices & 4) != 0, (choices & 2) != 0, (choices & 1) != 0));
                }
            }
        }
        return cuts;
    }

    /** Returns a name such as {@code links-messages-out-drop-leader-both}. */
    String name() {
        return String.join(
                        "-",
                        LinkSuite.NAME,
                        ports.name(),
                        direction.name(),
                        rejects ? "reject" : "drop",
                        hitsQuorumLeader ? "leader" : "follower",
                        towardsBoth ? "both" : "one")
                .toLowerCase(Locale.ROOT);
    }

    /** Returns whether a name, or its first parts, selects this cut. */
    boolean matches(String selection) {
        return (name() + "-").startsWith(selection + "-");
    }

    /** Returns the nftables chains for the victim's firewall. */
    String chains(FailoverCluster cluster, int victim, List<Integer> peers) {
        StringBuilder output = new StringBuilder();
        StringBuilder input = new StringBuilder();
        for (int peer : peers) {
            String host = cluster.networks.place(peer).host();
            if (direction != Direction.IN) {
                output.append(rule("daddr " + host, cluster, peer));
            }
            if (direction != Direction.OUT) {
                input.append(rule("saddr " + host, cluster, victim));
            }
        }
        return "chain o { type filter hook output priority 0; %s }; chain i { type filter hook input priority 0; %s };"
                .formatted(output, input);
    }

    private String rule(String address, FailoverCluster cluster, int listener) {
        String numbers =
                ports.blocked.stream().map(port -> cluster.port(listener, port)).collect(Collectors.joining(", "));
        return "ip %s tcp dport { %s } %s; ".formatted(address, numbers, rejects ? "reject with tcp reset" : "drop");
    }
}
