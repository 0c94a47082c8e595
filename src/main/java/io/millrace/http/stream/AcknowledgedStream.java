package io.millrace.http.stream;

import io.millrace.common.Clock;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The partitions that a group assigns to a stream, from the committed offsets. Only the client commits, through
 * {@link StreamOffsets}. Owned by the connection's event loop.
 *
 * <p>Invariant: every record before the positions of an event ID was committed or sent on this connection. Committing an ID
 * therefore skips nothing, even after its partitions have moved to another member.
 */
final class AcknowledgedStream implements PartitionSource {
    private final Clock clock;
    private final StreamMember member;
    private final StreamOffsets.Admission admission;
    private boolean fromLatest;
    private boolean assigned;
    private long checkedMs;

    AcknowledgedStream(Clock clock, StreamMember member, StreamOffsets.Admission admission, boolean fromLatest) {
        this.clock = clock;
        this.member = member;
        this.admission = admission;
        this.fromLatest = fromLatest;
    }

    /** For a client that resumes, whatever the group has not committed is new. */
    @Override
    public void resume(Map<Integer, Long> ignored) {
        fromLatest = false;
        assigned = false;
        member.abandon();
    }

    @Override
    public Future<Boolean> update(TopicRegistration topic, StreamPositions positions) {
        if (assigned && clock.monotonicMs() - checkedMs < StreamMember.CHECK_MS) {
            return Future.succeededFuture(false);
        }
        // A stream that cannot use the group must not take partitions from its members.
        Future<?> admitted = assigned ? Future.succeededFuture() : admission.start(topic, fromLatest);
        return admitted.compose(started -> member.assignment(topic))
                .compose(partitions ->
                        assigned && partitions.equals(positions.offsets().keySet())
                                ? Future.succeededFuture(false)
                                : assign(topic, partitions, positions).map(true))
                .onSuccess(changed -> checkedMs = clock.monotonicMs());
    }

    private Future<?> assign(TopicRegistration topic, Set<Integer> partitions, StreamPositions positions) {
        return admission.start(topic, fromLatest).map(committed -> {
            Map<Integer, Long> start = new HashMap<>(committed);
            start.putAll(positions.offsets());
            start.keySet().retainAll(partitions);
            positions.assign(start);
            assigned = true;
            return start;
        });
    }

    @Override
    public int updateIntervalMs() {
        return StreamMember.CHECK_MS;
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
