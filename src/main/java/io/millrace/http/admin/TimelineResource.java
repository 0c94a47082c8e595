package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.LogTimes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/**
 * Serves a histogram of a topic's records by timestamp. Each broker counts the partitions it leads. Thread-safe because
 * it has no mutable state.
 */
public final class TimelineResource {
    private static final String SPAN_HERE = "timeline-span";
    private static final String COUNT_HERE = "timeline-count";
    private static final int BUCKETS = 120;
    private static final int MAX_BUCKETS = 1_000;

    private final TopicViews views;
    private final LogTimes times;
    private final ScatterGather nodes;

    public TimelineResource(TopicViews views, LogTimes times, ScatterGather nodes) {
        this.views = views;
        this.times = times;
        this.nodes = nodes;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.register(
                SPAN_HERE,
                request -> times.timeRange(views.topic(request)).map(span -> {
                    JsonArray found = new JsonArray();
                    span.ifPresent(there -> found.add(
                            new JsonObject().put("from_ms", there.fromMs()).put("to_ms", there.toMs())));
                    return ApiReply.json(found);
                }));
        nodes.register(COUNT_HERE, this::countHere);
        routes.get("/admin/topics/{topic}/timeline", onTopic(DESCRIBE), this::timeline, "from", "to", "buckets");
    }

    private Future<ApiReply> timeline(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        int buckets = (int) request.queryNumber("buckets", BUCKETS, 1, MAX_BUCKETS);
        return nodes.queryLeadersOf(SPAN_HERE, request, topic).compose(spans -> {
            if (spans.results().isEmpty()) {
                return Future.succeededFuture(ApiReply.json(
                        new JsonObject().put("records", new JsonArray()).put("unanswered", spans.unresponsive())));
            }
            long first = spans.results().stream()
                    .mapToLong(span -> span.getLong("from_ms"))
                    .min()
                    .orElseThrow();
            long last = spans.results().stream()
                    .mapToLong(span -> span.getLong("to_ms"))
                    .max()
                    .orElseThrow();
            long from = request.queryNumber("from", first, 0, Long.MAX_VALUE);
            long to = Math.max(from + 1, request.queryNumber("to", last + 1, 0, Long.MAX_VALUE));
            long bucketMs = Math.max(1, (to - from + buckets - 1) / buckets);
            return count(request, topic, from, bucketMs, (int) ((to - from + bucketMs - 1) / bucketMs))
                    .map(reply -> ApiReply.json(reply.put("first_ms", first).put("last_ms", last)));
        });
    }

    private Future<JsonObject> count(
            ApiRequest request, TopicRegistration topic, long from, long bucketMs, int buckets) {
        Map<String, String> query = new HashMap<>(request.query());
        query.put("from", Long.toString(from));
        query.put("bucket_ms", Long.toString(bucketMs));
        query.put("buckets", Integer.toString(buckets));
        ApiRequest question = new ApiRequest(
                request.method(), request.target(), request.path(), query, request.headers(), request.body());
        return nodes.queryLeadersOf(COUNT_HERE, question, topic).map(answers -> {
            long[] sum = new long[buckets];
            for (JsonObject node : answers.results()) {
                JsonArray records = node.getJsonArray("records");
                for (int bucket = 0; bucket < buckets; bucket++) {
                    sum[bucket] += records.getLong(bucket);
                }
            }
            JsonArray records = new JsonArray();
            for (long each : sum) {
                records.add(each);
            }
            return new JsonObject()
                    .put("from_ms", from)
                    .put("bucket_ms", bucketMs)
                    .put("records", records)
                    .put("unanswered", answers.unresponsive());
        });
    }

    private Future<ApiReply> countHere(ApiRequest request) {
        long from = request.queryNumber("from", 0, 0, Long.MAX_VALUE);
        long bucketMs = request.queryNumber("bucket_ms", 1, 1, Long.MAX_VALUE);
        int buckets = (int) request.queryNumber("buckets", BUCKETS, 1, MAX_BUCKETS + 1);
        return times.recordCounts(views.topic(request), from, bucketMs, buckets).map(counts -> {
            JsonArray records = new JsonArray();
            for (long count : counts) {
                records.add(count);
            }
            return ApiReply.json(new JsonArray().add(new JsonObject().put("records", records)));
        });
    }
}
