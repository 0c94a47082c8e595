package io.millrace.http.stream;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.READ;

import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.ServerSentEvent;
import io.millrace.http.StreamRoute;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordWriter;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Streams a topic as WebSocket messages, or as Server-Sent Events that a client can resume from its last event ID.
 * Thread-safe because it has no mutable state; each stream is owned by its connection's event loop.
 */
public final class TopicStreamResource {
    private final StreamConnections connections;
    private final PayloadCodec codec;

    public TopicStreamResource(StreamConnections connections, PayloadCodec codec) {
        this.connections = connections;
        this.codec = codec;
    }

    public void addTo(RouteTable.Builder routes) {
        routes
                .get(
                        "/topics/{topic}/stream",
                        onTopic(READ),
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
                        Param.text("group", "Rejected. A group uses `/api/v1/topics/{topic}/stream`"),
                        ReadOptionsParser.ISOLATION)
                .produces(MediaTypes.EVENT_STREAM)
                .returns(StreamedRecords.StreamedConsumerRecord.class)
                .returns(ServerSentEvent.Failure.class)
                .stream(this::open);
    }

    private void open(RoutingContext context) {
        MultiMap query = context.queryParams();
        TopicRegistration topic = connections.admit(context, Optional.empty());
        if (query.contains("group")) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "This route has no acknowledgments, so a group would skip the records that its client has not handled. Use"
                            + " /api/v1/topics/" + topic.name()
                            + "/stream with the same group, and commit its events.");
        }
        EmbeddedFormat embedded =
                query.contains("format") ? EmbeddedFormat.named(query.get("format")) : EmbeddedFormat.TEXT;
        StreamFormat format = new StreamFormat.Proxy(
                new RecordFormatConverter(codec.visibleTo(StreamRoute.permissions(context)), embedded),
                new RecordWriter(embedded),
                ReadOptionsParser.isolation(query));
        Optional<EventId> last = Optional.ofNullable(context.request().getHeader("Last-Event-ID"))
                .filter(id -> !id.isEmpty())
                .map(id -> EventId.parse(id, topic.id())
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.BAD_PARAMETER,
                                "Last-Event-ID '" + id + "' is not a valid stream event ID.")));
        connections.open(context, topic, format, new StreamStart(query, topic, connections.offsets(), format), last);
    }
}
