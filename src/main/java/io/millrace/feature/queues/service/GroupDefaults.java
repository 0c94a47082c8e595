package io.millrace.feature.queues.service;

import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.feature.queues.dlq.AutomaticDlq;
import java.util.Map;
import java.util.TreeMap;

/** The configs that a share group gets when it is created. They are stored like any others, so existing groups keep theirs. */
public final class GroupDefaults {
    /** A group that a Kafka client, an HTTP consumer instance or an offset reset creates. It keeps its failed records. */
    public static final GroupDefaults SHARE_GROUP = new GroupDefaults(Map.of());

    /** A queue also reads only committed records, and its backoff doubles with each attempt. */
    public static final GroupDefaults QUEUE =
            new GroupDefaults(Map.of("share.isolation.level", "read_committed", "share.retry.backoff.ms", "2000"));

    private final Map<String, String> configs;

    private GroupDefaults(Map<String, String> configs) {
        this.configs = configs;
    }

    /** Returns the defaults of a group, except for the configs in {@code alreadySet}. */
    public Map<String, String> missingFrom(Map<String, String> alreadySet, String groupId, DeadLetterConfig dlq) {
        Map<String, String> missing = new TreeMap<>(configs);
        missing.put("errors.deadletterqueue.topic.name", AutomaticDlq.topicOf(groupId, dlq));
        missing.keySet().removeAll(alreadySet.keySet());
        return missing;
    }
}
