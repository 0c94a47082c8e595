package io.millrace.http.stream;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The partitions that a group assigns to a stream of the REST proxy API. It commits what was written to the connection, which can be far
 * more than the client has handled. A client that has an earlier event ID therefore first gets the records between that event and the
 * committed offsets, also in partitions that are not assigned to it. Owned by the connection's event loop.
 */
final class GroupStream implements PartitionSource {
    /** Longer than TCP takes to give up on the client's previous connection. */
    static final long RESUMPTION_MS = 20 * 60_000;

    private final Clock clock;
    private final StreamGroup member;
    private final StreamOffsets.Admission admission;
    private final BiFunction<OffsetSelector, PartitionRef, Future<Outcome<Long>>> lookup;
    private OffsetSelector resetPolicy;

    /**
     * Where the client is in the partitions of its last event ID that are not assigned yet. Its previous stream may still own
     * them, and commit more records before it notices that the connection is gone.
     */
    private final Map<Integer, Long> resumed = new HashMap<>();

    private long resumedMs;

    /** The committed offset of each assigned partition, or -1. */
    private final Map<Integer, Long> committed = new HashMap<>();

    /** Whether the partitions and their offsets are current. Other members may commit while the coordinator is unreachable. */
    private boolean current;

    private boolean replaying;
    private boolean admitted;

    GroupStream(
            Clock clock,
            StreamGroup member,
            StreamOffsets.Admission admission,
            BiFunction<OffsetSelector, PartitionRef, Future<Outcome<Long>>> lookup,
            OffsetSelector resetPolicy) {
        this.clock = clock;
        this.member = member;
        this.admission = admission;
        this.lookup = lookup;
        this.resetPolicy = resetPolicy;
    }

    @Override
    public void resume(Map<Integer, Long> last) {
        if (last.isEmpty()) {
            resetPolicy = new OffsetSelector.Earliest();
        }
        resumed.clear();
        resumed.putAll(last);
        resumedMs = clock.monotonicMs();
        replaying = !resumed.isEmpty();
        committed.clear();
        current = false;
        admitted = false;
        member.abandon();
    }

    @Override
    public Future<Boolean> update(TopicRegistration topic, StreamPositions positions) {
        Future<?> started = admitted
                ? Future.succeededFuture()
                : admission
                        .start(topic, resetPolicy instanceof OffsetSelector.Latest)
                        .onSuccess(done -> admitted = true);
        return started.compose(done -> member.assignment(topic))
                .compose(assigned -> {
                    boolean replayed = replaying && current && hasReplayed(positions);
                    if (current && !replayed && assigned.equals(committed.keySet())) {
                        return commit(topic, positions).map(false);
                    }
                    replaying &= !replayed;
                    return member.committed(topic)
                            .compose(stored -> assign(topic, assigned, stored, positions))
                            .compose(done -> commit(topic, positions))
                            .map(true);
                })
                .andThen(updated -> current = updated.succeeded());
    }

    private boolean hasReplayed(StreamPositions positions) {
        return positions.offsets().entrySet().stream()
                .allMatch(at -> at.getValue() >= committed.getOrDefault(at.getKey(), positions.limit(at.getKey())));
    }

    private Future<?> assign(
            TopicRegistration topic, Set<Integer> assigned, Map<Integer, Long> stored, StreamPositions positions) {
        resumed.replaceAll(positions.offsets()::getOrDefault);
        resumed.keySet().removeIf(partition -> !replaying && clock.monotonicMs() - resumedMs > RESUMPTION_MS);
        return StreamOffsets.findEach(topic, assigned, partition -> {
                    Long offset = stored.get(partition.partition());
                    return offset != null
                            ? Future.succeededFuture(Outcome.done(offset))
                            : lookup.apply(resetPolicy, partition);
                })
                .map(start -> {
                    start.replaceAll((partition, offset) -> isUndisturbed(partition, stored)
                            ? positions.offsets().getOrDefault(partition, offset)
                            : Math.min(offset, resumed.getOrDefault(partition, offset)));
                    resumed.keySet().removeAll(assigned);
                    Map<Integer, Long> limits = new HashMap<>();
                    if (replaying) {
                        resumed.forEach(
                                (partition, offset) -> limits.put(partition, stored.getOrDefault(partition, offset)));
                        start.putAll(resumed);
                    }
                    positions.assign(start, limits);
                    committed.clear();
                    assigned.forEach(partition -> committed.put(partition, stored.getOrDefault(partition, -1L)));
                    return start;
                });
    }

    /** Returns whether the stream has had the partition, and no other member has committed since. */
    private boolean isUndisturbed(int partition, Map<Integer, Long> stored) {
        return stored.getOrDefault(partition, -1L).equals(committed.get(partition));
    }

    /** Also commits initial offsets, so that the next owner resumes there. A replay never moves an offset back. */
    private Future<?> commit(TopicRegistration topic, StreamPositions positions) {
        Map<Integer, Long> advanced = new HashMap<>(positions.offsets());
        advanced.entrySet().removeIf(at -> at.getValue() <= committed.getOrDefault(at.getKey(), Long.MAX_VALUE));
        return advanced.isEmpty()
                ? Future.succeededFuture()
                : member.commit(topic, advanced).onSuccess(done -> committed.putAll(advanced));
    }

    @Override
    public int updateIntervalMs() {
        return StreamMember.CHECK_MS;
    }

    @Override
    public boolean outlivesTopic() {
        return true;
    }

    @Override
    public Optional<OffsetSelector> onOutOfRange(int partition, boolean deleted) {
        if (deleted) {
            return Optional.of(new OffsetSelector.Earliest());
        }
        committed.replace(partition, -1L);
        return Optional.of(resetPolicy);
    }

    @Override
    public void keepAlive() {
        member.keepAlive();
    }

    @Override
    public void close() {
        member.close();
    }
}
