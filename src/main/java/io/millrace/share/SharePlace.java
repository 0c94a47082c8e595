package io.millrace.share;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.common.TopicId;

/** A partition as share consumers name it. Immutable. */
public record SharePlace(TopicId topicId, int partition) {
    /** That there is no such topic. */
    Refusal unknown() {
        return new Refusal(Reason.UNKNOWN_TOPIC_ID, "Topic ID " + topicId + " does not exist.");
    }
}
