package io.millrace.http.stream;

import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Set;

/** A stream's membership in its group. Futures complete on the stream's event loop. */
interface StreamGroup {
    /** Joins the group if necessary, and returns the assigned partitions. */
    Future<Set<Integer>> assignment(TopicRegistration topic);

    /** Returns the group's committed offsets by partition. */
    Future<Map<Integer, Long>> committed(TopicRegistration topic);

    Future<?> commit(TopicRegistration topic, Map<Integer, Long> offsets);

    /** Keeps the member from expiring as if its broker had failed. */
    void keepAlive();

    /** Replaces the member with a new one when the assignment is next requested. */
    void abandon();

    void close();
}
