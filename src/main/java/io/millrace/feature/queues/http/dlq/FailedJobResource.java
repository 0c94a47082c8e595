package io.millrace.feature.queues.http.dlq;

import io.millrace.common.InternalGroups;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.feature.queues.dlq.AutomaticDlq;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.dlq.FailedJobMessages.FailedJob;
import io.millrace.feature.queues.http.dlq.FailedJobMessages.FailedJobs;
import io.millrace.feature.queues.http.dlq.FailedJobMessages.JobRedrivePlan;
import io.millrace.feature.queues.http.dlq.FailedJobMessages.RedriveJobs;
import io.millrace.feature.queues.http.dlq.FailedJobMessages.RedrivenJobs;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.queue.QueueResource;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.cluster.VisibleTopics;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordBudget;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists and redrives the failed records of a queue: the unresolved records in the group's DLQ that this group received from this
 * topic. A worker could read them in the topic, so it needs no permission on the DLQ. Thread-safe because it has no state of its
 * own.
 */
final class FailedJobResource {
    static final int MAX_JOBS = 500;
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_PAGE_BYTES = 1 << 20;
    private static final int MAX_CONTENT_BYTES = 8 << 20;

    /** Escaping can make the JSON of a record six times as large. */
    private static final long MAX_CONTENT_HEAP = Runtime.getRuntime().maxMemory() / 4;

    private static final Pattern ID = Pattern.compile("(\\d{1,9}):(\\d{1,18})");

    private final DeadLetterRoutes.Dependencies broker;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final DeadLetterScanRequests scans;
    private final QueueRedrives redrives;
    private final DeadLetterTopicLookup topics;

    FailedJobResource(
            DeadLetterRoutes.Dependencies broker,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            DeadLetterScanRequests scans,
            QueueRedrives redrives,
            DeadLetterTopicLookup topics) {
        this.broker = broker;
        this.reads = reads;
        this.ledger = ledger;
        this.scans = scans;
        this.redrives = redrives;
        this.topics = topics;
    }

    void addTo(RouteTable.Builder routes) {
        redrives.serve();
        routes.get(QueueResource.PATH + "failed", QueueResource.PERMISSIONS, "Lists the failed records of a queue")
                .application()
                .description(
                        "Returns the records that were rejected or reached the delivery limit, until they are redriven or discarded."
                                + " They are kept in the group's DLQ. A page can be short or empty although `next` is set.")
                .query(
                        Param.number(
                                "limit",
                                "The most records to return, up to " + MAX_JOBS + ". The default is " + DEFAULT_LIMIT),
                        Param.text("from", "The `next` of the previous page"),
                        AppRecordWriter.ENCODING)
                .responseExample("""
                        {"records":[{"topic":"orders","partition":2,"offset":41,"timestamp":1767225600000,"key":"c1",
                        "value":{"total":19.90},"headers":{},"id":"0:7","topic_id":"q1Sh-9_ISia_zwGINzRvyQ","reason":"rejected","error":"no such customer",
                        "delivery_count":1,"failed_at":1767225601000}],"next":null,"warnings":[]}""")
                .onUndelivered(scans::onDisconnect)
                .handle(FailedJobs.class, request -> scans.run(request, caller -> list(request, caller)));
        routes.post(QueueResource.PATH + "redrive", QueueResource.PERMISSIONS, "Returns failed records to their queue")
                .application()
                .description(
                        "The records are delivered to this queue again, with a new delivery count. Other groups are not affected,"
                                + " unless retention has deleted a record: its copy is then appended to the topic, which requires WRITE. A retry is safe. A dry run requires `ids`, and lists the copies.")
                .dryRun()
                .query(PlanId.PARAMETER)
                .requestExample("{\"ids\":[\"0:7\"]}")
                .responseExample("{\"redriven\":1,\"failures\":[],\"complete\":true}")
                .onUndelivered(scans::onDisconnect)
                .handle(
                        RedriveJobs.class,
                        RedrivenJobs.class,
                        (request, body) -> scans.run(request, caller -> redrive(request, body, caller)));
    }

