package io.millrace.kafka.api;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import org.apache.kafka.common.Uuid;

/** Converts between the public topic IDs of the protocol and the storage IDs that all other code uses. */
public final class TopicIds {
    private TopicIds() {}

    /** Converts only the type; the zero ID maps to the zero ID. */
    public static TopicId of(Uuid id) {
        return id.equals(Uuid.ZERO_UUID)
                ? TopicId.ZERO
                : new TopicId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Returns the storage ID for an ID in a request. */
    public static TopicId storageId(ClusterImage image, Uuid id) {
        return image.storageId(of(id));
    }

    /** Returns the ID of a topic for a response. */
    public static Uuid publicId(ClusterImage image, TopicId storageId) {
        return toUuid(image.publicId(storageId));
    }

    /** The inverse of {@link #of}. */
    public static Uuid toUuid(TopicId id) {
        return id.equals(TopicId.ZERO) ? Uuid.ZERO_UUID : new Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }
}
