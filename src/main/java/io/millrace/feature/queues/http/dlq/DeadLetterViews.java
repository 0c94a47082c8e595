package io.millrace.feature.queues.http.dlq;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.filter.RecordFilter;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The read-only DLQ routes: {@code GET /admin/dead-letters} lists the topics, {@code …/{topic}} describes one with its
 * failure reasons, and {@code …/{topic}/letters} lists its records. Any broker serves them. Thread-safe because it has
 * no state of its own.
 */
final class DeadLetterViews {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 1_000;
    /** The maximum number of records over which failure reasons are counted. */
    private static final int MAX_COUNTED = 10_000;

    private final Vertx vertx;
    private final DeadLetterTopicLookup topics;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final DeadLetterScanRequests deadLetterScanRequests;

    DeadLetterViews(
            Vertx vertx,
            DeadLetterTopicLookup topics,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            DeadLetterScanRequests deadLetterScanRequests) {
        this.deadLetterScanRequests = deadLetterScanRequests;
        this.vertx = vertx;
        this.topics = topics;
        this.reads = reads;
        this.ledger = ledger;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get("/admin/dead-letters", onCluster(DESCRIBE), this::list)
                .get(
                        "/admin/dead-letters/{topic}",
                        onTopic(READ),
                        RecordsAlias.counting(deadLetterScanRequests.waiting(this::describe)))
                .onUndelivered(deadLetterScanRequests::onDisconnect);
        for (String field : List.of(RecordsAlias.STANDARD, RecordsAlias.EARLIER)) {
            routes.get(
                            "/admin/dead-letters/{topic}/" + field,
                            onTopic(READ),
                            deadLetterScanRequests.waiting((request, asker) -> listRecords(request, asker, field)),
                            "filter",
                            "state",
                            "partition",
                            "offset",
                            "limit")
                    .onUndelivered(deadLetterScanRequests::onDisconnect);
        }
    }

    private Future<ApiReply> list(ApiRequest request) {
        Sequence reading = new Sequence();
        List<Future<JsonObject>> found =
                topics.all().stream().map(topic -> summary(topic, reading)).toList();
        return Future.join(found).map(done -> {
            JsonArray all = new JsonArray();
            found.forEach(topic -> all.add(topic.result()));
            return ApiReply.json(new JsonObject().put("topics", all));
        });
    }

