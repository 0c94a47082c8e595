package io.millrace.common.config.group;

/**
 * The dead-letter queue (DLQ) configs of a group (KIP-1191). Immutable.
 *
 * @param topic {@code errors.deadletterqueue.topic.name}; empty for none
 * @param copiesRecords {@code errors.deadletterqueue.copy.record.enable}
 * @param namePrefix {@code errors.deadletterqueue.topic.name.prefix}
 * @param createsTopics {@code errors.deadletterqueue.auto.create.topics.enable}
 */
public record DeadLetterConfig(String topic, boolean copiesRecords, String namePrefix, boolean createsTopics) {
    /** What follows the prefix in the name of a group's automatic DLQ. */
    public static final String AUTOMATIC_INFIX = "queue.";

    /** The topic config in which brokers list the sources of an automatic DLQ. */
    public static final String SOURCES_KEY = "errors.deadletterqueue.sources";

    /** Whether the group has a DLQ. */
    public boolean isEnabled() {
        return !topic.isEmpty();
    }
}
