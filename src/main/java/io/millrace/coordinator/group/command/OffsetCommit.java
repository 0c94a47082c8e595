package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/**
 * Commits offsets for a group. The caller has resolved the topics and omitted unknown ones. Immutable.
 *
 * @param memberId empty, with a negative generation, for a simple consumer or an admin tool
 * @param generationId the generation (classic protocol) or the member epoch (consumer protocol)
 * @param retentionMs the offset retention in v2 to v4; empty to use {@code offsets.retention.minutes}
 * @param transaction the enclosing transaction, whose commit makes the offsets visible; empty if non-transactional
 * @param supportsMemberEpochs whether the client understands STALE_MEMBER_EPOCH (v9); older clients get
 *     ILLEGAL_GENERATION
 */
public record OffsetCommit(
        String groupId,
        String memberId,
        Optional<String> groupInstanceId,
        int generationId,
        Optional<Long> retentionMs,
        Optional<OffsetTransaction> transaction,
        boolean supportsMemberEpochs,
        List<PartitionOffset> offsets)
        implements GroupCommand<OffsetCommit.Reply> {

    public OffsetCommit {
        offsets = List.copyOf(offsets);
    }

    /** Creates a non-transactional commit. */
    public OffsetCommit(
            String groupId,
            String memberId,
            Optional<String> groupInstanceId,
            int generationId,
            Optional<Long> retentionMs,
            boolean supportsMemberEpochs,
            List<PartitionOffset> offsets) {
        this(
                groupId,
                memberId,
                groupInstanceId,
                generationId,
                retentionMs,
                Optional.empty(),
                supportsMemberEpochs,
                offsets);
    }

    /** The offset to commit for one partition. */
    public record PartitionOffset(
            TopicId topicId, TopicPartition partition, long offset, int leaderEpoch, String metadata) {}

    /** The result for each partition, in request order. */
    public record Reply(List<PartitionResult> partitions) {}

    /** The result for one partition. No error means that the offset was stored. */
    public record PartitionResult(TopicPartition partition, Optional<OperationError> error) {}

    /** A transaction state error is fatal to the producer, so it must not be based on stale state. */
    @Override
    public boolean needsLeadershipCheck() {
        return true;
    }

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.commitOffsets(this, replyTo, decisionBuilder);
    }
}
