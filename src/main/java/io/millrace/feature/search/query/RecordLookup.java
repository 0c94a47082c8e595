package io.millrace.feature.search.query;

import static io.millrace.http.RequiredPermissions.toViewTopic;

import io.millrace.common.Clock;
import io.millrace.feature.search.output.DisplayedRecord;
import io.millrace.feature.search.output.InternalRecordDecoder;
import io.millrace.feature.search.output.MatchWriter;
import io.millrace.feature.search.output.RecordView;
import io.millrace.filter.RecordFilter;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.cluster.TransactionStates;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.SchemaNotLoadedException;
import io.millrace.http.masking.RecordMask;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;

/** Serves a single record, in full unless a size limit is requested. Thread-safe because it has no mutable state. */
public final class RecordLookup {
    private static final int MAX_REPLY_BYTES = 32 << 20;

    private final ClusterView cluster;
    private final InternalRecordDecoder internalRecords;
    private final SequentialReads reads;
    private final PayloadCodec codec;
    private final WorkerExecutor workers;
    private final Clock clock;

    public RecordLookup(
            ClusterView cluster,
            InternalRecordDecoder internalRecords,
            SequentialReads reads,
            PayloadCodec codec,
            WorkerExecutor workers,
            Clock clock) {
        this.cluster = cluster;
        this.internalRecords = internalRecords;
        this.reads = reads;
        this.codec = codec;
        this.workers = workers;
        this.clock = clock;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/topics/{topic}/partitions/{partition}/records/{offset}",
                        toViewTopic(),
                        "Returns one record with all of its metadata")
                .query(SearchRequest.MAX_BYTES, SearchRequest.DECODE)
                .returns(DisplayedRecord.class)
                .handleRaw(this::show);
    }

    private Future<ApiReply> show(ApiRequest request) {
        String name = request.pathParameter("topic");
        TopicRegistration topic = cluster.image()
                .visibleTo(request.permissions().access())
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND,
                        "Topic '" + name + "' does not exist. Check the name against the list of topics."));
        int partition = request.pathNumber("partition", ProblemCode.PARTITION_NOT_FOUND);
        if (partition < 0 || partition >= topic.partitions().size()) {
            throw new RequestRejectedException(
                    ProblemCode.PARTITION_NOT_FOUND,
                    "The partition does not exist. Topic '" + name + "' has partitions 0 to "
                            + (topic.partitions().size() - 1) + ".");
        }
        long offset = offset(request);
        RecordView view = (request.queryParameter("max_bytes").isEmpty()
                        ? RecordView.untruncated()
                        : RecordView.truncatedTo((int) request.queryNumber("max_bytes", 0, 16, MAX_REPLY_BYTES)))
                .forTopic(name, internalRecords);
        PartitionRef ref = new PartitionRef(topic.id(), name, partition, -1);
        PayloadCodec seen = codec.visibleTo(request.permissions());
        RecordMask mask = RecordMask.of(request.permissions(), cluster, topic);
        boolean decodes = mask.hidesFields() || (request.queryFlag("decode") && !InternalTopics.contains(name));
        Future<Optional<RecordDecoding>> decoding = decodes
                ? seen.displayDecoder(name, topic.overrides())
                        .map(decoder -> Optional.of(new RecordDecoding(decoder, mask)))
                : Future.succeededFuture(Optional.empty());
        return decoding.compose(known -> reads.read(ref, offset, 1, FetchIsolation.HIGH_WATERMARK)
                .map(Problems::valueOf)
                .compose(found -> TransactionStates.of(reads, ref, offset, found)
                        .otherwise(TransactionStates.UNKNOWN) // The record itself can still be shown.
                        .map(states -> new FetchedRecord(partition, offset, found, states, view)))
                .compose(fetched -> write(name + "-" + partition, fetched, known)));
    }

    /** The requested record within the fetched data. */
    private record FetchedRecord(
            int partition, long offset, InMemoryFetchResult found, TransactionStates transactions, RecordView view) {}

    /** Writes the record, first fetching its schemas if necessary. */
    private Future<ApiReply> write(String where, FetchedRecord wanted, Optional<RecordDecoding> decoding) {
        return workers.executeBlocking(() -> toReply(where, wanted, decoding), false)
                .recover(failure -> failure instanceof SchemaNotLoadedException needed && decoding.isPresent()
                        ? decoding.get().payloads().fetch(needed.tag()).compose(known -> write(where, wanted, decoding))
                        : Future.failedFuture(failure));
    }

    private static long offset(ApiRequest request) {
        String text = request.pathParameter("offset");
        try {
            long offset = Long.parseLong(text);
            if (offset >= 0) {
                return offset;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below.
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_PARAMETER, "The offset '" + text + "' must be a non-negative integer.");
    }

    private ApiReply toReply(String where, FetchedRecord wanted, Optional<RecordDecoding> decoding) {
        long offset = wanted.offset();
        RecordFilter everything = RecordFilter.allOf(List.of());
        RecordFilter filter =
                decoding.map(records -> records.filter(everything)).orElse(everything);
        MatchWriter writer =
                decoding.map(records -> records.writer(wanted.view())).orElse(wanted.view());
        BatchCursor cursor =
                new BatchCursor(wanted.partition(), wanted.found(), offset, offset + 1, wanted.transactions());
        try {
            ScanStep step;
            do {
                step = cursor.scan(
                        filter,
                        writer,
                        clock,
                        new BatchCursor.SliceLimit(BatchCursor.YIELDING_SLICE_NANOS, MAX_REPLY_BYTES));
                cursor.missingSchema().ifPresent(schema -> {
                    throw new SchemaNotLoadedException(schema);
                });
            } while (!step.ended() && step.matches().isEmpty());
            if (step.matches().isEmpty()) {
                throw new RequestRejectedException(
                        ProblemCode.OFFSET_OUT_OF_RANGE,
                        step.unreadable()
                                .orElse(
                                        "No record exists at offset " + offset + " of " + where
                                                + ". It was removed by compaction or by the filter of a view, is a transaction marker, or has not been written yet."));
            }
            byte[] json = step.matches().get(0).json();
            if (json.length > MAX_REPLY_BYTES) {
                throw new RequestRejectedException(
                        ProblemCode.REPLY_TOO_LARGE,
                        "The record is " + json.length + " bytes as JSON, which exceeds the limit of " + MAX_REPLY_BYTES
                                + ". Read it with a Kafka client.");
            }
            return ApiReply.of(200, ApiReply.JSON, Buffer.buffer(json));
        } finally {
            cursor.close();
        }
    }
}
