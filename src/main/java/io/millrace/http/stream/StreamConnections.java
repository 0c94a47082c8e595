package io.millrace.http.stream;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapAccount;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.StreamRoute;
import io.millrace.http.WebSocketCloser;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.consumers.StreamConsumers;
import io.millrace.metadata.TopicRegistration;
import io.millrace.service.consume.ConsumeService;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Opens the connections of streams, and accounts for their heap. Immutable. */
public record StreamConnections(
        Vertx vertx,
        Clock clock,
        ConsumeService consume,
        RoutedReads reads,
        RoutedOffsets offsets,
        StreamConsumers consumers,
        JoinedStreams joined,
        CheckpointStore checkpoints,
        HttpMemory memory) {
    private static final long PAUSE_MS = 500;

    /** The heap of a stream that waits for records, without its connection and its partitions. */
    private static final int STREAM_BYTES = 8 << 10;

    /** The position, the read and the parked fetch of one partition. */
    private static final int PARTITION_BYTES = 256;

    /** Returns the topic of a stream that its caller may open. */
    TopicRegistration admit(RoutingContext context, Optional<String> group) {
        CallerPermissions caller = StreamRoute.permissions(context);
        String topic = context.pathParam("topic");
        if (group.filter(String::isBlank).isPresent()) {
            throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, "group must not be empty.");
        }
        return Problems.valueOf(
                group.map(name -> consume.admit(caller, topic, name)).orElseGet(() -> consume.admit(caller, topic)));
    }

    StreamMember member(RoutingContext context, String group) {
        return new StreamMember(vertx, consumers, joined, group, StreamRoute.permissions(context));
    }

    /** Responds with Server-Sent Events or upgrades to a WebSocket, and runs a stream until either ends. */
    void open(
            RoutingContext context,
            TopicRegistration topic,
            StreamFormat format,
            PartitionSource source,
            Optional<EventId> lastEvent) {
        int partitions = context.queryParams().contains("partition")
                ? 1
                : topic.partitions().size();
        long heapBytes = STREAM_BYTES
                + (long) PARTITION_BYTES * partitions
                + context.request().uri().length();
        HeapAccount heap = memory.clientStateHeap();
        if (!heap.admits(heapBytes)) {
            throw new RequestRejectedException(ProblemCode.OUT_OF_MEMORY, heap.reject("open a stream"));
        }
        heap.add(heapBytes);
        sink(context).onFailure(failure -> heap.add(-heapBytes)).onSuccess(sink -> {
            TopicStream stream = new TopicStream(this, topic, sink, format, source, lastEvent);
            sink.onEnd(() -> {
                if (stream.end()) {
                    heap.add(-heapBytes);
                }
            });
            stream.begin();
        });
    }

    private static Future<StreamSink> sink(RoutingContext context) {
        if (!"websocket".equalsIgnoreCase(context.request().getHeader("Upgrade"))) {
            return Future.succeededFuture(new EventSink(context.response()));
        }
        return context.request().toWebSocket().map(socket -> {
            WebSocketCloser end = new WebSocketCloser(socket);
            context.put(StreamRoute.SOCKET, end);
            return new WebSocketSink(socket, end);
        });
    }

    /** Waits before a stream tries again. It never completes if the broker shuts down. */
    Future<Void> pause() {
        return Future.future(paused -> vertx.setTimer(PAUSE_MS, due -> paused.complete()));
    }

    /** Returns a result on the caller's event loop, because coordinators and partitions respond on their own threads. */
    static <T> Future<T> onCallersContext(Vertx vertx, Future<T> response) {
        Context context = vertx.getOrCreateContext();
        return Future.future(here -> response.onComplete(result -> context.runOnContext(back -> here.handle(result))));
    }
}
