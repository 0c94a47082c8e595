package io.millrace.feature.queues.http.dlq;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import io.millrace.feature.queues.http.dlq.DeadLetterReader.Span;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.model.DlqDescription;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.model.DlqRecord;
import io.millrace.feature.queues.http.model.DlqRecordPage;
import io.millrace.feature.queues.http.model.DlqSelection;
import io.millrace.feature.queues.http.model.DlqTopic;
import io.millrace.feature.queues.http.model.DlqTopicList;
import io.millrace.filter.RecordFilter;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The read-only DLQ routes: {@code GET /admin/dead-letters} lists the topics, {@code …/{topic}} describes one with its
 * failure reasons, and {@code …/{topic}/records} lists its records. Any broker serves them. Thread-safe because it has
 * no state of its own.
 */
final class DeadLetterViews {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 1_000;
    /** The maximum number of records over which failure reasons are counted. */
    private static final int MAX_COUNTED = 10_000;

    private static final List<Param> LIST_QUERY = List.of(
            Param.text("filter", "CEL expression that the records must match"),
            Param.oneOf("state", "Whether to list only unresolved records, which is the default", "open", "all"),
            Param.number("partition", "Partition at which the page starts"),
            Param.number("offset", "Offset at which the page starts"),
            Param.number("limit", "Maximum number of results"));

    private final Vertx vertx;
    private final DeadLetterTopicLookup topics;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final DeadLetterScanRequests scans;

