package io.millrace.http.stream;

import io.millrace.common.TopicId;
import io.millrace.http.stream.EventPositions.Checkpoint;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps the positions that are too many for an event ID, where every broker can read them. Futures complete on the caller's context. */
interface CheckpointStore {

    boolean isWritable();

    /** Returns empty if the write has failed. */
    Future<Optional<Checkpoint>> write(TopicId topicId, EventPositions positions);

    /** Returns empty if the checkpoint has expired, or is not one of this topic. */
    Future<Optional<EventPositions>> read(TopicId topicId, Checkpoint checkpoint);

    /** Returns the offsets in all partitions, or empty if a checkpoint is missing. */
    default Future<Optional<Map<Integer, Long>>> resolve(TopicId topicId, EventPositions positions) {
        if (positions.checkpoint().isEmpty()) {
            return Future.succeededFuture(Optional.of(new TreeMap<>(positions.offsets())));
        }
        return read(topicId, positions.checkpoint().get())
                .compose(base ->
                        base.map(found -> resolve(topicId, found)).orElse(Future.succeededFuture(Optional.empty())))
                .onSuccess(all -> all.ifPresent(offsets -> offsets.putAll(positions.offsets())));
    }
}
