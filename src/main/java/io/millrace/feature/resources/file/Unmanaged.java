package io.millrace.feature.resources.file;

import io.millrace.metadata.InternalTopics;

/** What the cluster manages itself, and is therefore neither exported nor pruned. Stateless. */
public final class Unmanaged {

    private Unmanaged() {}

    public static boolean isInternal(String topic) {
        return InternalTopics.contains(topic) || topic.equals(InternalTopics.SCHEMAS);
    }

    /** Returns whether a reassignment sets this config while it runs. */
    public static boolean isThrottle(String key) {
        return key.endsWith(".replication.throttled.replicas");
    }
}