    private Future<JsonObject> summary(TopicRegistration topic, Sequence reading) {
        List<Future<Long>> open = IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> Future.all(reads.span(topic, partition), ledger.load(topic, partition))
                        .compose(found -> openCount(topic, partition, found.resultAt(0), found.resultAt(1), reading)))
                .toList();
        return Future.join(open).transform(done -> {
            boolean all = done.succeeded();
            return Future.succeededFuture(new JsonObject()
                    .put("topic", topic.name())
                    .put("partitions", topic.partitions().size())
                    .put("groups", new JsonArray(topics.writers(topic.name())))
                    .put("open", all ? open.stream().mapToLong(Future::result).sum() : null));
        });
    }

    /** Leaves out the transaction markers of a schedule topic's DLQ, as far as one read reaches. */
    private Future<Long> openCount(
            TopicRegistration topic,
            int partition,
            DeadLetterReader.Span span,
            ResolvedDeadLetters resolved,
            Sequence reading) {
        long offsets = resolved.openCount(span);
        if (offsets == 0 || !topics.isOfScheduleTopic(topic.name())) {
            return Future.succeededFuture(offsets);
        }
        return reading.next(() -> reads.read(topic, partition, Math.max(span.first(), resolved.startOffset()))
                .map(chunk -> offsets
                        - chunk.gaps().stream()
                                .filter(gap -> gap < span.end() && resolved.isOpen(gap))
                                .count()));
    }

    /** Runs the reads of a request one at a time, which bounds their memory. Thread-safe. */
    private static final class Sequence {
        private final AtomicReference<Future<Long>> last = new AtomicReference<>(Future.succeededFuture(0L));

        Future<Long> next(Supplier<Future<Long>> read) {
            Promise<Long> done = Promise.promise();
            return last.getAndSet(done.future()).transform(before -> read.get()).andThen(done);
        }
    }

    /** A single scan of the unresolved records yields both the oldest record and the failure reasons. */
    private Future<ApiReply> describe(ApiRequest request, ScanCaller asker) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        Map<List<String>, Integer> reasons = new TreeMap<>(Comparator.comparing(List::toString));
        long[] oldestMs = {Long.MAX_VALUE};
        int[] counted = {0};
        DeadLetterSelection all = new DeadLetterSelection(Map.of(), "", true, MAX_COUNTED);
        return summary(topic, new Sequence())
                .compose(summary -> new DeadLetterScan(
                                reads, ledger, topic, all, RecordFilter.allOf(List.of()), Long.MAX_VALUE, asker)
                        .run(found -> {
                            for (DeadLetterRecord deadLetterRecord : found.deadLetters()) {
                                counted[0]++;
                                oldestMs[0] = Math.min(oldestMs[0], deadLetterRecord.timestampMs());
                                reasons.merge(
                                        List.of(
                                                deadLetterRecord.parsedHeaders().groupId(),
                                                deadLetterRecord.parsedHeaders().reason(),
                                                deadLetterRecord.parsedHeaders().error()),
                                        1,
                                        Integer::sum);
                            }
                            return Future.succeededFuture(true);
                        })
                        .map(complete -> {
                            JsonArray byReason = new JsonArray();
                            reasons.forEach((key, count) -> byReason.add(new JsonObject()
                                    .put("group", key.get(0))
                                    .put("reason", key.get(1))
                                    .put("error", key.get(2))
                                    .put("letters", count)));
                            return ApiReply.json(summary.put("oldest_ms", counted[0] == 0 ? null : oldestMs[0])
                                    .put("reasons", byReason)
                                    .put("counted", counted[0])
                                    .put("counted_all", complete));
                        }));
    }

    private Future<ApiReply> listRecords(ApiRequest request, ScanCaller asker, String field) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        int limit = (int) request.queryNumber("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
        int partition =
                (int) request.queryNumber("partition", 0, 0, topic.partitions().size() - 1L);
        long offset = request.queryNumber("offset", 0, 0, Long.MAX_VALUE);
        String state = request.queryParameter("state").orElse("open");
        if (!List.of("open", "all").contains(state)) {
            throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, "state=" + state + " must be open or all.");
        }
        Optional<String> filter = request.queryParameter("filter").filter(text -> !text.isBlank());
        JsonObject wanted = filter.map(text -> new JsonObject().put("filter", text))
                .orElseGet(() -> new JsonObject().put("all", true))
                .put("again", true);
        DeadLetterSelection choice = DeadLetterSelection.read(JsonFields.read(wanted.toBuffer()));
        DeadLetterSelection page = new DeadLetterSelection(Map.of(), choice.filter(), true, limit);
        List<JsonObject> found = new ArrayList<>();
        return vertx.executeBlocking(choice::compiled).compose(compiled -> {
            DeadLetterScan walk = new DeadLetterScan(reads, ledger, topic, page, compiled, Long.MAX_VALUE, asker)
                    .from(partition, offset);
            return (state.equals("open") ? walk : walk.withResolved())
                    .run(part -> show(part, found, asker.permissions()))
                    .map(complete -> ApiReply.json(new JsonObject()
                            .put("topic", topic.name())
                            .put(field, new JsonArray(found))
                            .put(
                                    "next",
                                    complete
                                            ? null
                                            : new JsonObject()
                                                    .put("partition", walk.partition())
                                                    .put("offset", walk.offset()))));
        });
    }

    private Future<Boolean> show(
            DeadLetterScan.Page part, List<JsonObject> found, CallerPermissions callerPermissions) {
        PayloadDecoder payloads = reads.newDecoder(callerPermissions);
        return payloads.fetchFor(part.deadLetters())
                .compose(done -> reads.runThrottled(() -> {
                    for (DeadLetterRecord deadLetterRecord : part.deadLetters()) {
                        String state = part.resolved().stateOf(deadLetterRecord.offset());
                        found.add(DeadLetterJson.of(
                                deadLetterRecord, new DecodedRecord(deadLetterRecord, payloads), state));
                    }
                    return true;
                }));
    }
}
