package io.millrace.http.stream;

import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.StreamRoute;
import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves the streams of the application API. Thread-safe because it has no mutable state. */
public final class AppStreamResource {
    private static final Param LAST_EVENT_ID =
            Param.text("Last-Event-ID", "The event after which to resume, such as `" + StreamOffsets.EXAMPLE_ID + "`");
    private static final Param AFTER =
            Param.text("last_event_id", "For clients that cannot set the Last-Event-ID header, which takes precedence");

    private final StreamConnections connections;
    private final StreamOffsets offsets;
    private final PayloadCodec codec;

    public AppStreamResource(StreamConnections connections, StreamOffsets offsets, PayloadCodec codec) {
        this.connections = connections;
        this.offsets = offsets;
        this.codec = codec;
    }

    public void addTo(RouteTable.Builder routes) {
        routes
                .get(
                        "/api/v1/topics/{topic}/stream",
                        RequiredPermissions.onTopic(Operation.READ).and(AppStreamResource::ofGroup),
                        "Streams a topic as Server-Sent Events or over a WebSocket")
                .application()
                .description(
                        "Each record is a message event. The ID of any event resumes the stream on any broker. A `start` event"
                                + " comes before the records, a `gap` event reports deleted records or a recreated topic, and an `error`"
                                + " event ends the stream. With `group`, the stream resumes after the last committed event instead.")
                .query(
                        Param.text(
                                "from",
                                "Where to start: `earliest`, `latest`, `offset:N` or `timestamp:MS`. The default is `latest`."
                                        + " A new group starts at `earliest`, its default, or at `latest`"),
                        Param.number("partition", "Streams only this partition. Not with `group`"),
                        Param.text("group", "The consumer group whose streams divide the partitions among them"),
                        StreamOffsets.TAKE_OVER,
                        ReadOptionsParser.ISOLATION,
                        AFTER,
                        AppRecordWriter.ENCODING)
                .headers(LAST_EVENT_ID)
                .produces(MediaTypes.EVENT_STREAM)
                .responseExample("""
                        {"topic":"orders","partition":0,"offset":41,"timestamp":1767225600000,"key":"c1","value":"paid","headers":{}}""")
                .returns(StreamedRecords.StreamedRecord.class)
                .responseExample("{\"message\":\"Streaming 2 partitions of orders.\"}")
                .returns(StreamNotice.class)
                .stream(this::open);
        offsets.addTo(routes);
    }

    private static List<RoutePermission> ofGroup(Map<String, String> path, Map<String, String> query) {
        return Stream.ofNullable(query.get("group"))
                .map(name -> RoutePermission.onGroup(Operation.READ, name))
                .toList();
    }

    private void open(RoutingContext context) {
        MultiMap query = context.queryParams();
        Optional<String> group = Optional.ofNullable(query.get("group"));
        TopicRegistration topic = connections.admit(context, group);
        AppRecordWriter writer = new AppRecordWriter(
                codec.visibleTo(StreamRoute.permissions(context)),
                AppRecordWriter.Encoding.of(Optional.ofNullable(query.get("encoding"))));
        StreamFormat format = new StreamFormat.Application(writer, ReadOptionsParser.isolation(query));
        Optional<EventId> last =
                eventId(LAST_EVENT_ID, context.request().headers()).or(() -> eventId(AFTER, query));
        if (group.isEmpty()) {
            connections.open(
                    context, topic, format, new StreamStart(query, topic, connections.offsets(), format), last);
            return;
        }
        boolean fromLatest = startsAtLatest(query);
        connections.open(
                context,
                topic,
                format,
                new AcknowledgedStream(
                        connections.clock(),
                        connections.member(context, group.get()),
                        offsets.admission(group.get(), query),
                        fromLatest),
                last.map(id -> new EventId(id.topicId(), EventPositions.NONE)));
    }

    private static Optional<EventId> eventId(Param parameter, MultiMap values) {
        return Optional.ofNullable(values.get(parameter.name()))
                .filter(text -> !text.isEmpty())
                .map(text -> EventId.parse(parameter.name(), text));
    }

    /** Returns where a group without committed offsets starts. It cannot specify an offset, a timestamp or partitions. */
    private static boolean startsAtLatest(MultiMap query) {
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
        return "latest".equals(from);
    }
}
