package io.millrace.feature.schedules.http;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.runtime.ScheduleQueries;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Position;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Selection;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Handles a leader's part of the requests that {@link ScheduleResource} has authorized. Thread-safe. */
public final class LeaderRequests {
    static final String STATUS = "schedule-status";
    static final String LIST = "schedule-list";
    static final String CANCEL = "schedule-cancel";

    /** The query parameter with the partitions that a leader is asked about. */
    static final String PARTITIONS = "partitions";

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,18}):(\\d{1,9}):(\\d{1,18})");

    private final ClusterView cluster;
    private final ScheduleQueries queries;
    private final Clock clock;

    public LeaderRequests(ClusterView cluster, ScheduleQueries queries, Clock clock) {
        this.cluster = cluster;
        this.queries = queries;
        this.clock = clock;
    }

    public void registerWith(ScatterGather brokers) {
        brokers.registerSync(STATUS, request -> statuses());
        brokers.register(LIST, this::list);
        brokers.register(CANCEL, this::cancel);
    }

    private JsonArray statuses() {
        long nowMs = clock.nowMs();
        return new JsonArray(queries.ledPartitions().stream()
                .map(status -> new JsonObject()
                        .put("topic", status.partition().topic())
                        .put("partition", status.partition().partition())
                        .put("loading", status.isLoading())
                        .put("pending", status.pending())
                        .put(
                                "next_due_ms",
                                status.nextDueMs().isPresent()
                                        ? status.nextDueMs().getAsLong()
                                        : null)
                        .put("overdue_ms", status.overdueMs(nowMs))
                        .put("error", status.error().or(status::postponement).orElse(null)))
                .toList());
    }

    private Future<ApiReply> list(ApiRequest request) {
        return queries.list(topic(cluster, request).id(), partitions(request), selection(request))
                .map(outcome -> ApiReply.json(new JsonArray(Problems.valueOf(outcome).stream()
                        .map(listed -> json(listed.partition(), listed.due())
                                .put("id", listed.id().orElse(null))
                                .put("repeats", listed.repetition().orElse(null)))
                        .toList())));
    }

    private Future<ApiReply> cancel(ApiRequest request) {
        TopicId topic = topic(cluster, request).id();
        List<Future<List<JsonObject>>> results = new ArrayList<>();
        for (int number : partitions(request)) {
            PartitionId partition = new PartitionId(topic, number);
            Instruction.Cancel cancel = request.path().containsKey("offset")
                    ? new Instruction.CancelOffset(offset(request))
                    : new Instruction.CancelId(id(request).orElseThrow());
            results.add(queries.cancel(partition, cancel)
                    .map(outcome -> Problems.valueOf(outcome).stream()
                            .map(due -> json(number, due))
                            .toList()));
        }
        return Future.all(results)
                .map(all -> ApiReply.json(new JsonArray(results.stream()
                        .flatMap(result -> result.result().stream())
                        .toList())));
    }

    private static JsonObject json(int partition, DueRecord due) {
        return new JsonObject()
                .put("partition", partition)
                .put("offset", due.offset())
                .put("due_ms", due.dueMs());
    }

    private static List<Integer> partitions(ApiRequest request) {
        return Stream.of(request.queryParameter(PARTITIONS).orElseThrow().split(",", -1))
                .map(Integer::valueOf)
                .toList();
    }

    static TopicRegistration topic(ClusterView cluster, ApiRequest request) {
        String name = request.pathParameter("topic");
        TopicRegistration topic = cluster.image()
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        if (!ScheduleSettings.isEnabled(topic.overrides())) {
            throw new RequestRejectedException(
                    ProblemCode.TOPIC_NOT_FOUND,
                    "Topic '" + name + "' is not a schedule topic. Specify a topic that has schedule.target.");
        }
        return topic;
    }

    static long offset(ApiRequest request) {
        return QueryParameters.number("offset", request.pathParameter("offset"), 0, Long.MAX_VALUE);
    }

    private static Optional<String> id(ApiRequest request) {
        return request.queryParameter("id").map(String::strip);
    }

    /** Selects one record more than the request's limit, which becomes the cursor. */
    static Selection selection(ApiRequest request) {
        Position from = request.queryParameter("cursor")
                .map(LeaderRequests::cursor)
                .orElseGet(() -> new Position(timeMs(request, "from", 0), 0, 0));
        return new Selection(
                from,
                timeMs(request, "to", Long.MAX_VALUE),
                id(request),
                (int) request.queryNumber("limit", DEFAULT_LIMIT, 1, MAX_LIMIT) + 1);
    }

    private static Position cursor(String text) {
        Matcher parts = CURSOR.matcher(text);
        if (!parts.matches()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "cursor=" + text + " is invalid. Pass the cursor of the previous response.");
        }
        return new Position(
                Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    private static long timeMs(ApiRequest request, String name, long otherwise) {
        Outcome<Long> time = request.queryParameter(name)
                .map(text -> text.equals("0") ? Outcome.done(0L) : ScheduleHeaders.parseTime(name, text))
                .orElse(Outcome.done(otherwise));
        if (time instanceof Outcome.Refused<Long> invalid) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, invalid.error().message());
        }
        return Problems.valueOf(time);
    }
}
