package io.millrace.feature.queues.http.dlq;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a redrive. Immutable.
 *
 * @param topic the target for {@link Kind#TOPIC}; otherwise empty
 * @param mayCopy false if the caller may not write to the topic, or has confirmed a plan without copies
 */
record RedriveDestination(Kind kind, String topic, boolean mayCopy) {
    /** The kind of destination. */
    enum Kind {
        /** Redelivers in place for share groups, and appends a copy to the source topic for other groups. */
        AUTO,
        /** Redelivers the record to the share group that dead-lettered it. Other consumers are not affected. */
        GROUP,
        /** Appends a copy to the record's source partition. */
        SOURCE,
        /** Appends a copy to another topic. */
        TOPIC;

        String lowerName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the request names the topic that gets the records. */
    boolean requestsCopies() {
        return kind == Kind.SOURCE || kind == Kind.TOPIC;
    }

    static RedriveDestination automatic(boolean mayCopy) {
        return new RedriveDestination(Kind.AUTO, "", mayCopy);
    }

    static RedriveDestination of(@Nullable String kindName, @Nullable String topicName, boolean mayCopy) {
        String to = Objects.requireNonNullElse(kindName, "auto");
        String topic = Objects.requireNonNullElse(topicName, "");
        Kind kind = switch (to) {
            case "auto" -> Kind.AUTO;
            case "group" -> Kind.GROUP;
            case "source" -> Kind.SOURCE;
            case "topic" -> Kind.TOPIC;
            default -> throw unknown(to);
        };
        if ((kind == Kind.TOPIC) == topic.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The field 'topic' and \"to\":\"topic\" must be used together, as in"
                            + " {\"to\":\"topic\",\"topic\":\"orders-again\"}.");
        }
        return new RedriveDestination(kind, topic, mayCopy);
    }

    private static RequestRejectedException unknown(String to) {
        return new RequestRejectedException(
                ProblemCode.UNPROCESSABLE,
                "Invalid value '" + to + "' for the field 'to'. Valid values: auto, group, source, topic.");
    }
}
