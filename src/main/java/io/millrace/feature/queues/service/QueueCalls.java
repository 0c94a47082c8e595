package io.millrace.feature.queues.service;

import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** What the administration of queues asks of the coordinators and of other features. Thread-safe. */
public interface QueueCalls {
    /**
     * A group of any type. Immutable.
     *
     * @param type empty if the group does not exist
     * @param consumers the members with a session of their own
     * @param polled whether the application API has used the group within the session timeout
     */
    record Group(String name, String type, List<String> topics, int consumers, boolean polled) {
        public boolean exists() {
            return !type.isEmpty();
        }
    }

    /** Returns a queue's share group, which need not exist. Fails if the name is taken by another type of group. */
    Future<Group> findGroup(String name);

    Future<?> createGroup(String name);

    Future<?> deleteGroup(String name, boolean removeMembers);

    /** Returns the groups of any type that consume a topic, or have offsets in it. Fails unless every broker responds. */
    Future<List<Group>> readersOf(String topic);

    /** Returns the kind of something that depends on a topic, such as "view". Schemas do not count. */
    Future<Optional<String>> dependentOf(TopicRegistration topic);
}
