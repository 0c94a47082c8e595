package io.millrace.share;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.common.TopicId;

/** A partition identified by topic ID, as in share consumer requests. Immutable. */
public record SharePlace(TopicId topicId, int partition) {
    /** Returns the error for an unknown topic ID. */
    Refusal unknown() {
        return new Refusal(Reason.UNKNOWN_TOPIC_ID, "Topic ID " + topicId + " does not exist.");
    }
}
