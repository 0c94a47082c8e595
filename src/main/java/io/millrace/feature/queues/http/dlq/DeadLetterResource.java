package io.millrace.feature.queues.http.dlq;

import static io.millrace.http.BodySchema.flag;
import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.oneOf;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.filter.RecordFilter;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BodySchema;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Redrives or discards DLQ records: {@code POST /admin/dead-letters/{topic}/redrive} and {@code …/discard}. With {@code
 * dry_run}, the response is a plan. Explicitly selected records are processed immediately, and a redrive by filter runs
 * as a task. Thread-safe because all work runs on the tasks' context.
 */
final class DeadLetterResource {
    private static final int TIMEOUT_MS = 60_000;
    private static final int DEFAULT_RATE = 100;
    private static final int MAX_RATE = 100_000;
    /** The maximum number of records that a plan counts. */
    private static final long MAX_COUNTED = 100_000;

    private static final JsonObject RECORDS =
            listOf(object().withRequired("partition", number()).withRequired("offset", number()));
    private static final BodySchema CHOICE = object().with(RecordsAlias.STANDARD, RECORDS)
            .with(RecordsAlias.EARLIER, RECORDS)
            .with("filter", text())
            .with("all", flag())
            .with("again", flag())
            .with("max", number());

    private final Vertx vertx;
    /** Wall-clock time. */
    private final LongSupplier clock;

    private final DeadLetterTopicLookup topics;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final RedriveTasks tasks;
    private final DeadLetterScanRequests deadLetterScanRequests;
    private final ForwardedRequests forwarded;
    private final CoordinatorLookup coordinators;

    DeadLetterResource(
            Vertx vertx,
            LongSupplier clock,
            DeadLetterTopicLookup topics,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            RedriveTasks tasks,
            DeadLetterScanRequests deadLetterScanRequests,
            ForwardedRequests forwarded,
            CoordinatorLookup coordinators) {
        this.vertx = vertx;
        this.clock = clock;
        this.topics = topics;
        this.reads = reads;
        this.ledger = ledger;
        this.tasks = tasks;
        this.deadLetterScanRequests = deadLetterScanRequests;
        this.forwarded = forwarded;
        this.coordinators = coordinators;
    }

    void addTo(RouteTable.Builder routes) {
        String topic = "/admin/dead-letters/{topic}";
        ApiHandler left = owned("letters-left", deadLetterScanRequests::onDisconnect);
        routes.post(
                        topic + "/redrive",
                        onTopic(ALTER).and(onCluster(ALTER)),
                        RecordsAlias.selecting(owned("letter-redrive", deadLetterScanRequests.waiting(this::redrive))),
                        "dry_run")
                .onUndelivered(left)
                .body(CHOICE.with("to", oneOf("auto", "group", "source", "topic"))
                        .with("topic", text())
                        .with("rate", number()))
                .get(topic + "/redrive", onTopic(DESCRIBE), owned("letter-redrive-state", this::state))
                .delete(topic + "/redrive", onTopic(ALTER), owned("letter-redrive-cancel", this::cancel))
                .post(
                        topic + "/discard",
                        onTopic(ALTER),
                        RecordsAlias.selecting(owned("letter-discard", deadLetterScanRequests.waiting(this::discard))),
                        "dry_run")
                .onUndelivered(left)
                .body(CHOICE);
    }

    private ApiHandler owned(String name, ApiHandler handler) {
        return forwarded.byOwner(
                name,
                request -> coordinators
                        .ofGroup(RedriveTaskStore.GROUP)
                        .map(outcome -> Problems.valueOf(outcome).nodeId()),
                TIMEOUT_MS,
                request -> tasks.onOwner(() -> handler.handle(request)));
    }

