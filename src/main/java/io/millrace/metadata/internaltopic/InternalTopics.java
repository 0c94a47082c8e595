package io.millrace.metadata.internaltopic;

import java.util.Set;

/** The names of the internal topics, which hold coordinator state and the audit log. See {@link InternalTopicDefinition}. */
public final class InternalTopics {
    /** State of consumer groups, in Kafka's record formats. */
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    /** State of transactions, in Kafka's record formats. */
    public static final String TRANSACTION_STATE = "__transaction_state";

    /** State of share groups, in Kafka's record formats. */
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    /** The audit log, as JSON events. */
    public static final String AUDIT = "__millrace_audit";

    /** The positions that the event IDs of HTTP streams refer to. */
    public static final String STREAM_CHECKPOINTS = "__stream_checkpoints";

    /** The files that make up the topics' tables. */
    public static final String TABLES = "__tables";

    /** Schemas, in the record format of Confluent Schema Registry. Unlike the other topics, clients may write to it. */
    public static final String SCHEMAS = "_schemas";

    private static final Set<String> NAMES =
            Set.of(CONSUMER_OFFSETS, TRANSACTION_STATE, SHARE_GROUP_STATE, AUDIT, TABLES, STREAM_CHECKPOINTS);

    private InternalTopics() {}

    /** Returns whether the topic is internal and therefore off limits to clients. */
    public static boolean contains(String topic) {
        return NAMES.contains(topic);
    }

    /**
     * Returns whether brokers rebuild state from the topic's local segments, so that no part of it may exist only in
     * remote storage.
     */
    public static boolean isReplayed(String topic) {
        return InternalTopicDefinition.of(topic)
                .filter(InternalTopicDefinition::holdsState)
                .isPresent();
    }
}
