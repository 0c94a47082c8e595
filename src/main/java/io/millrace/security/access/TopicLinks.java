package io.millrace.security.access;

import java.util.List;

/** Finds the other topics on which the permissions on a topic depend. Implementations are thread-safe. */
@FunctionalInterface
public interface TopicLinks {
    /** No topic depends on another. */
    TopicLinks NONE = topic -> "";

    /** Stands for sources that are not known. No ACL applies to it, so only super users have access. */
    String UNKNOWN_SOURCE = "?";

    /** Returns the topic to which a schedule topic delivers its records, or an empty string for any other topic. */
    String targetOf(String topic);

    /** Returns the topics whose records an automatic DLQ may contain; empty for any other topic. */
    default List<String> sourcesOf(String topic) {
        return List.of();
    }

    /** Returns the groups that an automatic DLQ is named after; empty for any other topic. */
    default List<String> groupsOf(String topic) {
        return List.of();
    }
}
