package io.millrace.http.stream;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.READ;

import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.ServerSentEvent;
import io.millrace.http.StreamRoute;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.cluster.VisibleTopics;
import io.millrace.http.consumers.InternalConsumerClient;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.decoding.RecordPages;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordArray;
import io.millrace.http.records.RecordShapes;
import io.millrace.http.records.RecordWriter;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Streams a topic as WebSocket messages, or as Server-Sent Events that a client can resume from its last event ID.
 * Thread-safe because it has no mutable state; each stream is owned by its connection's event loop.
 */
public final class TopicStreamResource {
    private final StreamConnections connections;
    private final InternalConsumerClient consumers;
    private final PayloadCodec codec;

    public TopicStreamResource(StreamConnections connections, InternalConsumerClient consumers, PayloadCodec codec) {
        this.connections = connections;
        this.consumers = consumers;
        this.codec = codec;
    }

    public void addTo(RouteTable.Builder routes) {
        routes
                .get(
                        "/topics/{topic}/stream",
                        onTopic(READ).and(TopicStreamResource::ofGroup),
                        "Streams a topic as Server-Sent Events or over a WebSocket. Last-Event-ID resumes the stream")
                .query(
                        Param.text("from", "Where to start, such as earliest or latest"),
                        Param.number("timestamp", "Timestamp to start from, in milliseconds since the Unix epoch"),
                        Param.number("partition", "Restricts the request to this partition"),
                        Param.oneOf(
                                "format",
                                "Embedded format of keys and values. The binary format uses base64",
                                "json",
                                "text",
                                "binary"),
                        Param.text("group", "Consumer group to join"))
                .produces(MediaTypes.EVENT_STREAM)
                .returns(RecordShapes.ConsumerRecord.class)
                .returns(ServerSentEvent.Failure.class)
                .stream(this::open);
    }

    static List<RoutePermission> ofGroup(Map<String, String> path, Map<String, String> query) {
        return group(query::get).map(name -> RoutePermission.onGroup(READ, name)).stream()
                .toList();
    }

    /** Returns the group that a stream consumes for, if any. Shared by authorization and the stream. */
    static Optional<String> group(Function<String, @Nullable String> query) {
        return Optional.ofNullable(query.apply("group"));
    }

    private void open(RoutingContext context) {
        ClusterView cluster = connections.cluster();
        TopicRegistration topic =
                VisibleTopics.require(cluster, context.pathParam("topic"), StreamRoute.permissions(context));
        PayloadCodec seen = codec.visibleTo(StreamRoute.permissions(context));
        String format = context.queryParams().get("format");
        EmbeddedFormat embedded = format == null ? EmbeddedFormat.TEXT : EmbeddedFormat.named(format);
        Optional<String> group = group(context.queryParams()::get);
        String lastEventId = context.request().getHeader("Last-Event-ID");
        Map<Integer, Long> resumed =
                group.isEmpty() ? StreamStart.read(lastEventId, topic) : StreamStart.readForGroup(lastEventId, topic);
        RecordFormatConverter converter = new RecordFormatConverter(seen, embedded);
        if (group.isEmpty()) {
            StreamStart start = StreamStart.of(context.queryParams(), resumed, topic);
            StreamFormat proxy = new StreamFormat.Proxy(converter, new RecordWriter(embedded));
            connections.open(context, start.partitions().size(), sink -> connections.follow(topic, start, sink, proxy));
            return;
        }
        String from = resetPolicy(context.queryParams()).orElse("latest");
        connections.open(context, 1, sink -> {
            GroupStream stream = new GroupStream(
                    connections.vertx(),
                    consumers.withCaller(StreamRoute.permissions(context)),
                    sink,
                    group.get(),
                    topic.name(),
                    () -> cluster.image().topic(topic.name()).map(TopicRegistration::id),
                    embedded,
                    from,
                    resumed,
                    rangeReader(topic, converter, embedded),
                    connections.memory());
            return new StreamConnections.Lifecycle(stream::begin, stream::end);
        });
    }

    /**
     * Returns the reset policy for a group without committed offsets. A group stream cannot specify an offset, a
     * timestamp or partitions.
     */
    static Optional<String> resetPolicy(MultiMap query) {
        for (String other : List.of("timestamp", "partition")) {
            if (query.contains(other)) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "A stream with a group resumes from the group's committed offsets. Remove " + other
                                + " from the request.");
            }
        }
        String from = query.get("from");
        if (from != null && !from.equals("earliest") && !from.equals("latest")) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "from=" + from + " must be earliest or latest when a group is specified.");
        }
        return Optional.ofNullable(from);
    }

    /** Reads the part of a range that is still in the log. */
    private GroupStream.RangeReader rangeReader(
            TopicRegistration topic, RecordFormatConverter converter, EmbeddedFormat format) {
        FetchIsolation isolation = FetchIsolation.HIGH_WATERMARK;
        RoutedOffsets offsets = connections.offsets();
        RecordPages pages = new RecordPages(
                new SequentialReads(connections.reads(), offsets),
                connections.memory(),
                converter,
                format,
                isolation,
                GroupStream.READ_BYTES);
        return (partition, from, end) -> {
            PartitionRef ref = new PartitionRef(topic.id(), topic.name(), partition, -1);
            Future<Long> first = offsets.find(ref, new OffsetQuery.Earliest()).map(Problems::valueOf);
            Future<Long> last =
                    offsets.find(ref, new OffsetQuery.Latest(isolation)).map(Problems::valueOf);
            return Future.all(first, last)
                    .compose(found -> pages.read(ref, Math.max(from, first.result()), Math.min(end, last.result())))
                    .map(RecordArray::end);
        };
    }
}
