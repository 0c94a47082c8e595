package io.millrace.http.stream;

import io.millrace.common.TopicId;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;

/** The ID of an event in the application API, such as {@code Uq3ZfVn0Qx2mC9aT1bLw7g.0:42,1:7}. Immutable. */
record EventId(TopicId topicId, EventPositions positions) {
    /** @param name where the request has the text */
    static EventId parse(String name, String text) {
        int dot = text.indexOf('.');
        return TopicId.parse(text.substring(0, Math.max(0, dot)))
                .flatMap(topicId ->
                        EventPositions.parse(text.substring(dot + 1)).map(positions -> new EventId(topicId, positions)))
                .orElseThrow(
                        () -> new RequestRejectedException(
                                ProblemCode.BAD_PARAMETER,
                                name
                                        + " is not an event ID of a stream under /api/v1. Send the ID exactly as it was received."));
    }

    String text() {
        return topicId + "." + positions.text();
    }
}
