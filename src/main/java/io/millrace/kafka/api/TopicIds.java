package io.millrace.kafka.api;

import io.millrace.common.TopicId;
import org.apache.kafka.common.Uuid;

/** Converts topic IDs between the wire type and the internal type. */
public final class TopicIds {
    private TopicIds() {}

    /** Converts a wire ID; the zero ID maps to the zero ID. */
    public static TopicId of(Uuid id) {
        return id.equals(Uuid.ZERO_UUID)
                ? TopicId.ZERO
                : new TopicId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** The inverse of {@link #of}. */
    public static Uuid toUuid(TopicId id) {
        return id.equals(TopicId.ZERO) ? Uuid.ZERO_UUID : new Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }
}
