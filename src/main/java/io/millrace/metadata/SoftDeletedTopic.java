package io.millrace.metadata;

/**
 * A soft-deleted topic, which can be restored as long as its objects are in remote storage. Immutable.
 *
 * @param topic its registration at the time of deletion
 * @param restorableUntilMs the wall-clock time after which its objects may be deleted; 0 until the controller sets it
 */
public record SoftDeletedTopic(TopicRegistration topic, long restorableUntilMs) {}
