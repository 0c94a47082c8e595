package io.millrace.coordinator.group.event;

import io.millrace.common.TopicId;
import java.util.Optional;

/**
 * A group's stored committed offset for one partition. Immutable.
 *
 * @param topicId the topic ID, or {@link TopicId#ZERO} if it was unknown at commit time
 * @param offset the next offset to consume
 * @param leaderEpoch the leader epoch of the last consumed record, or -1 if unknown
 * @param metadata arbitrary client metadata
 * @param commitTimestampMs the wall-clock time of the commit
 * @param expireTimestampMs the expiry time, if the client specified a retention (OffsetCommit v2-v4)
 */
public record CommittedOffset(
        TopicId topicId,
        long offset,
        int leaderEpoch,
        String metadata,
        long commitTimestampMs,
        Optional<Long> expireTimestampMs) {}
