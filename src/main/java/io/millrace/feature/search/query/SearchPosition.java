package io.millrace.feature.search.query;

import io.millrace.common.TopicId;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.stream.CheckpointStore;
import io.millrace.http.stream.EventId;
import io.vertx.core.Future;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A search's resume position. Its event ID is {@code order;matches;positions}, which ends with the {@link EventId} of a stream. Immutable.
 *
 * @param matches the number of matches sent so far
 * @param offsets where each partition resumes: inclusive when searching forward, exclusive when searching backward
 */
record SearchPosition(SearchOrder order, long matches, Map<Integer, Long> offsets) {
    private static final Pattern ID = Pattern.compile("(oldest|newest);([0-9]{1,18});(.+)");

    SearchPosition {
        offsets = Map.copyOf(offsets);
    }

    static Future<SearchPosition> resolve(String id, TopicId topicId, CheckpointStore checkpoints) {
        Matcher parts = ID.matcher(id);
        EventId last = (parts.matches() ? EventId.parse(parts.group(3), topicId) : Optional.<EventId>empty())
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "Last-Event-ID '" + id + "' is not a valid search event ID."));
        SearchOrder order = SearchOrder.valueOf(parts.group(1).toUpperCase(Locale.ROOT));
        long matches = Long.parseLong(parts.group(2));
        return last.resolve(topicId, checkpoints).map(offsets -> new SearchPosition(order, matches, offsets));
    }

    static String eventId(SearchOrder order, long matches, String positions) {
        return order.lowerName() + ";" + matches + ";" + positions;
    }
}
