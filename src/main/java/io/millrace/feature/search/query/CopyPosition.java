package io.millrace.feature.search.query;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.stream.CheckpointStore;
import io.millrace.http.stream.EventId;
import io.millrace.http.stream.StreamPositions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a copy consists of, and how far it has certainly come. Its event ID lets any broker continue it. Immutable.
 *
 * @param nonce distinguishes the producer IDs of this copy from those of all others
 * @param partitionCount of the target when the copy started, so that a key keeps its partition
 * @param checksum of the target's ID and the parameters that select and place records
 * @param remaining the ranges that have records which are not known to be stored
 */
record CopyPosition(
        long nonce,
        long startedMs,
        int partitionCount,
        int checksum,
        long sent,
        long sentBytes,
        List<SearchPlan> remaining) {
    private static final Pattern ID = Pattern.compile(
            "copy;([0-9a-f]{1,16});([0-9]{1,18});([1-9][0-9]{0,8});([0-9a-f]{1,8});([0-9]{1,18});([0-9]{1,18});([^;]+);([^;]+)");

    /** Parses an event ID, and rejects one with which the request could repeat or miss records. */
    static Future<CopyPosition> resolve(
            String id, SendRequest request, CheckpointStore checkpoints, long oldestStartMs) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Last-Event-ID '" + id + "' is not a valid event ID of a copy.");
        }
        if (Integer.parseUnsignedInt(parts.group(4), 16) != request.checksum()) {
            throw new RequestRejectedException(
                    ProblemCode.EVENT_ID_EXPIRED,
                    "The event ID belongs to a copy with other parameters, or topic '"
                            + request.target().name()
                            + "' was recreated since. Only the rate can change when a copy is resumed.");
        }
        if (Long.parseLong(parts.group(2)) < oldestStartMs) {
            throw new RequestRejectedException(
                    ProblemCode.EVENT_ID_EXPIRED,
                    "The copy started more than producer.id.expiration.ms ago, so the target no longer knows which"
                            + " records it has. Check the target, and start a new copy for the rest.");
        }
        TopicId source = request.search().topic().id();
        Future<Map<Integer, Long>> begins =
                EventId.parse("Last-Event-ID", parts.group(7)).resolve(source, checkpoints);
        Future<Map<Integer, Long>> ends =
                EventId.parse("Last-Event-ID", parts.group(8)).resolve(source, checkpoints);
        return Future.all(begins, ends)
                .map(all -> new CopyPosition(
                        Long.parseUnsignedLong(parts.group(1), 16),
                        Long.parseLong(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        request.checksum(),
                        Long.parseLong(parts.group(5)),
                        Long.parseLong(parts.group(6)),
                        begins.result().entrySet().stream()
                                .map(at -> new SearchPlan(
                                        at.getKey(),
                                        at.getValue(),
                                        ends.result().getOrDefault(at.getKey(), at.getValue()),
                                        false))
                                .toList()));
    }

    /** The positions of a running copy. Owned by the connection's event loop, which moves nothing while it waits for an ID. */
    static final class Cursor {
        private final CopyPosition start;
        private final SearchRequest search;
        private final StreamPositions begins;
        private final StreamPositions ends;

        Cursor(CopyPosition start, SearchRequest search, CheckpointStore checkpoints, Clock clock) {
            this.start = start;
            this.search = search;
            this.begins = new StreamPositions(search.topic().id(), checkpoints, clock);
            this.ends = new StreamPositions(search.topic().id(), checkpoints, clock);
            for (SearchPlan plan : start.remaining()) {
                begins.move(plan.partition(), plan.begin());
                ends.move(plan.partition(), plan.end());
            }
        }

        /** Moves past a record that the target has acknowledged. */
        void pass(Match match) {
            if (search.order() == SearchOrder.OLDEST) {
                begins.move(match.partition(), match.offset() + 1);
            } else {
                ends.move(match.partition(), match.offset());
            }
        }

        Future<String> eventId(long sent, long sentBytes) {
            return Future.all(text(begins), text(ends))
                    .map(ranges -> "copy;%s;%s;%s;%s;%s;%s;%s;%s"
                            .formatted(
                                    Long.toHexString(start.nonce()),
                                    start.startedMs(),
                                    start.partitionCount(),
                                    Integer.toHexString(start.checksum()),
                                    sent,
                                    sentBytes,
                                    ranges.<String>resultAt(0),
                                    ranges.<String>resultAt(1)));
        }

        private Future<String> text(StreamPositions positions) {
            return positions
                    .forEventId()
                    .map(current -> new EventId(search.topic().id(), current).text());
        }
    }
}