    private Future<FailedJobs> list(ApiRequest request, ScanCaller caller) {
        long limit = request.queryNumber("limit", DEFAULT_LIMIT, 1, MAX_JOBS);
        DlqOffset from = parse(request.queryParameter("from").orElse("0:0"), ProblemCode.BAD_PARAMETER);
        AppRecordWriter writer = new AppRecordWriter(
                broker.codec().visibleTo(request.permissions()),
                AppRecordWriter.Encoding.of(request.queryParameter("encoding")));
        Future<List<String>> written =
                from.equals(new DlqOffset(0, 0)) ? awaitWrites(request) : Future.succeededFuture(List.of());
        return written.compose(unwritten -> list(request, from, limit, writer, unwritten, caller));
    }

    private Future<FailedJobs> list(
            ApiRequest request,
            DlqOffset from,
            long limit,
            AppRecordWriter writer,
            List<String> unwritten,
            ScanCaller caller) {
        Optional<TopicRegistration> dlq = dlqOf(request);
        if (dlq.isEmpty()) {
            return Future.succeededFuture(new FailedJobs(List.of(), null, unwritten));
        }
        DeadLetterScan scan = scan(request, dlq.get(), new DeadLetterSelection(Map.of(), "", true, limit), caller)
                .from(from.partition(), from.offset());
        List<FailedJob> found = new ArrayList<>();
        long[] bytes = {0};
        return scan.run(page -> writer.fetchSchemas(page.deadLetters().stream()
                                .map(DeadLetterRecord::original)
                                .toList())
                        .compose(fetched -> reads.runThrottled(() -> {
                            for (DeadLetterRecord job : page.deadLetters()) {
                                found.add(convert(job, writer));
                                bytes[0] += job.record().sizeBytes();
                            }
                            return bytes[0] < MAX_PAGE_BYTES;
                        })))
                .map(complete ->
                        new FailedJobs(found, complete ? null : scan.partition() + ":" + scan.offset(), unwritten));
    }

    private static FailedJob convert(DeadLetterRecord job, AppRecordWriter writer) {
        DeadLetterHeaders.Parsed headers = job.parsedHeaders();
        OutgoingRecord record = job.original();
        String error = headers.error();
        if (record.sizeBytes() > MAX_CONTENT_BYTES || RecordBudget.heapToWrite(record, false) > MAX_CONTENT_HEAP) {
            error = ("The record is too large to list (" + record.sizeBytes() + " bytes). " + error).strip();
            record = new OutgoingRecord(
                    record.topic(), record.partition(), record.offset(), record.timestampMs(), null, null, List.of());
        }
        return new FailedJob(
                writer.convert(record),
                idOf(job),
                headers.sourceId().map(String::valueOf).orElse(null),
                headers.reason(),
                error,
                headers.deliveries(),
                job.timestampMs());
    }

