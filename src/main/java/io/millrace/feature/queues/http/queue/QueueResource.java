package io.millrace.feature.queues.http.queue;

import static io.millrace.service.consume.ReadLimits.DEFAULT_WAIT_MS;
import static io.millrace.service.consume.ReadLimits.MAX_WAIT_MS;

import io.millrace.common.Clock;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.HttpContext;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.DeliveryFailure;
import io.millrace.feature.queues.http.queue.QueueMessages.AcknowledgedReceipts;
import io.millrace.feature.queues.http.queue.QueueMessages.ExtendReceipts;
import io.millrace.feature.queues.http.queue.QueueMessages.QueueRecord;
import io.millrace.feature.queues.http.queue.QueueMessages.ReceiptProblem;
import io.millrace.feature.queues.http.queue.QueueMessages.Receipts;
import io.millrace.feature.queues.http.queue.QueueMessages.Receive;
import io.millrace.feature.queues.http.queue.QueueMessages.ReceivedRecords;
import io.millrace.feature.queues.http.queue.QueueMessages.RejectReceipts;
import io.millrace.feature.queues.http.queue.QueueMessages.ReleaseReceipts;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.PollDeadline;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RouteTable;
import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.spec.Param;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves the queue routes of the application API. Thread-safe because the map is concurrent. */
public final class QueueResource {
    static final int MAX_RECORDS = 500;

    public static final String PATH = "/api/v1/topics/{topic}/queues/{group}/";
    public static final RequiredPermissions PERMISSIONS =
            RequiredPermissions.onTopic(Operation.READ).and(RequiredPermissions.onGroup(Operation.READ));
    private static final String EXAMPLE_RECEIPT = "Xk3vQZ1hT0yPq8m2c5Jd7wRbN4uLs9aEoG6iHgAAAAIAAAAAAAAAKfz1Ctk";

    private final Vertx vertx;
    private final Clock clock;
    private final HttpContext http;
    private final RoutedShares shares;
    private final PayloadCodec codec;
    private final Function<String, ShareConfig> configs;
    private final QueueMembers members;
    private final WaitingReceives waiting;

    /** The receive requests in progress, at most {@code http.consumers.max}. */
    private final Map<Receipt.Owner, QueuePoll> polls = new ConcurrentHashMap<>();

    public QueueResource(
            Vertx vertx,
            Clock clock,
            HttpContext http,
            RoutedShares shares,
            PayloadCodec codec,
            Function<String, ShareConfig> configs) {
        this.vertx = vertx;
        this.clock = clock;
        this.http = http;
        this.shares = shares;
        this.codec = codec;
        this.configs = configs;
        this.members = new QueueMembers(vertx, clock, http, shares, configs);
        this.waiting = new WaitingReceives(vertx, clock, shares, configs);
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(PATH + "receive", PERMISSIONS, "Receives records from a queue")
                .application()
                .description(
                        "Waits for records, and locks them for `lock_ms`. A record that is not acknowledged in that time is"
                                + " delivered again. The queue is a share group, which the first request creates. It starts at the"
                                + " earliest record unless the group has `share.auto.offset.reset`. The optional body accepts earlier"
                                + " records first, which saves a request.")
                .query(
                        Param.number(
                                "max_records", "The most records to return, from 1 (the default) to " + MAX_RECORDS),
                        Param.number(
                                "wait_ms",
                                "How long to wait for a record, up to " + MAX_WAIT_MS + ". The default is "
                                        + DEFAULT_WAIT_MS),
                        AppRecordWriter.ENCODING)
                .responseExample("""
                        {"records":[{"topic":"orders","partition":2,"offset":41,"timestamp":1767225600000,"key":"c1",
                        "value":{"total":19.90},"headers":{},"topic_id":"q1Sh-9_ISia_zwGINzRvyQ","delivery_count":1,"receipt":"%s"}],"lock_ms":30000}""".formatted(EXAMPLE_RECEIPT))
                .requestExample("{\"accept\":[\"" + EXAMPLE_RECEIPT + "\"]}")
                .accepts(Receive.class)
                .onUndelivered(this::releaseUndelivered)
                .returns(ReceivedRecords.class)
                .handleRaw(this::receive);
        acknowledgement(routes, "accept", "Completes received records", "", "")
                .description(
                        "The records are not delivered to this queue again. A completed record stays as it is, so a retry is safe.")
                .accepts(Receipts.class)
                .handleRaw(request -> acknowledge(
                        request, request.bodyAs(Receipts.class).receipts(), AcknowledgeType.ACCEPT, null, null));
        acknowledgement(routes, "release", "Returns received records to their queue", ",\"delay_ms\":5000", "")
                .description(
                        "The records are delivered again after a backoff. At `share.delivery.count.limit`, they are rejected instead.")
                .accepts(ReleaseReceipts.class)
                .handleRaw(request -> {
                    ReleaseReceipts body = request.bodyAs(ReleaseReceipts.class);
                    if (Objects.requireNonNullElse(body.countAttempt(), true)) {
                        return acknowledge(
                                request, body.receipts(), AcknowledgeType.RELEASE, body.delayMs(), body.reason());
                    }
                    long delayMs = Objects.requireNonNullElse(body.delayMs(), 0L);
                    return acknowledge(
                            request,
                            body.receipts(),
                            AcknowledgeType.RELEASE,
                            (first, last) -> Acknowledgement.unsent(first, last, delayMs));
                });
        acknowledgement(routes, "reject", "Rejects received records", ",\"reason\":\"no such customer\"", "")
                .description(
                        "The records are not delivered again, and are listed under `failed` if the group has a DLQ. A retry is safe.")
                .accepts(RejectReceipts.class)
                .handleRaw(request -> {
                    RejectReceipts body = request.bodyAs(RejectReceipts.class);
                    return acknowledge(request, body.receipts(), AcknowledgeType.REJECT, null, body.reason());
                });
        acknowledgement(
                        routes,
                        "extend",
                        "Extends the locks of received records",
                        ",\"lock_ms\":300000",
                        ",\"lock_ms\":300000")
                .description("Restarts the locks, which then last for `lock_ms`. The receipts stay valid.")
                .accepts(ExtendReceipts.class)
                .handleRaw(request -> {
                    ExtendReceipts body = request.bodyAs(ExtendReceipts.class);
                    return acknowledge(request, body.receipts(), AcknowledgeType.RENEW, body.lockMs(), null);
                });
    }

