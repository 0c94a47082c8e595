package io.millrace.http.stream;

import io.millrace.common.TopicId;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.stream.EventPositions.Checkpoint;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps the positions that are too many for an event ID, where every broker can read them. Futures complete on the caller's context. */
public interface CheckpointStore {

    boolean isWritable();

    /** Returns empty if the write has failed. */
    Future<Optional<Checkpoint>> write(TopicId topicId, EventPositions positions);

    /** Returns empty if the checkpoint has expired, or is not one of this topic. */
    Future<Optional<EventPositions>> read(TopicId topicId, Checkpoint checkpoint);

    /** Returns the offsets in all partitions. Fails if a checkpoint is missing, because any other offsets would repeat or skip records. */
    default Future<Map<Integer, Long>> resolve(TopicId topicId, EventPositions positions) {
        if (positions.checkpoint().isEmpty()) {
            return Future.succeededFuture(new TreeMap<>(positions.offsets()));
        }
        return read(topicId, positions.checkpoint().get())
                .compose(base -> resolve(topicId, base.orElseThrow(CheckpointStore::expired)))
                .map(offsets -> {
                    offsets.putAll(positions.offsets());
                    return offsets;
                });
    }

    private static RequestRejectedException expired() {
        return new RequestRejectedException(
                ProblemCode.EVENT_ID_EXPIRED,
                "The event ID has expired: its positions are no longer in " + InternalTopics.STREAM_CHECKPOINTS
                        + ". Start again without it. To keep IDs for longer, raise retention.bytes or retention.ms of that topic.");
    }
}
