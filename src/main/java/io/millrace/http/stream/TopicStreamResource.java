package io.millrace.http.stream;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.READ;

import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.ServerSentEvent;
import io.millrace.http.StreamRoute;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordWriter;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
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

    private final StreamOffsets offsets;
    private final PayloadCodec codec;

    public TopicStreamResource(StreamConnections connections, StreamOffsets offsets, PayloadCodec codec) {
        this.offsets = offsets;
        this.connections = connections;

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
                        Param.text("group", "Consumer group to join"),
                        StreamOffsets.TAKE_OVER,
                        ReadOptionsParser.ISOLATION)
                .produces(MediaTypes.EVENT_STREAM)
                .returns(StreamedRecords.StreamedConsumerRecord.class)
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
        MultiMap query = context.queryParams();
        Optional<String> group = group(query::get);
        TopicRegistration topic = connections.admit(context, group);
        EmbeddedFormat embedded =
                query.contains("format") ? EmbeddedFormat.named(query.get("format")) : EmbeddedFormat.TEXT;
        StreamFormat format = new StreamFormat.Proxy(
                new RecordFormatConverter(codec.visibleTo(StreamRoute.permissions(context)), embedded),
                new RecordWriter(embedded),
                ReadOptionsParser.isolation(query),
                connections.consume().cluster());
        Optional<String> header = Optional.ofNullable(context.request().getHeader("Last-Event-ID"))
                .filter(id -> !id.isEmpty());
        Optional<EventId> last = header.flatMap(id -> EventId.parse(id, topic.id()));
        // A group has its committed offsets, so it can ignore what is not an event ID, such as a client's initial 0.
        if (header.isPresent() && last.isEmpty() && group.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Last-Event-ID '" + header.get() + "' is not a valid stream event ID.");
        }
        PartitionSource source = group.isEmpty()
                ? new StreamStart(query, topic, connections.offsets(), format)
                : new GroupStream(
                        connections.clock(),
                        connections.member(context, group.get()),
                        offsets.admission(group.get(), query),
                        (selector, partition) -> selector.resolve(connections.offsets(), partition, format.isolation()),
                        OffsetSelector.parse("from", resetPolicy(query).orElse("latest")));
        connections.open(context, topic, format, source, last);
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
}
