package io.millrace.http.stream;

import io.millrace.common.TopicId;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/** The ID of an event of a stream, a search or a copy, such as {@code Uq3ZfVn0Qx2mC9aT1bLw7g.0:42,1:7}. Immutable. */
public record EventId(TopicId topicId, EventPositions positions) {
    /** Parses the ID that a request has in the parameter or field {@code name}. */
    public static EventId parse(String name, String text) {
        return parse(text)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        name + " is not an event ID of this route. Send the ID exactly as it was received."));
    }

    /** Also accepts offsets without a topic ID, as those of the given topic. */
    public static Optional<EventId> parse(String text, TopicId current) {
        return parse(text).or(() -> EventPositions.parse(text).map(positions -> new EventId(current, positions)));
    }

    private static Optional<EventId> parse(String text) {
        int dot = text.indexOf('.');
        return TopicId.parse(text.substring(0, Math.max(0, dot)))
                .flatMap(topicId -> EventPositions.parse(text.substring(dot + 1))
                        .map(positions -> new EventId(topicId, positions)));
    }

    /** Returns the offsets, which mean nothing in a topic other than the one that they were taken from. */
    public Future<Map<Integer, Long>> resolve(TopicId current, CheckpointStore checkpoints) {
        if (!topicId.equals(current)) {
            throw new RequestRejectedException(
                    ProblemCode.EVENT_ID_EXPIRED,
                    "The event ID is from another topic, or the topic was recreated since. Start again without it.");
        }
        return checkpoints.resolve(topicId, positions);
    }

    /** Returns the part of an ID before its positions. */
    static String prefix(TopicId topicId) {
        return topicId + ".";
    }

    public String text() {
        return prefix(topicId) + positions.text();
    }
}
