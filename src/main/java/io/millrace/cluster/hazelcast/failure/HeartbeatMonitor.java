package io.millrace.cluster.hazelcast.failure;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import io.millrace.common.Clock;
import io.millrace.common.config.FailureDetectionConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link FailureDetector} to a Hazelcast member. Hazelcast's own timeout cannot change at runtime, so it is
 * set to the upper bound, and this monitor suspects members earlier. It uses two public methods of Hazelcast's internal
 * API for that, the same that Hazelcast's detector uses.
 *
 * <p>Checks run one at a time, on the executor of Hazelcast's heartbeats. The other methods are thread-safe.
 */
public final class HeartbeatMonitor {

    private static final Logger log = LoggerFactory.getLogger(HeartbeatMonitor.class);
    private static final String CLUSTER_EXECUTOR = "hz:cluster";

    private final Node node;
    private final Function<Member, Optional<UUID>> incarnations;
    private final Function<Member, Optional<Integer>> nodeIds;
    private final FailureDetectionConfig config;
    private final Clock clock;
    private final FailureDetector detector;
    private final SuspectHeartbeats suspectHeartbeats;
    private final EvictionGuard evictionGuard;
    private volatile long term;
    private volatile int factor = 1;
    private volatile Set<Integer> silent = Set.of();
    private volatile Set<Integer> suspected = Set.of();
    private volatile Set<Integer> unanswered = Set.of();

    /**
     * Creates a monitor that has not started.
     *
     * @param incarnations identifies a member's process, which keeps its identity when Hazelcast merges clusters
     */
    public HeartbeatMonitor(
            HazelcastInstance instance,
            Function<Member, Optional<UUID>> incarnations,
            Function<Member, Optional<Integer>> nodeIds,
            FailureDetectionConfig config,
            Clock clock) {
        this.node = ((HazelcastInstanceProxy) instance).getOriginal().node;
        this.incarnations = incarnations;
        this.nodeIds = nodeIds;
        this.clock = clock;
        this.config = config;
        this.suspectHeartbeats = new SuspectHeartbeats(node);
        this.evictionGuard = new EvictionGuard(
                node,
                member -> nodeIds.apply(member)
                        .filter(id -> unanswered.contains(id))
                        .isPresent());
        this.detector = new FailureDetector(config, clock.monotonicMs());
    }

    /** Returns the value for {@code hazelcast.max.no.heartbeat.seconds}. */
    public static long maxTimeoutSeconds(long failureTimeoutMs) {
        return failureTimeoutMs * TimeoutBackoff.MAX_FACTOR / 1_000;
    }

    /** Checks until the member shuts down. */
    @SuppressWarnings("FutureReturnValueIgnored") // Hazelcast cancels the task when it stops.
    public void start() {
        long intervalMs = FailureDetector.CHECK_INTERVAL_MS;
        node.getNodeEngine()
                .getExecutionService()
                .scheduleWithRepetition(
                        CLUSTER_EXECUTOR, this::checkOrLog, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    /** Returns the factor by which the heartbeat and election timeouts are currently lengthened. */
    public int factor() {
        return factor;
    }

    /** Returns how long a member may currently be silent. */
    public long timeoutMs() {
        return (long) config.failureTimeoutMs() * factor;
    }

    /** Returns the election timeout of the metadata quorum, without the {@link #factor}. */
    public long electionTimeoutMs() {
        return config.electionTimeoutMs();
    }

    /** Returns the node IDs of the members that only the backoff keeps from being suspected. */
    public Set<Integer> silent() {
        return silent;
    }

    /** Returns the node IDs of the members that this broker suspects. */
    public Set<Integer> suspected() {
        return suspected;
    }

    /** Records the highest term of the metadata quorum that this broker knows. */
    public void onTerm(long highestTerm) {
        term = highestTerm;
    }

    /** Records the node IDs of the members that do not answer health checks. */
    public void onUnanswered(Set<Integer> nodeIds) {
        unanswered = Set.copyOf(nodeIds);
    }

    /** An exception would cancel all later checks. */
    private void checkOrLog() {
        try {
            check();
        } catch (RuntimeException failure) {
            if (node.isRunning()) {
                log.error("Failed to check the heartbeats of the other brokers", failure);
            }
        }
    }

    private void check() {
        ClusterServiceImpl cluster = node.getClusterService();
        Map<UUID, Member> others = new HashMap<>();
        Map<UUID, Long> heartbeats = new HashMap<>();
        for (Member member : cluster.getMembers()) {
            if (!member.localMember() && cluster.isJoined()) {
                UUID incarnation = incarnations.apply(member).orElse(member.getUuid());
                others.put(incarnation, member);
                heartbeats.put(incarnation, cluster.getClusterHeartbeatManager().getLastHeartbeatTime(member));
            }
        }
        List<UUID> suspects = detector.check(heartbeats, term, clock.monotonicMs());
        List<Member> suspectedMembers = select(others, detector::isSuspected);
        silent = nodeIdsOf(select(others, detector::isSilent));
        suspected = nodeIdsOf(suspectedMembers);
        publishFactor();
        for (UUID suspect : suspects) {
            Member member = Objects.requireNonNull(others.get(suspect));
            String reason = "no heartbeat has arrived for " + timeoutMs() + " ms";
            log.warn("Suspecting that the broker at {} has failed: {}", member.getAddress(), reason);
            evictionGuard.suspect(member.getAddress(), () -> cluster.suspectMember(member, reason, true));
        }
        suspectHeartbeats.maybeSend(suspectedMembers, clock.monotonicMs());
    }

    private static List<Member> select(Map<UUID, Member> members, Predicate<UUID> matches) {
        return members.entrySet().stream()
                .filter(member -> matches.test(member.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Set<Integer> nodeIdsOf(List<Member> members) {
        return members.stream()
                .flatMap(member -> nodeIds.apply(member).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private void publishFactor() {
        int before = factor;
        factor = detector.factor();
        if (factor > before) {
            log.warn(
                    "Raised the failure detection timeout to {} ms, because {} and this was not the first such event."
                            + " Check the CPU load, garbage collection and network of the brokers",
                    timeoutMs(),
                    detector.lastSign());
        } else if (factor < before) {
            log.info("Lowered the failure detection timeout to {} ms", timeoutMs());
        }
    }
}
