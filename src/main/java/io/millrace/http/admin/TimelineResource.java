package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.LogTimes;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a histogram of a topic's records by timestamp. Each broker counts the partitions it leads. Thread-safe because
 * it has no mutable state.
 */
public final class TimelineResource {
    private static final String SPAN_HERE = "timeline-span";
    private static final String COUNT_HERE = "timeline-count";
    private static final int BUCKETS = 120;
    private static final int MAX_BUCKETS = 1_000;

    /** The times are absent if the topic has no records. */
    @JsonInclude(NON_NULL)
    record Timeline(
            @Nullable Long fromMs,
            @Nullable Long bucketMs,
            @Nullable Long firstMs,
            @Nullable Long lastMs,
            List<Long> records,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    private record Span(long fromMs, long toMs) {}

    private record Counts(List<Long> records) {}

    private final TopicViews views;
    private final LogTimes times;
    private final ScatterGather nodes;

    public TimelineResource(TopicViews views, LogTimes times, ScatterGather nodes) {
        this.views = views;
        this.times = times;
        this.nodes = nodes;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serve(
                SPAN_HERE,
                request -> times.timeRange(views.topic(request))
                        .map(range -> range.stream()
                                .map(span -> new Span(span.fromMs(), span.toMs()))
                                .toList()));
        nodes.serve(COUNT_HERE, this::countHere);
        routes.get("/admin/topics/{topic}/timeline", onTopic(DESCRIBE), "Counts the records of a topic over time")
                .query(
                        Param.text("from", "Start of the range, in milliseconds since the Unix epoch"),
                        Param.text("to", "End of the range, in milliseconds since the Unix epoch"),
                        Param.number("buckets", "Number of time buckets"))
                .handle(Timeline.class, this::timeline);
    }

    private Future<Timeline> timeline(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        int buckets = (int) request.queryNumber("buckets", BUCKETS, 1, MAX_BUCKETS);
        return nodes.queryLeadersOf(SPAN_HERE, request, topic).compose(responses -> {
            List<Span> spans = responses.as(Span.class);
            if (spans.isEmpty()) {
                return Future.succeededFuture(
                        new Timeline(null, null, null, null, List.of(), responses.unresponsive()));
            }
            long first = spans.stream().mapToLong(Span::fromMs).min().orElseThrow();
            long last = spans.stream().mapToLong(Span::toMs).max().orElseThrow();
            long from = request.queryNumber("from", first, 0, Long.MAX_VALUE);
            long to = Math.max(from + 1, request.queryNumber("to", last + 1, 0, Long.MAX_VALUE));
            long bucketMs = Math.max(1, (to - from + buckets - 1) / buckets);
            int used = (int) ((to - from + bucketMs - 1) / bucketMs);
            ApiRequest count = request.withQuery("from", Long.toString(from))
                    .withQuery("bucket_ms", Long.toString(bucketMs))
                    .withQuery("buckets", Integer.toString(used));
            return nodes.queryLeadersOf(COUNT_HERE, count, topic)
                    .map(counts -> new Timeline(
                            from, bucketMs, first, last, sum(counts.as(Counts.class), used), counts.unresponsive()));
        });
    }

    private static List<Long> sum(List<Counts> brokers, int buckets) {
        return IntStream.range(0, buckets)
                .mapToObj(bucket -> brokers.stream()
                        .mapToLong(counts -> counts.records().get(bucket))
                        .sum())
                .toList();
    }

    private Future<List<Counts>> countHere(ApiRequest request) {
        long from = request.queryNumber("from", 0, 0, Long.MAX_VALUE);
        long bucketMs = request.queryNumber("bucket_ms", 1, 1, Long.MAX_VALUE);
        int buckets = (int) request.queryNumber("buckets", BUCKETS, 1, MAX_BUCKETS + 1);
        return times.recordCounts(views.topic(request), from, bucketMs, buckets)
                .map(counts -> List.of(new Counts(Arrays.stream(counts).boxed().toList())));
    }
}
