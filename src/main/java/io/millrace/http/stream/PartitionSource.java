package io.millrace.http.stream;

import io.millrace.http.cluster.OffsetSelector;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/** Decides which partitions a {@link TopicStream} reads, and where it starts. Owned by the connection's event loop. */
interface PartitionSource {
    /**
     * Continues where a client is. It is called again if the topic is recreated.
     *
     * @param offsets empty if all of the topic is new to the client
     */
    void resume(Map<Integer, Long> offsets);

    /**
     * Called before records are sent, and when the socket has taken them. It is repeated after a transient failure.
     *
     * @return whether the stream has a new assignment
     */
    Future<Boolean> update(TopicRegistration topic, StreamPositions positions);

    /** Returns whether a record is older than the time that the stream starts at. */
    default boolean skips(long timestampMs) {
        return false;
    }

    /** Returns the longest time between updates while there are no records. */
    int updateIntervalMs();

    /** Returns whether the stream waits for a deleted topic to be created again. */
    default boolean outlivesTopic() {
        return false;
    }

    /**
     * Returns where to continue after a position that is not in the log, or empty to end the stream.
     *
     * @param deleted whether the position is before the log start offset, rather than after the end
     */
    default Optional<OffsetSelector> onOutOfRange(int partition, boolean deleted) {
        return Optional.empty();
    }

    /** Called periodically, also while the client is not reading. */
    default void keepAlive() {}

    default void close() {}
}
