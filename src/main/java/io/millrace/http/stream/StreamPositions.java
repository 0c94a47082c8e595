package io.millrace.http.stream;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.http.stream.EventPositions.Checkpoint;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The offset of the next record in each partition of a stream, and the event ID for them. An ID lists a bounded number of partitions,
 * because proxies limit the header that returns it. Owned by the stream, which changes nothing while it waits for an ID.
 */
public final class StreamPositions {
    /** A stream with at most this many partitions needs no checkpoints. */
    public static final int MAX_LISTED = 100;

    /** The most partitions that an ID lists after a checkpoint. */
    static final int MAX_CHANGES = 50;

    /** The most checkpoints that build on each other, which bounds the reads for one ID. */
    static final int MAX_DEPTH = 32;

    /** A new ID does not depend on an older checkpoint, which would expire before it. */
    static final long MAX_AGE_MS = 3_600_000;

    private final TopicId topicId;
    private final CheckpointStore checkpoints;
    private final Clock clock;
    private final Map<Integer, Long> offsets = new TreeMap<>();

    private Optional<Checkpoint> checkpoint = Optional.empty();
    private final Map<Integer, Long> changes = new TreeMap<>();
    private int depth;
    private long completeCheckpointMs;

    public StreamPositions(TopicId topicId, CheckpointStore checkpoints, Clock clock) {
        this.topicId = topicId;
        this.checkpoints = checkpoints;
        this.clock = clock;
    }

    Map<Integer, Long> offsets() {
        return Collections.unmodifiableMap(offsets);
    }

    /** Replaces all partitions. */
    void assign(Map<Integer, Long> start) {
        offsets.clear();
        offsets.putAll(start);
        checkpoint = Optional.empty();
    }

    public void move(int partition, long offset) {
        if (!Objects.equals(offsets.put(partition, offset), offset) && checkpoint.isPresent()) {
            changes.put(partition, offset);
        }
    }

    /** Returns the current positions for an ID, which must be formatted before they move. Without checkpoints, it lists all partitions. */
    public Future<EventPositions> forEventId() {
        EventPositions complete = new EventPositions(Optional.empty(), offsets);
        EventPositions relative = new EventPositions(checkpoint, changes);
        boolean fresh = checkpoint.isPresent() && clock.monotonicMs() - completeCheckpointMs < MAX_AGE_MS;
        if (fresh && changes.size() <= MAX_CHANGES) {
            return Future.succeededFuture(relative);
        }
        if (offsets.size() <= MAX_LISTED || !checkpoints.isWritable()) {
            return Future.succeededFuture(complete);
        }
        boolean extend = fresh && depth < MAX_DEPTH;
        return checkpoints.write(topicId, extend ? relative : complete).map(written -> {
            checkpoint = written;
            changes.clear();
            depth = extend ? depth + 1 : 1;
            completeCheckpointMs = extend ? completeCheckpointMs : clock.monotonicMs();
            return written.isPresent() ? new EventPositions(written, changes) : complete;
        });
    }
}
