package io.millrace.coordinator.group.command;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;

/**
 * Advances a group's committed offset for a partition, even while the group has members. The next owner of the
 * partition starts there; the current owner continues from its position. Immutable.
 *
 * @param offset the next record to consume; never before the current committed offset
 */
public record SkipRecords(String groupId, TopicId topicId, TopicPartition partition, long offset, Cause cause)
        implements GroupCommand<SkipRecords.Reply> {
    /**
     * The metadata of an offset that belongs to streams. Any other commit replaces it, which reveals the Kafka consumers that are not
     * members: those that assign their partitions, and those that have stopped.
     */
    public static final String STREAM_METADATA = "http-stream";

    /** Why the offset advances. A stream must not move a group of other consumers, which would then skip records. */
    public enum Cause {
        OPERATOR,
        /** A stream sets its first position. An existing committed offset is claimed, but not moved. */
        STREAM_START,
        STREAM_COMMIT
    }

    /** The resulting committed offset. */
    public record Reply(long offset) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.skipRecords(this, replyTo, decisionBuilder);
    }
}
