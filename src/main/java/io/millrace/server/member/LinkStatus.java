package io.millrace.server.member;

import io.millrace.cluster.health.PeerReports;
import io.millrace.cluster.health.ReachableMembers;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ReplicationTransport;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.broker.BrokenLink.Port;
import io.millrace.metadata.broker.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of this broker's links to the others. It removes unreachable brokers from the membership, and tells operators
 * which ports do not respond.
 *
 * <p>{@link #update} is confined to the context of the {@link HealthMonitor}. The rest is thread-safe.
 */
public final class LinkStatus implements AlertSource {
    private static final Logger log = LoggerFactory.getLogger(LinkStatus.class);

    private final int nodeId;
    private final long normalTimeoutMs;
    private final long evictionTimeoutMs;
    private final boolean needsReplicationPort;
    private final ClusterView cluster;
    private final ReachableMembers reachable;
    private final Supplier<Set<Integer>> blockedReplicationPorts;
    private Set<Integer> lastMembers = Set.of();
    private volatile Set<Integer> unanswered = Set.of();

    /** @param blockedReplicationPorts supplies the leaders whose replication port this broker cannot reach */
    public LinkStatus(
            BrokerConfig startup,
            ClusterView cluster,
            ReachableMembers reachable,
            Supplier<Set<Integer>> blockedReplicationPorts) {
        this.nodeId = startup.nodeId();
        this.normalTimeoutMs = startup.cluster().failureDetection().failureTimeoutMs();
        this.evictionTimeoutMs = normalTimeoutMs * 2 / 5;
        this.needsReplicationPort = startup.replicationTransport() == ReplicationTransport.SOCKET;
        this.cluster = cluster;
        this.reachable = reachable;
        this.blockedReplicationPorts = blockedReplicationPorts;
    }

    /** See {@link ReachableMembers#connected}. */
    Membership connected() {
        return reachable.connected();
    }

    /** Returns how long a broker may currently leave checks unanswered. */
    long timeoutMs() {
        return Math.max(normalTimeoutMs, reachable.failureTimeoutMs());
    }

    /** Returns the leaders that answer checks, but from which this broker has no way to fetch. */
    Set<Integer> unfetchable() {
        return needsReplicationPort ? blockedReplicationPorts.get() : Set.of();
    }

    /** Applies the checks of one tick. */
    void update(PeerReports peers) {
        long timeoutMs = expectsEviction() ? evictionTimeoutMs : timeoutMs();
        reachable.update(peers.unreachable(timeoutMs), peers.unreachable(normalTimeoutMs));
        Set<Integer> members = reachable.members().keySet();
        if (!lastMembers.containsAll(members)) {
            peers.restartSilences(members);
        }
        lastMembers = members;
        connected().onUnanswered(peers.unansweredFor(timeoutMs() / 2));

        Set<Integer> before = unanswered;
        unanswered = peers.unansweredFor(normalTimeoutMs);
        for (int peer : unanswered) {
            if (!before.contains(peer) && connected().members().containsKey(peer)) {
                log.warn("{} {}", new BrokenLink(nodeId, peer, Port.MESSAGES).describe(), BrokenLink.REMEDY);
            }
        }
    }

    /**
     * The oldest member evicts a broker with which it exchanges no heartbeats. The others fall silent only then, so waiting
     * for them as long again would keep this broker's clients from the new leaders.
     */
    private boolean expectsEviction() {
        Set<Integer> suspected = connected().suspected();
        return !suspected.isEmpty()
                && connected().members().keySet().stream().limit(1).anyMatch(suspected::contains);
    }

    /** Returns the broken links. Those to former members that do not answer are included, although they may be down. */
    public List<BrokenLink> broken() {
        Set<Integer> members = connected().members().keySet();
        Set<Integer> suspected = connected().suspected();
        Set<Integer> excluded = connected().excluded();
        Set<Integer> blocked = blockedReplicationPorts.get();
        List<BrokenLink> links = new ArrayList<>();
        for (int peer : new TreeSet<>(cluster.newestImage().brokers().keySet())) {
            boolean isMember = members.contains(peer);
            if (isMember ? suspected.contains(peer) : !excluded.contains(peer)) {
                links.add(new BrokenLink(nodeId, peer, Port.MEMBERSHIP));
            }
            if (isMember && unanswered.contains(peer)) {
                links.add(new BrokenLink(nodeId, peer, Port.MESSAGES));
            }
            if (isMember && blocked.contains(peer)) {
                links.add(new BrokenLink(nodeId, peer, Port.REPLICATION));
            }
        }
        return links;
    }

    /** Leaves out the brokers that may be down, which have an alert of their own. */
    @Override
    public List<LocalAlert> current() {
        Set<Integer> members = connected().members().keySet();
        String links = Stream.concat(broken().stream().filter(link -> members.contains(link.to())), evictions(members))
                .map(BrokenLink::describe)
                .collect(Collectors.joining(" "));
        return links.isEmpty()
                ? List.of()
                : List.of(new LocalAlert("broker_link_broken", links + " " + BrokenLink.REMEDY, Map.of(), false));
    }

    /**
     * The oldest member cannot tell a broker that it has evicted from one that is down. Another member of the majority can,
     * because it still reaches that broker.
     */
    private Stream<BrokenLink> evictions(Set<Integer> members) {
        boolean isMajority =
                2 * members.size() > cluster.newestImage().brokers().size();
        return members.stream()
                .limit(1)
                .filter(oldest -> isMajority && oldest != nodeId)
                .flatMap(oldest -> connected().excluded().stream()
                        .sorted()
                        .map(evicted -> new BrokenLink(oldest, evicted, Port.MEMBERSHIP)));
    }
}