    private static RouteDeclaration acknowledgement(
            RouteTable.Builder routes, String action, String summary, String requestFields, String responseFields) {
        return routes.post(PATH + action, PERMISSIONS, summary)
                .application()
                .requestExample("{\"receipts\":[\"" + EXAMPLE_RECEIPT + "\"]" + requestFields + "}")
                .responseExample("{\"acknowledged\":1" + responseFields + "}")
                .returns(AcknowledgedReceipts.class)
                .status(ProblemCode.ILLEGAL_STATE.status())
                .produces(Problem.MEDIA_TYPE)
                .responseExample("""
                        {"type":"about:blank","title":"Illegal state","status":409,"error_code":40903,
                        "detail":"1 of 2 receipts expired.","message":"1 of 2 receipts expired.","expired_receipts":["%s"]}""".formatted(EXAMPLE_RECEIPT))
                .returns(ReceiptProblem.class);
    }

    private Future<ApiReply> receive(ApiRequest request) {
        List<String> accepted = receiptsToAccept(request);
        AppRecordWriter writer = new AppRecordWriter(
                codec.visibleTo(request.permissions()),
                AppRecordWriter.Encoding.of(request.queryParameter("encoding")));
        Receipt.Owner owner = Receipt.Owner.of(request);
        String groupId = request.pathParameter("group");
        ReceivedJobs jobs = new ReceivedJobs(
                http.memory(),
                shares.largeRecords(),
                owner,
                () -> configs.apply(groupId).deadLetters().isEnabled());
        QueuePoll poll = new QueuePoll(
                vertx,
                clock,
                waiting,
                shares,
                jobs,
                request,
                (int) request.queryNumber("max_records", 1, 1, MAX_RECORDS),
                new PollDeadline(vertx, clock, ReadOptionsParser.waitMs(request, "wait_ms", DEFAULT_WAIT_MS)),
                http.consume().resets());
        int maxPolls = http.services().config().http().maxConsumers();
        if (polls.size() >= maxPolls) {
            throw new RequestRejectedException(
                    ProblemCode.TOO_MANY_CONSUMERS,
                    "This broker has reached its limit of " + maxPolls
                            + " concurrent receive requests (http.consumers.max). Retry later, or on another broker.");
        }
        polls.put(owner, poll);
        return Future.succeededFuture()
                .compose(registered -> {
                    Future<List<String>> expired = accept(request, accepted).onFailure(failure -> poll.cancel());
                    // Both share one state write, unless the next job of a key must wait for the accept.
                    Future<?> ready = configs.apply(groupId).orderedByKey() ? expired : Future.succeededFuture();
                    Future<List<QueueRecord>> records = ready.compose(begun ->
                            poll.run(() -> Future.succeededFuture(request).compose(this::join), writer));
                    return Future.join(expired, records)
                            .map(both -> ApiReply.ok(new ReceivedRecords(
                                    records.result(), configs.apply(groupId).lockMs(), expired.result())));
                })
                .andThen(done -> {
                    polls.remove(owner);
                    jobs.close();
                });
    }

