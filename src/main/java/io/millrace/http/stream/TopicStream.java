package io.millrace.http.stream;

import io.millrace.common.text.Amounts;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.TopicRegistration;
import io.millrace.service.consume.ReadLimits;
import io.millrace.service.consume.Resets;
import io.vertx.core.Future;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a topic to one client in a loop: update the partitions, wait for records, send them, and wait until the socket has taken them.
 * A step that fails for a transient reason, such as an election or a lack of memory, is repeated. Owned by the connection's event loop.
 */
final class TopicStream {
    private static final Logger log = LoggerFactory.getLogger(TopicStream.class);

    /** A leader can be behind this broker, so only its own metadata decides whether the topic was deleted. */
    private static final Set<ProblemCode> TRANSIENT_ERRORS = EnumSet.of(
            ProblemCode.TOPIC_NOT_FOUND,
            ProblemCode.CONSUMER_NOT_FOUND,
            ProblemCode.NO_COORDINATOR,
            ProblemCode.NO_LEADER,
            ProblemCode.ILLEGAL_STATE,
            ProblemCode.RETRIABLE,
            ProblemCode.NODE_NOT_AVAILABLE,
            ProblemCode.NOT_READY,
            ProblemCode.OUT_OF_MEMORY,
            ProblemCode.TIMED_OUT);

    private final StreamConnections broker;
    private final Resets resets;
    private final StreamSink sink;
    private final StreamFormat format;
    private final PartitionSource source;
    private final Backlog backlog;

    private TopicRegistration topic;
    private StreamReader reader;

    /** The number of resets when the topic was last seen. */
    private long resetCount;

    /** The client's last event, until the stream has resumed after it. */
    private Optional<EventId> lastEvent;

    private int foundBytes;
    private long keepAliveTimer = -1;
    private boolean ended;

    TopicStream(
            StreamConnections broker,
            TopicRegistration topic,
            StreamSink sink,
            StreamFormat format,
            PartitionSource source,
            Optional<EventId> lastEvent) {
        this.broker = broker;
        this.resets = broker.consume().resets();
        this.resetCount = resets.count();
        this.topic = topic;
        this.sink = sink;
        this.format = format;
        this.source = source;
        this.lastEvent = lastEvent;
        this.backlog = new Backlog(broker.memory());
        this.reader = new StreamReader(broker, topic, sink, format, source, backlog);
    }

    static boolean isTransient(Throwable failure) {
        return failure instanceof RequestRejectedException rejected
                && TRANSIENT_ERRORS.contains(rejected.problem().code());
    }

    void begin() {
        keepAliveTimer = broker.vertx().setPeriodic(ReadLimits.KEEP_ALIVE_MS, due -> {
            source.keepAlive();
            if (!sink.isFull()) {
                sink.keepAlive();
            }
        });
        AsyncLoop.whileTrue(() ->
                        ended ? Future.succeededFuture(false) : step().map(true).recover(this::retry))
                .onFailure(this::fail);
    }

    /** Ends the stream. Returns false if it had already ended. */
    boolean end() {
        if (ended) {
            return false;
        }
        ended = true;
        broker.vertx().cancelTimer(keepAliveTimer);
        reader.close();
        source.close();
        return true;
    }

    private Future<?> step() {
        int readyBytes = foundBytes;
        foundBytes = 0;
        if (!followTopic()) {
            return broker.pause();
        }
        if (lastEvent.isPresent()) {
            return resume(lastEvent.get());
        }
        return source.update(topic, reader.positions()).compose(reassigned -> {
            if (reassigned) {
                // Its ID lets a client resume even if the connection fails before the first record.
                return reader.notice(
                        StreamNotice.START,
                        "Streaming "
                                + Amounts.count(reader.positions().offsets().size(), "partition") + " of "
                                + topic.name() + ".");
            }
            return readyBytes > 0
                    ? reader.send(readyBytes)
                    : reader.await(source.updateIntervalMs()).<Void>map(bytes -> {
                        foundBytes = bytes;
                        return null;
                    });
        });
    }

    /** Returns whether the topic can be read now. A stream continues with the topic that a test broker creates after a reset. */
    private boolean followTopic() {
        long count = resets.count();
        if (resets.isInProgress()) {
            return false;
        }
        Optional<TopicRegistration> current = broker.consume().cluster().image().topic(topic.name());
        if (current.isPresent() && current.get().id().equals(topic.id())) {
            topic = current.get();
            resetCount = count;
            return true;
        }
        if (resets.count() == resetCount) {
            sink.fail("Topic '" + topic.name() + "' does not exist anymore. It was deleted.");
            return false;
        }
        current.ifPresent(recreated -> {
            lastEvent = Optional.of(new EventId(topic.id(), EventPositions.NONE));
            topic = recreated;
            resetCount = count;
            reader = new StreamReader(broker, topic, sink, format, source, backlog);
        });
        return current.isPresent();
    }

    private Future<?> resume(EventId last) {
        if (!last.topicId().equals(topic.id())) {
            if (format.hasNotices()) {
                sink.notice(
                        "",
                        StreamNotice.GAP,
                        "Topic '" + topic.name()
                                + "' was recreated after the last event. The stream continues with the new topic.");
            }
            resumeAt(Map.of());
            return Future.succeededFuture();
        }
        return broker.checkpoints().resolve(topic.id(), last.positions()).map(offsets -> {
            offsets.keySet().removeIf(partition -> topic.partition(partition).isEmpty());
            resumeAt(offsets);
            return offsets;
        });
    }

    private void resumeAt(Map<Integer, Long> offsets) {
        source.resume(offsets);
        lastEvent = Optional.empty();
    }

    private Future<Boolean> retry(Throwable failure) {
        if (!isTransient(failure) && resets.count() == resetCount) {
            return Future.failedFuture(failure);
        }
        log.debug("A stream of topic {} is waiting: {}", topic.name(), failure.getMessage());
        return broker.pause().map(true);
    }

    private void fail(Throwable failure) {
        if (failure instanceof RequestRejectedException rejected) {
            sink.fail(rejected.problem().detail());
        } else if (!ended) {
            log.warn("Failed to stream topic {}", topic.name(), failure);
            sink.fail("The stream failed with an internal error. See the broker log for details.");
        }
    }
}
