package io.millrace.feature.queues.http.dlq;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.text.Amounts;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.model.DiscardResult;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.model.DlqSelection;
import io.millrace.feature.queues.http.model.RedrivePlan;
import io.millrace.feature.queues.http.model.RedriveRequest;
import io.millrace.feature.queues.http.model.RedriveResult;
import io.millrace.feature.queues.http.model.RedriveStatus;
import io.millrace.filter.RecordFilter;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.json.ApiJson;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    private static final int MAX_LISTED_FAILURES = 10;
    private static final int OK = 200;
    private static final int ACCEPTED = 202;
    /** The maximum number of records that a plan counts. */
    private static final long MAX_COUNTED = 100_000;

    private final Vertx vertx;
    /** Wall-clock time. */
    private final LongSupplier clock;

    private final DeadLetterTopicLookup topics;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final RedriveTasks tasks;
    private final DeadLetterScanRequests scans;
    private final ForwardedRequests forwarded;
    private final CoordinatorLookup coordinators;

    DeadLetterResource(
            Vertx vertx,
            LongSupplier clock,
            DeadLetterTopicLookup topics,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            RedriveTasks tasks,
            DeadLetterScanRequests scans,
            ForwardedRequests forwarded,
            CoordinatorLookup coordinators) {
        this.vertx = vertx;
        this.clock = clock;
        this.topics = topics;
        this.reads = reads;
        this.ledger = ledger;
        this.tasks = tasks;
        this.scans = scans;
        this.forwarded = forwarded;
        this.coordinators = coordinators;
    }

    void addTo(RouteTable.Builder routes) {
        String topic = "/admin/dead-letters/{topic}";
        ApiHandler redrive = owned("letter-redrive", request -> scans.run(request, caller -> redrive(request, caller)));
        ApiHandler onDisconnect = owned("letters-left", scans::onDisconnect);
        ApiHandler status = owned("letter-redrive-state", request -> statusReply(tasks.latest(topicOf(request))));
        ApiHandler cancel = owned("letter-redrive-cancel", request -> statusReply(tasks.cancel(topicOf(request))));
        routes.post(
                        topic + "/redrive",
                        onTopic(ALTER).and(onCluster(ALTER)),
                        "Redrives DLQ records to their group, their source topic or another topic")
                .query(PlanId.PARAMETER)
                .destructive()
                .onUndelivered(onDisconnect)
                .accepts(RedriveRequest.class)
                .returns(RedrivePlan.class)
                .returns(RedriveResult.class)
                .status(ACCEPTED)
                .returns(RedriveStatus.class)
                .handleRaw(redrive);
        routes.get(topic + "/redrive", onTopic(DESCRIBE), "Returns the progress of the latest redrive of a DLQ topic")
                .returns(RedriveStatus.class)
                .handleRaw(status);
        routes.delete(topic + "/redrive", onTopic(ALTER), "Cancels the redrive of a DLQ topic")
                .destructive()
                .returns(RedriveStatus.class)
                .handleRaw(request -> request.dryRun()
                        ? status.handle(request).map(DeadLetterResource::asDryRun)
                        : cancel.handle(request));
        routes.post(topic + "/discard", onTopic(ALTER), "Marks DLQ records as resolved without redriving them")
                .query(PlanId.PARAMETER)
                .destructive()
                .onUndelivered(onDisconnect)
                .via(handler -> owned("letter-discard", handler))
                .handle(
                        DlqSelection.class,
                        DiscardResult.class,
                        (request, body) -> scans.run(request, caller -> discard(request, body, caller)));
    }

    private TopicRegistration topicOf(ApiRequest request) {
        return topics.find(request.pathParameter("topic"));
    }

    private ApiHandler owned(String name, ApiHandler handler) {
        return forwarded.byOwner(
                name, request -> owner(), TIMEOUT_MS, request -> tasks.onOwner(() -> handler.handle(request)));
    }

    Future<Integer> owner() {
        return coordinators
                .ofGroup(RedriveTaskStore.GROUP)
                .map(outcome -> Problems.valueOf(outcome).nodeId());
    }

    private Future<ApiReply> redrive(ApiRequest request, ScanCaller caller) {
        TopicRegistration topic = topicOf(request);
        RedriveRequest body = request.bodyAs(RedriveRequest.class);
        DeadLetterSelection selection = DeadLetterSelection.of(body.selection());
        RedriveDestination to = RedriveDestination.of(body.to(), body.topic(), !body.inPlaceOnly());
        int rate = Objects.requireNonNullElse(body.rate(), DEFAULT_RATE);
        String topicsId = to.kind() == RedriveDestination.Kind.TOPIC
                ? PlanId.of(topic.id(), topics.requireExisting(to.topic()).id())
                : PlanId.of(topic.id());
        boolean hasCountedPlan = !request.queryParameter(PlanId.PARAMETER.name())
                .orElse(topicsId)
                .equals(topicsId);
        return vertx.executeBlocking(selection::compiled).compose(filter -> {
            Future<RedrivePlan> current = request.dryRun() || hasCountedPlan
                    ? plan(newScan(topic, selection, filter, caller), to, topicsId)
                    : Future.succeededFuture();
            return current.compose(plan -> {
                if (hasCountedPlan) {
                    PlanId.require(
                            request, "a topic, or what can be redriven from " + topic.name() + ",", plan.planId());
                }
                if (request.dryRun()) {
                    return Future.succeededFuture(ApiReply.ok(plan));
                }
                return selection.isChosen()
                        ? redriveNow(topic, selection, filter, to).map(ApiReply::ok)
                        : tasks.begin(topic, RedriveTask.begin(selection, to, rate, clock.getAsLong()))
                                .map(task -> new ApiReply(ACCEPTED, ApiReply.JSON, ApiJson.write(task.status())));
            });
        });
    }

    private DeadLetterScan newScan(
            TopicRegistration topic, DeadLetterSelection selection, RecordFilter filter, ScanCaller caller) {
        return new DeadLetterScan(reads, ledger, topic, selection, filter, clock.getAsLong(), caller);
    }

    private Future<RedriveResult> redriveNow(
            TopicRegistration topic, DeadLetterSelection selection, RecordFilter filter, RedriveDestination to) {
        List<String> failures = new ArrayList<>();
        long[] redriven = {0};
        boolean[] retriable = {false};
        return newScan(topic, selection, filter, ScanCaller.withoutDeadline())
                .run(found -> tasks.withOpen(
                                topic,
                                found.partition(),
                                found.deadLetters(),
                                open -> tasks.route(open, to)
                                        .compose(routes -> tasks.redriveAndResolve(topic, found, routes, to)))
                        .map(tally -> {
                            redriven[0] += tally.redriven().size();
                            failures.addAll(tally.failures().messages());
                            retriable[0] |= tally.failures().hasRetriable();
                            return true;
                        }))
                .map(done -> {
                    if (redriven[0] == 0) {
                        throw new RequestRejectedException(
                                retriable[0] ? ProblemCode.NOT_READY : ProblemCode.ILLEGAL_STATE,
                                failures.isEmpty()
                                        ? "None of the selected records is open. They were already redriven or discarded, or are not"
                                                + " DLQ records."
                                        : summary(failures));
                    }
                    return new RedriveResult(false, redriven[0], failures);
                });
    }

    private static String summary(List<String> failures) {
        int others = failures.size() - MAX_LISTED_FAILURES;
        return String.join(" ", failures.subList(0, Math.min(failures.size(), MAX_LISTED_FAILURES)))
                + (others > 0 ? " The same request has " + Amounts.count(others, "other failure") + "." : "");
    }

    /** Returns the record count per destination, and the groups that consume there. The ID of a complete plan covers these counts. */
    private Future<RedrivePlan> plan(DeadLetterScan newScan, RedriveDestination to, String topicsId) {
        Map<String, Long> groups = new TreeMap<>();
        Map<String, Long> copies = new TreeMap<>();
        long[] count = {0};
        List<String> failures = new ArrayList<>();
        return newScan.run(found -> tasks.route(found.deadLetters(), to).map(routes -> {
                    routes.inPlace()
                            .forEach(record ->
                                    groups.merge(record.parsedHeaders().groupId(), 1L, Long::sum));
                    routes.copies().forEach(record -> copies.merge(Redrive.targetOf(record, to), 1L, Long::sum));
                    routes.failures().messages().stream()
                            .limit(MAX_LISTED_FAILURES - failures.size())
                            .forEach(failures::add);
                    count[0] += routes.inPlace().size() + routes.copies().size();
                    return count[0] < MAX_COUNTED;
                }))
                .compose(scanned -> newScan.endOffsets())
                .compose(ends -> topics.readers(new TreeSet<>(copies.keySet()))
                        .map(readers -> new RedrivePlan(
                                true,
                                count[0],
                                newScan.isExhausted(),
                                inPlace(groups),
                                copies(copies, readers),
                                failures,
                                ends,
                                newScan.isExhausted() ? PlanId.of(topicsId, groups, copies) : topicsId)));
    }

    private static List<RedrivePlan.InPlace> inPlace(Map<String, Long> byGroup) {
        return byGroup.entrySet().stream()
                .map(group -> new RedrivePlan.InPlace(group.getKey(), group.getValue()))
                .toList();
    }

    private static List<RedrivePlan.Copies> copies(Map<String, Long> byTopic, Map<String, List<String>> readers) {
        return byTopic.entrySet().stream()
                .map(topic -> new RedrivePlan.Copies(
                        topic.getKey(), topic.getValue(), readers.getOrDefault(topic.getKey(), List.of())))
                .toList();
    }

    private static Future<ApiReply> statusReply(Future<Optional<RedriveTask>> latest) {
        return latest.map(task -> ApiReply.ok(task.map(RedriveTask::status).orElse(RedriveStatus.NONE)));
    }

    private static ApiReply asDryRun(ApiReply reply) {
        if (reply.status() != OK) {
            return reply;
        }
        RedriveStatus status = reply.bodyAs(RedriveStatus.class);
        return ApiReply.ok(new RedriveStatus(status.state(), status.task(), true));
    }

    /**
     * Discards a bounded number of records. If {@code complete} is false, the client repeats the request, which skips
     * those already resolved.
     */
    private Future<DiscardResult> discard(ApiRequest request, DlqSelection body, ScanCaller caller) {
        TopicRegistration topic = topicOf(request);
        boolean dryRun = request.dryRun();
        DeadLetterSelection selection = DeadLetterSelection.of(body);
        long[] count = {0};
        String planId = PlanId.verify(request, "topic " + topic.name(), topic.id());
        return vertx.executeBlocking(selection::compiled)
                .map(filter -> newScan(topic, selection, filter, caller))
                .compose(scan -> scan.run(found -> {
                            Future<Integer> discarded = dryRun
                                    ? Future.succeededFuture(found.deadLetters().size())
                                    : tasks.discard(topic, found);
                            return discarded.map(records -> count[0] += records).map(true);
                        })
                        .compose(complete -> (dryRun ? scan.endOffsets() : Future.<List<DlqOffset>>succeededFuture())
                                .map(ends -> new DiscardResult(
                                        dryRun,
                                        count[0],
                                        complete || count[0] >= selection.max(),
                                        ends,
                                        dryRun ? planId : null))));
    }
}
