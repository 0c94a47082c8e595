package io.millrace.http.proxy;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.READ;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.decoding.RecordPages;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordShapes;
import io.millrace.http.spec.Param;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.PartitionRef;
import io.millrace.service.consume.ConsumeService;
import io.vertx.core.Future;

/**
 * Reads records from one partition, starting at an offset or a timestamp, without a consumer. Thread-safe because it
 * has no mutable state.
 */
public final class RecordResource {
    private final ConsumeService consume;
    private final TopicViews views;
    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private final PayloadCodec codec;
    private final HttpMemory memory;

    public RecordResource(
            ConsumeService consume, RoutedReads reads, RoutedOffsets offsets, PayloadCodec codec, HttpMemory memory) {
        this.consume = consume;
        this.codec = codec;
        this.memory = memory;
        this.views = new TopicViews(consume.cluster());
        this.reads = reads;
        this.offsets = offsets;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/topics/{topic}/partitions/{partition}/records",
                        onTopic(READ),
                        "Reads records from a partition without a consumer instance")
                .query(
                        Param.number("offset", "First offset to read"),
                        Param.number("timestamp", "Timestamp to start from, in milliseconds since the Unix epoch"),
                        Param.oneOf(
                                "isolation_level",
                                "Isolation level. read_committed excludes the records of open and aborted transactions",
                                "read_uncommitted",
                                "read_committed"))
                .with(RecordShapes::returnsRecords)
                .handleRaw(this::read);
    }

    private Future<ApiReply> read(ApiRequest request) {
        TopicRegistration topic =
                Problems.valueOf(consume.admit(request.permissions(), request.pathParameter("topic")));
        PartitionRegistration partition = views.partition(request);
        EmbeddedFormat format = ReadOptionsParser.format(request);
        int maxBytes = ReadOptionsParser.maxBytes(request);
        int timeoutMs = ReadOptionsParser.waitMs(request, "timeout", 0);
        FetchIsolation isolation = ReadOptionsParser.isolation(
                request.queryParameter("isolation_level").orElse("read_uncommitted"));
        PartitionRef place = new PartitionRef(topic.id(), topic.name(), partition.partition(), -1);
        RecordFormatConverter converter = new RecordFormatConverter(codec.visibleTo(request.permissions()), format);
        RecordPages pages =
                new RecordPages(new SequentialReads(reads, offsets), memory, converter, format, isolation, maxBytes);
        return start(request)
                .resolve(offsets, place, isolation)
                .compose(offset -> pages.poll(place, Problems.valueOf(offset), timeoutMs))
                .map(page -> ApiReply.of(200, format.mediaType(), page.end()));
    }

    private static OffsetSelector start(ApiRequest request) {
        boolean byTime = request.query().containsKey("timestamp");
        if (!request.query().containsKey("offset")) {
            return byTime
                    ? new OffsetSelector.AtTime(request.queryNumber("timestamp", 0, 0, Long.MAX_VALUE))
                    : new OffsetSelector.Earliest();
        }
        if (byTime) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Specify either offset or timestamp, not both.");
        }
        return new OffsetSelector.AtOffset(request.queryNumber("offset", 0, 0, Long.MAX_VALUE));
    }
}