    DeadLetterViews(
            Vertx vertx,
            DeadLetterTopicLookup topics,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            DeadLetterScanRequests scans) {
        this.scans = scans;
        this.vertx = vertx;
        this.topics = topics;
        this.reads = reads;
        this.ledger = ledger;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/dead-letters",
                        onCluster(DESCRIBE),
                        "Lists DLQ topics with their number of unresolved records")
                .handle(DlqTopicList.class, request -> list(request.permissions()));
        routes.get(
                        "/admin/dead-letters/{topic}",
                        onTopic(READ),
                        "Describes a DLQ topic, with its unresolved records by group, reason and error")
                .onUndelivered(scans::onDisconnect)
                .handle(DlqDescription.class, request -> scans.run(request, caller -> describe(request, caller)));
        routes.get(
                        "/admin/dead-letters/{topic}/records",
                        onTopic(READ),
                        "Lists DLQ records with the failure metadata from their headers")
                .query(LIST_QUERY)
                .onUndelivered(scans::onDisconnect)
                .handle(DlqRecordPage.class, request -> scans.run(request, caller -> listRecords(request, caller)));
    }

    private Future<DlqTopicList> list(CallerPermissions caller) {
        Sequence reading = new Sequence();
        return Future.join(topics.all().stream()
                        .filter(topic -> caller.canSeeTopic(topic.name()))
                        .map(topic -> summary(topic, caller, reading))
                        .toList())
                .map(done -> new DlqTopicList(done.list()));
    }

    private Future<DlqTopic> summary(TopicRegistration topic, CallerPermissions caller, Sequence reading) {
        return openCount(topic, reading)
                .transform(open -> Future.succeededFuture(new DlqTopic(
                        topic.name(),
                        topic.partitions().size(),
                        topics.writers(topic.name()).stream()
                                .filter(group -> caller.canSee(ResourceKind.GROUP, group))
                                .toList(),
                        open.succeeded() ? open.result().records() : null,
                        open.succeeded() && open.result().approximate())));
    }

    /**
     * A number of unresolved records.
     *
     * @param approximate whether it is an upper bound, because it may include transaction markers
     */
    record OpenCount(long records, boolean approximate) {
        static final OpenCount NONE = new OpenCount(0, false);

        OpenCount plus(OpenCount other) {
            return new OpenCount(records + other.records, approximate || other.approximate);
        }

        OpenCount atMost(OpenCount limit) {
            return new OpenCount(Math.min(records, limit.records), approximate);
        }
    }

    Future<OpenCount> openCount(TopicRegistration topic) {
        return openCount(topic, new Sequence());
    }

    /** Counts the unresolved records of one partition from an offset on. */
    Future<OpenCount> openCount(TopicRegistration topic, int partition, long from) {
        return openCount(topic, partition, from, new Sequence());
    }

    private Future<OpenCount> openCount(TopicRegistration topic, Sequence reading) {
        List<Future<OpenCount>> open = IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> openCount(topic, partition, 0, reading))
                .toList();
        return Future.join(open).map(done -> open.stream().map(Future::result).reduce(OpenCount.NONE, OpenCount::plus));
    }

    /** Leaves out the transaction markers of a schedule topic's DLQ. Counts are polled, so it reads at most one chunk. */
    private Future<OpenCount> openCount(TopicRegistration topic, int partition, long from, Sequence reading) {
        return Future.all(reads.span(topic, partition), ledger.load(topic, partition))
                .compose(found -> {
                    Span span = found.resultAt(0);
                    ResolvedDeadLetters resolved = found.resultAt(1);
                    long first = Math.max(from, Math.max(span.first(), resolved.startOffset()));
                    long offsets = resolved.openCount(new Span(first, span.end()));
                    if (offsets == 0 || !topics.isOfScheduleTopic(topic.name())) {
                        return Future.succeededFuture(new OpenCount(offsets, false));
                    }
                    return reading.next(() -> reads.read(topic, partition, first, span, chunk -> {
                        long gaps = chunk.gaps().stream()
                                .filter(gap -> gap < span.end() && resolved.isOpen(gap))
                                .count();
                        long unread = resolved.openCount(new Span(chunk.next(), span.end()));
                        return Future.succeededFuture(new OpenCount(offsets - gaps, unread > 0 || !chunk.hasAllGaps()));
                    }));
                });
    }

    /** Runs the reads of a request one at a time, which bounds their memory. Thread-safe. */
    private static final class Sequence {
        private final AtomicReference<Future<OpenCount>> last =
                new AtomicReference<>(Future.succeededFuture(OpenCount.NONE));

        Future<OpenCount> next(Supplier<Future<OpenCount>> read) {
            Promise<OpenCount> done = Promise.promise();
            return last.getAndSet(done.future()).transform(before -> read.get()).andThen(done);
        }
    }

    /** A single scan of the unresolved records yields both the oldest record and the failure reasons. */
    private Future<DlqDescription> describe(ApiRequest request, ScanCaller caller) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        Map<List<String>, Integer> reasons = new TreeMap<>(Comparator.comparing(List::toString));
        long[] oldestMs = {Long.MAX_VALUE};
        int[] counted = {0};
        DeadLetterSelection all = new DeadLetterSelection(Map.of(), "", true, MAX_COUNTED);
        return summary(topic, request.permissions(), new Sequence())
                .compose(summary -> new DeadLetterScan(
                                reads, ledger, topic, all, RecordFilter.allOf(List.of()), Long.MAX_VALUE, caller)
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
                        .map(complete -> new DlqDescription(
                                summary,
                                counted[0] == 0 ? null : oldestMs[0],
                                failures(reasons),
                                counted[0],
                                complete)));
    }

    private static List<DlqDescription.Failure> failures(Map<List<String>, Integer> counts) {
        List<DlqDescription.Failure> failures = new ArrayList<>();
        counts.forEach((key, count) -> failures.add(new DlqDescription.Failure(
                key.get(0), key.get(1), key.get(2), count, FailureFilter.of(key.get(0), key.get(1), key.get(2)))));
        return failures;
    }

    private Future<DlqRecordPage> listRecords(ApiRequest request, ScanCaller caller) {
        TopicRegistration topic = topics.find(request.pathParameter("topic"));
        int limit = (int) request.queryNumber("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
        int partition =
                (int) request.queryNumber("partition", 0, 0, topic.partitions().size() - 1L);
        long offset = request.queryNumber("offset", 0, 0, Long.MAX_VALUE);
        String state = request.queryParameter("state").orElse("open");
        if (!List.of("open", "all").contains(state)) {
            throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, "state=" + state + " must be open or all.");
        }
        String filter = request.queryParameter("filter").orElse("");
        DeadLetterSelection page =
                DeadLetterSelection.of(new DlqSelection(null, filter, filter.isBlank(), true, (long) limit, null));
        List<DlqRecord> found = new ArrayList<>();
        return vertx.executeBlocking(page::compiled).compose(compiled -> {
            DeadLetterScan walk = new DeadLetterScan(reads, ledger, topic, page, compiled, Long.MAX_VALUE, caller)
                    .from(partition, offset);
            return (state.equals("open") ? walk : walk.withResolved())
                    .run(part -> show(part, found, caller.permissions()))
                    .map(complete -> new DlqRecordPage(
                            topic.name(), found, complete ? null : new DlqOffset(walk.partition(), walk.offset())));
        });
    }

    private Future<Boolean> show(DeadLetterScan.Page part, List<DlqRecord> found, CallerPermissions callerPermissions) {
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
