package io.millrace.cluster;

import java.util.Set;

/** Topics that the cluster keeps for itself: their records are the state of its coordinators, and its audit trail. */
public final class InternalTopics {
    /** State of consumer groups, in Kafka's record formats. */
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    /** State of transactions, in Kafka's record formats. */
    public static final String TRANSACTION_STATE = "__transaction_state";

    /** State of share groups, in Kafka's record formats. */
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    /** Who did what, as events in JSON. */
    public static final String AUDIT = "__millrace_audit";

    /** Which files the tables of topics consist of. */
    public static final String TABLES = "__tables";

    /** Schemas, in the records of Confluent's registry; unlike the others, clients may write it. */
    public static final String SCHEMAS = "_schemas";

    private static final Set<String> NAMES =
            Set.of(CONSUMER_OFFSETS, TRANSACTION_STATE, SHARE_GROUP_STATE, AUDIT, TABLES);

    private InternalTopics() {}

    /** Whether clients must keep their hands off this topic. */
    public static boolean contains(String topic) {
        return NAMES.contains(topic);
    }

    /** Whether nodes make their state from the files of this topic, so that none of it may be in the object store alone. */
    public static boolean isReplayed(String topic) {
        return topic.equals(SCHEMAS) || (contains(topic) && !topic.equals(AUDIT));
    }

    /** Whether every record counts: those of share groups build on each other, and events have no key. Of others, the last one of a key does. */
    public static boolean keepsAll(String topic) {
        return topic.equals(SHARE_GROUP_STATE) || topic.equals(AUDIT);
    }
}
