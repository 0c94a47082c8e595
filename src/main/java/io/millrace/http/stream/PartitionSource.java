package io.millrace.http.stream;

import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.Map;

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

    /** Called periodically, also while the client is not reading. */
    default void keepAlive() {}

    default void close() {}
}
