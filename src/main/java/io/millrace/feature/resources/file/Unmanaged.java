package io.millrace.feature.resources.file;

import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.topic.DlqSources;

/** What the cluster manages itself, and is therefore neither exported nor pruned. Stateless. */
public final class Unmanaged {

    private Unmanaged() {}

    public static boolean isInternal(String topic) {
        return InternalTopics.contains(topic) || topic.equals(InternalTopics.SCHEMAS);
    }

    /** Returns whether brokers set this config: the throttle of a reassignment, or the sources of a DLQ. */
    public static boolean isSetByBrokers(String key) {
        return key.endsWith(".replication.throttled.replicas") || key.equals(DlqSources.KEY);
    }
}