    private Future<ApiReply> redrive(ApiRequest request, ScanCaller asker) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        JsonFields body = request.json();
        DeadLetterSelection choice = DeadLetterSelection.read(body);
        RedriveDestination to = RedriveDestination.read(body);
        int rate = body.number("rate", 1, MAX_RATE).orElse((long) DEFAULT_RATE).intValue();
        body.rejectUnknownFields();
        if (to.kind() == RedriveDestination.Kind.TOPIC) {
            topics.requireExisting(to.topic());
        }
        return vertx.executeBlocking(choice::compiled).compose(filter -> {
            if (request.queryFlag("dry_run")) {
                return plan(newScan(topic, choice, filter, asker), to).map(ApiReply::json);
            }
            return choice.isChosen()
                    ? redriveNow(topic, choice, filter, to).map(ApiReply::json)
                    : tasks.begin(topic, RedriveTask.begin(choice, to, rate, clock.getAsLong()))
                            .map(task -> new ApiReply(
                                    202, ApiReply.JSON, task.toJson().toBuffer()));
        });
    }

    private DeadLetterScan newScan(
            TopicRegistration topic, DeadLetterSelection choice, RecordFilter filter, ScanCaller asker) {
        return new DeadLetterScan(reads, ledger, topic, choice, filter, clock.getAsLong(), asker);
    }

    private Future<JsonObject> redriveNow(
            TopicRegistration topic, DeadLetterSelection choice, RecordFilter filter, RedriveDestination to) {
        List<String> failures = new ArrayList<>();
        long[] redriven = {0};
        return newScan(topic, choice, filter, ScanCaller.withoutDeadline())
                .run(found -> tasks.redriveAndResolve(topic, found, found.deadLetters(), to)
                        .map(tally -> {
                            redriven[0] += tally.redriven().size();
                            failures.addAll(tally.failures());
                            return true;
                        }))
                .map(done -> {
                    if (redriven[0] == 0) {
                        throw new RequestRejectedException(
                                ProblemCode.ILLEGAL_STATE,
                                failures.isEmpty()
                                        ? "None of the selected records is open. They were already redriven or discarded, or are not"
                                                + " DLQ records."
                                        : failures.get(0));
                    }
                    return new JsonObject()
                            .put("dry_run", false)
                            .put("redriven", redriven[0])
                            .put("failures", new JsonArray(failures));
                });
    }

    /** Returns the record count per destination, and the groups that consume there. */
    private Future<JsonObject> plan(DeadLetterScan newScan, RedriveDestination to) {
        Map<String, Long> groups = new TreeMap<>();
        Map<String, Long> copies = new TreeMap<>();
        long[] count = {0};
        return newScan.run(found -> {
                    for (DeadLetterRecord deadLetterRecord : found.deadLetters()) {
                        count[0]++;
                        if (Redrive.isInPlace(deadLetterRecord, to)) {
                            groups.merge(deadLetterRecord.parsedHeaders().groupId(), 1L, Long::sum);
                        } else {
                            boolean elsewhere = to.kind() == RedriveDestination.Kind.TOPIC;
                            copies.merge(
                                    elsewhere
                                            ? to.topic()
                                            : deadLetterRecord
                                                    .parsedHeaders()
                                                    .source()
                                                    .topic(),
                                    1L,
                                    Long::sum);
                        }
                    }
                    return Future.succeededFuture(count[0] < MAX_COUNTED);
                })
                .compose(complete -> topics.readers(new TreeSet<>(copies.keySet()))
                        .map(readers -> new JsonObject()
                                .put("dry_run", true)
                                .put("letters", count[0])
                                .put("counted_all", complete)
                                .put("in_place", counts(groups, "group", Map.of()))
                                .put("copies", counts(copies, "topic", readers))));
    }

    private static JsonArray counts(Map<String, Long> all, String name, Map<String, JsonArray> readers) {
        JsonArray counts = new JsonArray();
        all.forEach((key, count) -> {
            JsonObject one = new JsonObject().put(name, key).put("letters", count);
            if (readers.containsKey(key)) {
                one.put("read_by", readers.get(key));
            }
            counts.add(one);
        });
        return counts;
    }

    private Future<ApiReply> state(ApiRequest request) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        return tasks.latest(topic)
                .map(task -> ApiReply.json(
                        task.map(RedriveTask::toJson).orElseGet(() -> new JsonObject().put("state", "none"))));
    }

    private Future<ApiReply> cancel(ApiRequest request) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        return tasks.cancel(topic)
                .map(task -> ApiReply.json(
                        task.map(RedriveTask::toJson).orElseGet(() -> new JsonObject().put("state", "none"))));
    }

    /**
     * Discards a bounded number of records. If {@code complete} is false, the client repeats the request, which skips
     * those already resolved.
     */
    private Future<ApiReply> discard(ApiRequest request, ScanCaller asker) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        boolean dryRun = request.queryFlag("dry_run");
        JsonFields body = request.json();
        DeadLetterSelection choice = DeadLetterSelection.read(body);
        body.rejectUnknownFields();
        long[] count = {0};
        return vertx.executeBlocking(choice::compiled)
                .compose(filter -> newScan(topic, choice, filter, asker).run(found -> {
                    count[0] += found.deadLetters().size();
                    List<Long> offsets = found.deadLetters().stream()
                            .map(DeadLetterRecord::offset)
                            .toList();
                    return (dryRun
                                    ? Future.<Void>succeededFuture()
                                    : ledger.resolve(
                                            topic, found.partition(), found.withGaps(offsets), found.logStart(), false))
                            .map(true);
                }))
                .map(complete -> ApiReply.json(new JsonObject()
                        .put("dry_run", dryRun)
                        .put("letters", count[0])
                        .put("complete", complete || count[0] >= choice.max())));
    }
}
