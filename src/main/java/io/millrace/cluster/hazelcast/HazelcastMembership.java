package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import io.millrace.cluster.hazelcast.failure.HeartbeatMonitor;
import io.millrace.metadata.broker.Membership;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cluster membership as seen by Hazelcast. Thread-safe because Hazelcast's view and the listener list are. */
final class HazelcastMembership implements Membership, MembershipListener {
    private static final Logger log = LoggerFactory.getLogger(HazelcastMembership.class);

    private final Cluster cluster;
    private final HeartbeatMonitor heartbeats;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** The address of each broker when it last left. */
    private final Map<Integer, InetSocketAddress> departedAddresses = new ConcurrentHashMap<>();

    /** How many probes in a row each of those addresses has answered since then. */
    private final Map<InetSocketAddress, Integer> answeredProbes = new ConcurrentHashMap<>();

    HazelcastMembership(Cluster cluster, HeartbeatMonitor heartbeats) {
        this.heartbeats = heartbeats;
        this.cluster = cluster;
        cluster.addMembershipListener(this);
    }

    @Override
    public Map<Integer, UUID> members() {
        Map<Integer, UUID> members = new LinkedHashMap<>();
        for (Member member : cluster.getMembers()) {
            nodeIdOf(member)
                    .ifPresent(nodeId ->
                            incarnationOf(member).ifPresent(incarnation -> members.putIfAbsent(nodeId, incarnation)));
        }
        return members;
    }

    /** Returns the incarnations of all members, including any whose node ID duplicates that of an older member. */
    List<UUID> incarnations() {
        return cluster.getMembers().stream()
                .flatMap(member -> incarnationOf(member).stream())
                .toList();
    }

    /** Returns the addresses of the other members by node ID. */
    public Map<Integer, String> peerAddresses() {
        Map<Integer, String> places = new LinkedHashMap<>();
        for (Member member : cluster.getMembers()) {
            InetSocketAddress address = member.getSocketAddress();
            if (!member.localMember() && !address.isUnresolved()) {
                nodeIdOf(member)
                        .ifPresent(nodeId ->
                                places.put(nodeId, SeedAddress.formatNumeric(address.getAddress(), address.getPort())));
            }
        }
        return places;
    }

    @Override
    public Map<Integer, Integer> supportedLevels() {
        Map<Integer, Integer> followed = new LinkedHashMap<>();
        for (Member member : cluster.getMembers()) {
            nodeIdOf(member).ifPresent(nodeId -> followed.merge(nodeId, supportedLevelOf(member), Math::min));
        }
        return followed;
    }

    private static int supportedLevelOf(Member member) {
        return Optional.ofNullable(member.getAttribute(HazelcastSettings.SUPPORTED_LEVEL))
                .map(Integer::valueOf)
                .orElse(0);
    }

    @Override
    public long failureTimeoutMs() {
        return heartbeats.timeoutMs();
    }

    @Override
    public Set<Integer> silent() {
        return heartbeats.silent();
    }

    @Override
    public Set<Integer> suspected() {
        return heartbeats.suspected();
    }

    @Override
    public void onUnanswered(Set<Integer> nodeIds) {
        heartbeats.onUnanswered(nodeIds);
    }

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    void removeListeners() {
        listeners.clear();
    }

    @Override
    public Set<Integer> stopped() {
        Set<Integer> members = members().keySet();
        return departedAddresses.entrySet().stream()
                .filter(left -> !members.contains(left.getKey()) && MemberProbe.isConnectionRefused(left.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns whether a broker that has left answers on its membership port. Blocks. */
    boolean probeDeparted(InetSocketAddress address, Optional<MemberTls> tls) {
        if (MemberProbe.of(address, tls) != MemberProbe.ANSWERED) {
            answeredProbes.remove(address);
            return false;
        }
        answeredProbes.merge(address, 1, Integer::sum);
        return true;
    }

    @Override
    public Set<Integer> excluded() {
        Set<Integer> members = members().keySet();
        // A broker that restarts may answer one probe before it joins.
        return departedAddresses.entrySet().stream()
                .filter(left -> !members.contains(left.getKey()) && answeredProbes.getOrDefault(left.getValue(), 0) > 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the addresses of the brokers that left and have not rejoined. */
    Set<InetSocketAddress> departed() {
        Set<InetSocketAddress> departed = new HashSet<>(departedAddresses.values());
        cluster.getMembers().forEach(member -> departed.remove(member.getSocketAddress()));
        return departed;
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        log.info(
                "Broker {} joined the cluster",
                nodeIdOf(event.getMember()).map(Object::toString).orElse("?"));
        listeners.forEach(Runnable::run);
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        answeredProbes.remove(event.getMember().getSocketAddress());
        nodeIdOf(event.getMember())
                .ifPresent(nodeId ->
                        departedAddresses.put(nodeId, event.getMember().getSocketAddress()));
        log.info(
                "Broker {} left the cluster",
                nodeIdOf(event.getMember()).map(Object::toString).orElse("?"));
        listeners.forEach(Runnable::run);
    }

    /** Returns the older member that has the same node ID as this one, if any. */
    Optional<Member> olderDuplicateOf(int nodeId) {
        for (Member member : cluster.getMembers()) {
            if (member.localMember()) {
                return Optional.empty();
            }
            if (nodeIdOf(member).filter(other -> other == nodeId).isPresent()) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    static Optional<Integer> nodeIdOf(Member member) {
        return Optional.ofNullable(member.getAttribute(HazelcastSettings.NODE_ID))
                .map(Integer::valueOf);
    }

    static Optional<UUID> incarnationOf(Member member) {
        return Optional.ofNullable(member.getAttribute(HazelcastSettings.INCARNATION))
                .map(UUID::fromString);
    }
}
