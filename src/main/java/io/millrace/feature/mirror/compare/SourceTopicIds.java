package io.millrace.feature.mirror.compare;

import io.millrace.common.TopicId;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Topic IDs for the mirrors of a cluster whose topics have none, as in Kafka before 2.8. Stateless. */
public final class SourceTopicIds {
    private SourceTopicIds() {}

    /** The ID that the source reports, or else one that is the same on every broker and differs for each cluster and name. */
    public static TopicId of(TopicId reported, String clusterId, String topic) {
        if (!reported.equals(TopicId.ZERO)) {
            return reported;
        }
        UUID derived = UUID.nameUUIDFromBytes((clusterId + "/" + topic).getBytes(StandardCharsets.UTF_8));
        // With its top bit cleared, the ID never starts with a dash and cannot be mistaken for a command-line option.
        return new TopicId(derived.getMostSignificantBits() & Long.MAX_VALUE, derived.getLeastSignificantBits());
    }
}
