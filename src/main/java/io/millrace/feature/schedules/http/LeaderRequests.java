package io.millrace.feature.schedules.http;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleCancellation.Canceled;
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
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.masking.RecordMask;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles a leader's part of the requests that {@link ScheduleResource} has authorized. Thread-safe. */
public final class LeaderRequests {
    static final BrokerCall<None, List<LedPartition>> STATUS =
            BrokerCall.ofList("schedule-status", None.class, LedPartition.class);
    static final String LIST = "schedule-list";
    static final String CANCEL = "schedule-cancel";

    static final String SEARCH = "schedule-search";
    static final String CANCEL_DRY_RUN = "schedule-cancel-dry-run";

    /** The query parameter with the partitions that a leader is asked about. */
    static final String PARTITIONS = "partitions";

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,18}):(\\d{1,9}):(\\d{1,18})");

    private final ClusterView cluster;
    private final ScheduleQueries queries;
    private final Clock clock;
    private final PayloadCodec codec;
    private final WorkerExecutor workers;

    record LedPartition(
            String topic,
            int partition,
            boolean loading,
            long pending,
            @Nullable Long nextDueMs,
            long overdueMs,
            @Nullable String error) {}

    public LeaderRequests(
            ClusterView cluster, ScheduleQueries queries, Clock clock, PayloadCodec codec, WorkerExecutor workers) {
        this.cluster = cluster;
        this.queries = queries;
        this.clock = clock;
        this.codec = codec;
        this.workers = workers;
    }

    public void registerWith(ScatterGather brokers) {
        brokers.serveSync(STATUS, none -> statuses());
        brokers.serve(LIST, request -> scan(request).map(PendingScan.Result::records));
        brokers.register(SEARCH, request -> scan(request).map(ApiReply::ok));
        brokers.serve(CANCEL, request -> cancel(request, queries::cancel));
        brokers.serve(CANCEL_DRY_RUN, request -> cancel(request, queries::canceledBy));
    }

    private List<LedPartition> statuses() {
        long nowMs = clock.nowMs();
        return queries.ledPartitions().stream()
                .map(status -> new LedPartition(
                        status.partition().topic(),
                        status.partition().partition(),
                        status.isLoading(),
                        status.pending(),
                        status.nextDueMs().isPresent() ? status.nextDueMs().getAsLong() : null,
                        status.overdueMs(nowMs),
                        status.error().or(status::postponement).orElse(null)))
                .toList();
    }

    /** The records are decoded with the schemas of their target. */
    private Future<PendingScan.Result> scan(ApiRequest request) {
        TopicRegistration topic = topic(cluster, request);
        TopicRegistration target = cluster.image()
                .topic(ScheduleSettings.targetOf(topic.overrides()))
                .orElse(topic);
        RecordMask mask = RecordMask.of(request.permissions(), cluster, topic);
        return codec.visibleTo(request.permissions())
                .displayDecoder(target.name(), target.overrides())
                .map(decoder -> new PendingPreviews(request, decoder, mask, workers))
                .compose(previews -> new PendingScan(
                                queries, topic.id(), partitions(request), selection(request), previews, clock)
                        .run());
    }

    private Future<List<Canceled>> cancel(
            ApiRequest request, BiFunction<PartitionId, Instruction.Cancel, Future<Outcome<List<DueRecord>>>> action) {
        TopicId topic = topic(cluster, request).id();
        Instruction.Cancel cancel = request.path().containsKey("offset")
                ? new Instruction.CancelOffset(offset(request))
                : new Instruction.CancelId(id(request).orElseThrow());
        List<Future<Stream<Canceled>>> results = partitions(request).stream()
                .map(number -> action.apply(new PartitionId(topic, number), cancel)
                        .map(outcome -> Problems.valueOf(outcome).stream()
                                .map(due -> new Canceled(number, due.offset(), due.dueMs()))))
                .toList();
        return Future.all(results)
                .map(all -> results.stream().flatMap(Future::result).toList());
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