    private static List<String> receiptsToAccept(ApiRequest request) {
        if (request.body().length() == 0) {
            return List.of();
        }
        try {
            return Objects.requireNonNullElse(request.bodyAs(Receive.class).accept(), List.of());
        } catch (RequestRejectedException rejected) {
            throw rejected.problem().code() == ProblemCode.UNKNOWN_FIELD
                    ? new RequestRejectedException(
                            ProblemCode.UNKNOWN_FIELD,
                            rejected.problem().detail() + " Send max_records and wait_ms as query parameters.")
                    : rejected;
        }
    }

    /** Returns the expired receipts. If it fails, {@link #releaseUndelivered} returns what the poll has locked. */
    private Future<List<String>> accept(ApiRequest request, List<String> texts) {
        if (texts.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        QueueId queue = admit(request);
        Set<Receipt> receipts = decode("accept", texts, queue);
        ReceiptAcknowledger acknowledger = new ReceiptAcknowledger(
                shares, queue, (first, last) -> new Acknowledgement(first, last, AcknowledgeType.ACCEPT));
        return members.join(queue)
                .compose(joined -> acknowledger.acknowledge(receipts))
                .map(expired -> encode(expired, queue));
    }

    /** The permissions and the topic can change during a long poll. */
    private Future<QueueId> join(ApiRequest request) {
        QueueId queue = admit(request);
        return members.join(queue).map(queue);
    }

    private QueueId admit(ApiRequest request) {
        String groupId = request.pathParameter("group");
        return QueueId.of(
                groupId,
                Problems.valueOf(http.consume().admit(request.permissions(), request.pathParameter("topic"), groupId)));
    }

    private Future<ApiReply> releaseUndelivered(ApiRequest request) {
        Receipt.Owner owner = Receipt.Owner.of(request);
        Optional.ofNullable(polls.get(owner)).ifPresent(QueuePoll::cancel);
        QueueId queue = QueueId.of(request, http.services().cluster());
        shares.leave(queue.groupId(), owner.id(), queue.partitions());
        return Future.succeededFuture(ApiReply.noContent());
    }

    private Future<ApiReply> acknowledge(
            ApiRequest request,
            List<String> texts,
            AcknowledgeType type,
            @Nullable Long durationMs,
            @Nullable String reason) {
        String error =
                reason == null ? "" : reason.substring(0, Math.min(reason.length(), DeliveryFailure.MAX_ERROR_CHARS));
        long backoffMs = Objects.requireNonNullElse(durationMs, Acknowledgement.AS_CONFIGURED);
        return acknowledge(
                request, texts, type, (first, last) -> new Acknowledgement(first, last, type, backoffMs, error));
    }

    private Future<ApiReply> acknowledge(
            ApiRequest request, List<String> texts, AcknowledgeType type, ReceiptAcknowledger.OfRange ofRange) {
        QueueId queue = admit(request);
        Set<Receipt> receipts = decode("receipts", texts, queue);
        ShareConfig config = configs.apply(queue.groupId());
        if (type == AcknowledgeType.RENEW && !config.renews()) {
            throw new RequestRejectedException(
                    ProblemCode.POLICY_VIOLATION,
                    "Group '" + queue.groupId() + "' does not allow extending locks (share.renew.acknowledge.enable).");
        }
        ReceiptAcknowledger acknowledger = new ReceiptAcknowledger(shares, queue, ofRange);
        return members.join(queue)
                .compose(joined -> acknowledger.acknowledge(receipts))
                .map(expired -> expired.isEmpty()
                        ? ApiReply.ok(new AcknowledgedReceipts(
                                receipts.size(), type == AcknowledgeType.RENEW ? acknowledger.lockMs() : null))
                        : expiredReply(expired, receipts.size(), queue));
    }

    private static Set<Receipt> decode(String field, List<String> texts, QueueId queue) {
        if (texts.isEmpty() || texts.size() > MAX_RECORDS) {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, "Specify 1 to " + MAX_RECORDS + " receipts.");
        }
        return texts.stream()
                .map(text -> Receipt.decode(text, queue)
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                field + "[" + texts.indexOf(text) + "] is not a receipt of queue '" + queue.groupId()
                                        + "' on topic '" + queue.topic() + "'. Nothing was acknowledged.")))
                .collect(Collectors.toSet());
    }

    private static List<String> encode(List<Receipt> receipts, QueueId queue) {
        return receipts.stream().map(receipt -> receipt.encode(queue)).toList();
    }

    private static ApiReply expiredReply(List<Receipt> expired, int total, QueueId queue) {
        Problem problem = new Problem(
                ProblemCode.ILLEGAL_STATE,
                expired.size() + " of " + total
                        + " receipts expired. A receipt is valid until it is acknowledged or its lock expires."
                        + " Records that are not completed are delivered again.");
        JsonArray receipts = new JsonArray(encode(expired, queue));
        return ApiReply.of(
                problem.code().status(),
                Problem.MEDIA_TYPE,
                problem.toJson().put("expired_receipts", receipts).toBuffer());
    }
}
