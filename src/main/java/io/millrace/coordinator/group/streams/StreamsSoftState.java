package io.millrace.coordinator.group.streams;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.StreamsGroupDescribe.TaskMove;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.TaskOffsets;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The soft state of a streams group. After a failover, the new coordinator rebuilds it from heartbeats. Owned by its
 * group.
 */
final class StreamsSoftState {
    private static final int MAX_MOVES = 500;
    private static final int MOVE_BYTES = 160;

    /** The maximum number of task offsets kept per member. The assignor ignores the rest. */
    private static final int MAX_TASK_OFFSETS = 10_000;

    private final Map<String, Long> lastSeenMs = new HashMap<>();
    private final Map<String, Map<TaskId, Long>> offsets = new HashMap<>();
    private final Map<String, Map<TaskId, Long>> endOffsets = new HashMap<>();
    private final Deque<TaskMove> moves = new ArrayDeque<>();
    private final ReturningMembers returning = new ReturningMembers();
    private Optional<String> shutdownBy = Optional.empty();
    private long firstJoinMs = Long.MIN_VALUE;
    private long lastJoinMs;
    private int endpointEpoch;
    private @Nullable CachedPlan cachedPlan;
    private @Nullable CachedHash cachedHash;
    private long taskOffsets;

    private record CachedHash(StreamsTopology topology, long catalogVersion, long metadataHash) {}

    private record CachedPlan(StreamsTopology topology, long metadataHash, Outcome<TopologyPlan> plan) {}

    /** Returns the metadata hash of a topology's topics. Recomputed when the topology or the catalog changes. */
    long hashOf(StreamsTopology topology, TopicCatalog catalog) {
        long version = catalog.version();
        CachedHash known = cachedHash;
        if (known == null
                || known.catalogVersion() != version
                || !known.topology().equals(topology)) {
            known = new CachedHash(topology, version, catalog.hashOf(topology.topics()));
            cachedHash = known;
        }
        return known.metadataHash();
    }

    long heapBytes() {
        return (taskOffsets + returning.lastProcesses().size()) * GroupSizes.TASK + (long) moves.size() * MOVE_BYTES;
    }

    /** Returns the plan for a topology and the current topics. Recomputed when either changes. */
    Outcome<TopologyPlan> planOf(StreamsTopology topology, long metadataHash, TopicCatalog catalog) {
        CachedPlan known = cachedPlan;
        if (known == null
                || known.metadataHash() != metadataHash
                || !known.topology().equals(topology)) {
            known = new CachedPlan(topology, metadataHash, TopologyPlan.of(topology, catalog));
            cachedPlan = known;
        }
        return known.plan();
    }

    /** Whether a task is stateful in the latest plan. */
    boolean isStateful(TaskId task) {
        CachedPlan known = cachedPlan;
        return known != null
                && known.plan() instanceof Outcome.Done<TopologyPlan> plan
                && plan.value().tasks().isStateful(task);
    }

    ReturningMembers returning() {
        return returning;
    }

    void markSeen(String memberId, long nowMs) {
        returning.resolved(memberId);
        lastSeenMs.put(memberId, nowMs);
    }

    Optional<Long> lastSeenMs(String memberId) {
        return Optional.ofNullable(lastSeenMs.get(memberId));
    }

    void removeMember(String memberId) {
        returning.resolved(memberId);
        lastSeenMs.remove(memberId);
        taskOffsets -= countOf(memberId);
        offsets.remove(memberId);
        endOffsets.remove(memberId);
    }

    /** Records a member's task offsets, ignoring local state of other topologies. */
    void recordTaskOffsets(String memberId, TaskOffsets progress, StreamsTopology topology) {
        taskOffsets -= countOf(memberId);
        progress.offsets().ifPresent(known -> offsets.put(memberId, ofTopology(known, topology)));
        progress.endOffsets().ifPresent(known -> endOffsets.put(memberId, ofTopology(known, topology)));
        taskOffsets += countOf(memberId);
    }

    private int countOf(String memberId) {
        return offsets(memberId).size() + endOffsets(memberId).size();
    }

    private static Map<TaskId, Long> ofTopology(Map<TaskId, Long> known, StreamsTopology topology) {
        return known.entrySet().stream()
                .filter(entry -> topology.part(entry.getKey().subtopology()).isPresent())
                .limit(MAX_TASK_OFFSETS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Map<TaskId, Long> offsets(String memberId) {
        return offsets.getOrDefault(memberId, Map.of());
    }

    Map<TaskId, Long> endOffsets(String memberId) {
        return endOffsets.getOrDefault(memberId, Map.of());
    }

    /** Records a join. The first member starts the initial rebalance delay. */
    void recordJoin(boolean first, long nowMs) {
        if (first) {
            firstJoinMs = nowMs;
            shutdownBy = Optional.empty();
        }
        lastJoinMs = nowMs;
    }

    /** Returns whether the group is in its initial rebalance delay, which avoids one assignment per joining member. */
    boolean isInInitialDelay(long nowMs, int longestMs, int quietMs) {
        return firstJoinMs != Long.MIN_VALUE && nowMs < firstJoinMs + longestMs && nowMs < lastJoinMs + quietMs;
    }

    /** Ends the initial rebalance delay, because the first target assignment exists. */
    void endInitialDelay() {
        firstJoinMs = Long.MIN_VALUE;
    }

    void requestShutdown(String memberId) {
        shutdownBy = shutdownBy.or(() -> Optional.of(memberId));
    }

    Optional<String> shutdownBy() {
        return shutdownBy;
    }

    void recordMoves(List<TaskMove> news) {
        moves.addAll(news);
        while (moves.size() > MAX_MOVES) {
            moves.removeFirst();
        }
    }

    List<TaskMove> moves() {
        return List.copyOf(moves);
    }

    int endpointEpoch() {
        return endpointEpoch;
    }

    void endpointsChanged() {
        endpointEpoch++;
    }

    /** After a failover, members hold endpoint epochs of the previous coordinator, which must not be reused. */
    void onLoaded(long nowMs) {
        endpointEpoch = (int) Math.floorMod(nowMs / 1_000, (long) Integer.MAX_VALUE);
    }
}
