package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/**
 * Fetches a group's committed offsets. Immutable.
 *
 * @param memberId validated if present (v9)
 * @param memberEpoch validated if not negative (v9)
 * @param requireStable whether partitions with pending transactional offsets return an error (KIP-447)
 * @param partitions empty for all partitions
 */
public record OffsetFetch(
        String groupId,
        Optional<String> memberId,
        int memberEpoch,
        boolean requireStable,
        Optional<List<TopicPartition>> partitions)
        implements GroupCommand<OffsetFetch.Reply> {

    /** Indicates that no offset is committed. */
    public static final long NO_OFFSET = -1;

    /** Indicates an unknown leader epoch. */
    public static final int NO_LEADER_EPOCH = -1;

    public OffsetFetch {
        partitions = partitions.map(List::copyOf);
    }

    /** The requested partitions in request order, or all partitions with a committed offset. */
    public record Reply(List<FetchedOffset> offsets) {}

    /** A committed offset. The offset is {@link #NO_OFFSET} if there is none or on error. */
    public record FetchedOffset(
            TopicPartition partition, long offset, int leaderEpoch, String metadata, Optional<OperationError> error) {}

    /** A consumer that resumes from a stale offset would reprocess records that it has already committed. */
    @Override
    public boolean needsLeadershipCheck() {
        return true;
    }

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.fetchOffsets(this, replyTo, decisionBuilder);
    }
}