    private Future<RedrivenJobs> redrive(ApiRequest request, RedriveJobs body, ScanCaller caller) {
        List<String> ids = Objects.requireNonNullElse(body.ids(), List.of());
        if (ids.isEmpty() != body.all() || ids.size() > MAX_JOBS) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Specify either 1 to " + MAX_JOBS + " \"ids\" of failed records, or \"all\":true.");
        }
        List<DlqOffset> chosen =
                ids.stream().map(id -> parse(id, ProblemCode.UNPROCESSABLE)).toList();
        if (body.all() && request.dryRun()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "A dry run requires \"ids\", because \"all\" would also select the records that fail after it.");
        }
        boolean mayCopy = !body.inPlaceOnly() && request.permissions().mayWrite(request.pathParameter("topic"));
        Future<List<String>> written = body.all() ? awaitWrites(request) : Future.succeededFuture(List.of());
        return written.compose(unwritten -> redrive(request, chosen, mayCopy, caller)
                .map(result -> new RedrivenJobs(
                        result.redriven(),
                        Stream.concat(unwritten.stream(), result.failures().stream())
                                .limit(QueueRedrives.MAX_FAILURES)
                                .toList(),
                        result.complete() && unwritten.isEmpty(),
                        result.plan())));
    }

    /** @param chosen empty for all records */
    private Future<RedrivenJobs> redrive(
            ApiRequest request, List<DlqOffset> chosen, boolean mayCopy, ScanCaller caller) {
        String groupId = request.pathParameter("group");
        TopicRegistration topic = topicOf(request);
        Optional<TopicRegistration> dlq = dlqOf(request);
        String planId = PlanId.verify(request, "queue " + groupId, topic.id(), dlq.map(TopicRegistration::id));
        List<String> inPlace = new ArrayList<>();
        List<String> copies = new ArrayList<>();
        Future<RedrivenJobs> outcome = dlq.map(found ->
                        new QueueRedrives.Jobs(found.name(), groupId, topic.id().toString(), chosen, mayCopy))
                .map(jobs -> request.dryRun()
                        ? redrives.plan(jobs, inPlace, copies, caller)
                        : redrives.redrive(jobs, caller))
                .orElseGet(() -> Future.succeededFuture(new RedrivenJobs(
                        0,
                        chosen.stream()
                                .distinct()
                                .map(QueueRedrives::unknownError)
                                .toList(),
                        true,
                        null)));
        return request.dryRun()
                ? outcome.compose(planned -> otherReaders(request, copies)
                        .map(readers -> new RedrivenJobs(
                                planned.redriven(),
                                planned.failures(),
                                planned.complete(),
                                new JobRedrivePlan(inPlace, copies, readers, planId))))
                : outcome;
    }

    private Future<List<String>> otherReaders(ApiRequest request, List<String> copies) {
        return topics.readers(copies.isEmpty() ? Set.of() : Set.of(request.pathParameter("topic")))
                .map(byTopic -> byTopic.values().stream()
                        .flatMap(List::stream)
                        .filter(group -> !group.equals(request.pathParameter("group"))
                                && request.permissions().canSee(ResourceKind.GROUP, group))
                        .toList());
    }

    /** See {@link PendingDeadLetters#await}. */
    private Future<List<String>> awaitWrites(ApiRequest request) {
        TopicRegistration topic = topicOf(request);
        String groupId = request.pathParameter("group");
        // A leader must not load an internal group.
        return InternalGroups.changeError(groupId).isPresent()
                        || !broker.topics().configOf(groupId).isEnabled()
                ? Future.succeededFuture(List.of())
                : new PendingDeadLetters(broker.vertx(), broker.clock(), broker.leaders()).await(groupId, topic);
    }

    private TopicRegistration topicOf(ApiRequest request) {
        return VisibleTopics.require(broker.cluster(), request.pathParameter("topic"), request.permissions());
    }

    /** Returns empty if no record has failed yet. A group without a DLQ must not look like one without failures. */
    private Optional<TopicRegistration> dlqOf(ApiRequest request) {
        topicOf(request);
        String groupId = request.pathParameter("group");
        DeadLetterConfig config = broker.topics().configOf(groupId);
        if (!config.isEnabled()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Queue '" + groupId
                            + "' does not exist, or keeps no failed records because it has no DLQ. To give it one:"
                            + " millrace config set --group " + groupId + " errors.deadletterqueue.topic.name="
                            + AutomaticDlq.topicOf(groupId, config));
        }
        return broker.cluster().image().topic(config.topic()).filter(broker.topics()::isDlqEnabled);
    }

    private DeadLetterScan scan(
            ApiRequest request, TopicRegistration dlq, DeadLetterSelection selection, ScanCaller caller) {
        String groupId = request.pathParameter("group");
        TopicRegistration topic = topicOf(request);
        return new DeadLetterScan(reads, ledger, dlq, selection, selection.compiled(), Long.MAX_VALUE, caller)
                .only(job -> job.isFrom(groupId, topic));
    }

    static String idOf(DeadLetterRecord job) {
        return job.partition() + ":" + job.offset();
    }

    private static DlqOffset parse(String id, ProblemCode code) {
        Matcher matcher = ID.matcher(id);
        if (!matcher.matches()) {
            throw new RequestRejectedException(code, "'" + id + "' is not the ID of a failed record, such as 0:7.");
        }
        return new DlqOffset(Integer.parseInt(matcher.group(1)), Long.parseLong(matcher.group(2)));
    }
}
