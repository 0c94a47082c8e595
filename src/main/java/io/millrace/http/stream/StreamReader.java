package io.millrace.http.stream;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.http.AsyncLoop;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.cluster.TransactionState;
import io.millrace.http.cluster.TransactionStates;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordBudget;
import io.millrace.http.stream.StreamSink.RecordEvent;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream's partitions from its positions, and sends the records as events. It reads nothing while no memory is available. Owned by
 * the connection's event loop, and used for one operation at a time.
 */
final class StreamReader {
    private static final int READ_BYTES = 128 << 10;

    /** Decompressed and with their IDs, the events of one read can be a thousand times its size. */
    private static final int MAX_BACKLOG_BYTES = 1 << 20;

    /** The framing of an event, and its entry in the socket's queue. */
    private static final int EVENT_BYTES = 192;

    /** The events of one read are written in pieces of this size. None waits for a later read. */
    private static final int CHUNK_BYTES = 64 << 10;

    private final StreamConnections broker;
    private final TopicRegistration topic;
    private final StreamSink sink;
    private final StreamFormat format;
    private final PartitionSource source;
    private final Backlog backlog;
    private final StreamPositions positions;

    private List<RecordEvent> chunk = new ArrayList<>();
    private int chunkBytes;

    /** Completes when the socket has taken the last event. */
    private Future<Void> written = Future.succeededFuture();

    /** The size of the event for which the last read had no memory. */
    private long missingBytes;

    /** Which partition is read first. It moves on when a read stops early, so that one partition cannot starve the others. */
    private int firstRead;

    private boolean closed;

    /** The position after a record, or after offsets that have none. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared or modified.
    private record Event(int partition, long nextOffset, byte @Nullable [] json) {}

    StreamReader(
            StreamConnections broker,
            TopicRegistration topic,
            StreamSink sink,
            StreamFormat format,
            PartitionSource source,
            Backlog backlog) {
        this.broker = broker;
        this.topic = topic;
        this.sink = sink;
        this.format = format;
        this.source = source;
        this.backlog = backlog;
        this.positions = new StreamPositions(topic.id(), broker.checkpoints(), broker.clock());
    }

    StreamPositions positions() {
        return positions;
    }

    void close() {
        closed = true;
        backlog.clear();
    }

    /** Sends an event with the current ID, if the format has notices. */
    Future<Void> notice(String name, String message) {
        if (!format.hasNotices()) {
            return Future.succeededFuture();
        }
        return positions.forEventId().map(current -> {
            if (!closed) {
                sink.notice(current.textAfter(EventId.prefix(topic.id())), name, message);
            }
            return null;
        });
    }

    /** Waits for records, and returns their size. */
    Future<Integer> await(int waitMs) {
        boolean hasMemory = missingBytes == 0 || backlog.tryReserve(missingBytes);
        backlog.clear();
        FetchCommand command = command(waitMs);
        if (!hasMemory || command.reads().isEmpty()) {
            return broker.pause().map(0);
        }
        missingBytes = 0;
        return broker.reads().await(command);
    }

    private FetchCommand command(int waitMs) {
        int readBytes = broker.memory().isLowForStreams() ? Backlog.FREE_BYTES : READ_BYTES;
        List<PartitionRead> reads = positions.offsets().entrySet().stream()
                .map(at -> new PartitionRead(topic.id(), topic.name(), at.getKey(), at.getValue(), readBytes, -1, -1))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(reads, -firstRead);
        return new FetchCommand(format.isolation(), 1, readBytes, waitMs, reads);
    }

    /** Reads what {@link #await} has found. Completes when the socket has taken it, and the next read can succeed. */
    Future<Void> send(int foundBytes) {
        Future<Void> turn = foundBytes < Backlog.FREE_BYTES / 2
                ? Future.succeededFuture()
                : CatchUpQueue.current(broker.vertx()).turn();
        return turn.compose(due -> {
            HttpMemory.Reservation memory = broker.memory().newReservation();
            if (closed || !memory.tryGrow(foundBytes)) {
                return broker.pause();
            }
            FetchCommand command = command(0);
            return broker.reads()
                    .read(command)
                    .compose(outcomes -> transactions(command, outcomes)
                            .map(states -> new Batch(
                                    closed ? List.of() : command.reads(),
                                    outcomes,
                                    states,
                                    new RecordBudget(memory, format.escapesNul()))))
                    .andThen(done -> memory.close())
                    .compose(batch -> closed ? Future.succeededFuture() : batch.send());
        });
    }

    /** Returns the states by partition. A read_committed stream needs none. */
    private Future<Map<Integer, TransactionStates>> transactions(
            FetchCommand command, List<Outcome<InMemoryFetchResult>> outcomes) {
        if (format.isolation() == FetchIsolation.LAST_STABLE_OFFSET) {
            return Future.succeededFuture(Map.of());
        }
        Map<Integer, TransactionStates> states = new HashMap<>();
        SequentialReads again = new SequentialReads(broker.reads(), broker.offsets());
        return AsyncLoop.forEach(IntStream.range(0, outcomes.size()).boxed().toList(), index -> {
                    PartitionRead read = command.reads().get(index);
                    return outcomes.get(index) instanceof Outcome.Done<InMemoryFetchResult> done
                            ? TransactionStates.of(again, partition(read), read.offset(), done.value())
                                    .onSuccess(found -> states.put(read.partition(), found))
                            : Future.succeededFuture();
                })
                .map(states);
    }

    private PartitionRef partition(PartitionRead read) {
        return new PartitionRef(topic.id(), topic.name(), read.partition(), -1);
    }

    private Future<?> write(Event event, String idPrefix) {
        positions.move(event.partition(), event.nextOffset());
        byte[] json = event.json();
        if (json == null || closed) {
            return Future.succeededFuture();
        }
        Future<EventPositions> current = positions.forEventId();
        if (current.succeeded()) {
            return append(current.result().textAfter(idPrefix), json);
        }
        writeChunk(); // Earlier events do not wait for a checkpoint.
        return current.compose(
                written -> closed ? Future.succeededFuture() : append(written.textAfter(idPrefix), json));
    }

    private Future<Void> append(String id, byte[] json) {
        boolean counted = backlog.bytes() < 2 * MAX_BACKLOG_BYTES && backlog.tryReserve(id.length());
        chunk.add(new RecordEvent(id, json));
        chunkBytes += id.length() + json.length;
        if (chunkBytes >= CHUNK_BYTES) {
            writeChunk();
        }
        return counted ? Future.succeededFuture() : flush();
    }

    private void writeChunk() {
        if (!chunk.isEmpty() && !closed) {
            written = sink.send(chunk);
        }
        chunk = new ArrayList<>();
        chunkBytes = 0;
    }

    private Future<Void> flush() {
        writeChunk();
        return written.recover(failure -> Future.failedFuture(
                new RequestRejectedException(ProblemCode.BAD_REQUEST, "The client has disconnected.")));
    }

    private Future<Void> onReadError(PartitionRead read, OperationError error) {
        Problem problem = Problems.of(error);
        if (error.reason() == OperationError.Reason.RECORDS_UNREADABLE) {
            throw new RequestRejectedException(problem);
        }
        if (problem.code() != ProblemCode.OFFSET_OUT_OF_RANGE) {
            return Future.succeededFuture();
        }
        return new OffsetSelector.Earliest()
                .resolve(broker.offsets(), partition(read), format.isolation())
                .map(Problems::valueOf)
                .compose(start -> {
                    if (start <= read.offset() || !format.hasNotices()) {
                        throw new RequestRejectedException(problem);
                    }
                    positions.move(read.partition(), start);
                    return notice(
                            StreamNotice.GAP,
                            "Offsets " + read.offset() + " to " + (start - 1) + " of " + topic.name() + "-"
                                    + read.partition() + " were deleted before they were streamed.");
                });
    }

    /** The events of one read. It does not keep the fetched batches while the client is slow. */
    private final class Batch {
        private final List<Event> events = new ArrayList<>();
        private final Map<PartitionRead, OperationError> errors = new LinkedHashMap<>();

        /** Why a record is not among the events: its schema is being fetched, or it cannot be converted. */
        private Future<?> obstacle = Future.succeededFuture();

        private boolean stopped;

        Batch(
                List<PartitionRead> reads,
                List<Outcome<InMemoryFetchResult>> outcomes,
                Map<Integer, TransactionStates> states,
                RecordBudget budget) {
            for (int index = 0; index < reads.size() && !stopped; index++) {
                if (outcomes.get(index) instanceof Outcome.Done<InMemoryFetchResult> done) {
                    extract(
                            reads.get(index),
                            done.value(),
                            states.getOrDefault(reads.get(index).partition(), TransactionStates.UNKNOWN),
                            budget);
                } else {
                    errors.put(reads.get(index), outcomes.get(index).error());
                }
            }
            firstRead = stopped ? (firstRead + 1) % reads.size() : firstRead;
        }

        private void extract(
                PartitionRead read, InMemoryFetchResult found, TransactionStates states, RecordBudget budget) {
            FetchedRecordExtractor records =
                    new FetchedRecordExtractor(topic.name(), read.partition(), read.offset(), found).within(budget);
            try {
                records.forEach(record -> source.skips(record.timestampMs()) || add(record, records.stateIn(states)));
            } catch (RequestRejectedException unreadable) {
                obstacle = Future.failedFuture(unreadable);
                stopped = true;
            }
            if (records.nextOffset() != read.offset()) {
                events.add(new Event(read.partition(), records.nextOffset(), null));
            }
        }

        private boolean add(OutgoingRecord record, TransactionState state) {
            if (backlog.bytes() > MAX_BACKLOG_BYTES) {
                stopped = true;
                return false;
            }
            Future<byte[]> json = format.write(record);
            if (!json.succeeded()) {
                obstacle = json;
                stopped = true;
                return false;
            }
            long eventBytes = (long) json.result().length + EVENT_BYTES;
            stopped = !backlog.tryReserve(eventBytes);
            if (stopped) {
                missingBytes = eventBytes;
                return false;
            }
            return events.add(
                    new Event(record.partition(), record.offset() + 1, StreamedRecords.mark(json.result(), state)));
        }

        Future<Void> send() {
            // A partition without a leader ends every wait at once.
            boolean idle = events.isEmpty() && !errors.isEmpty();
            // The stream fails only in a later read, which has nothing else to send.
            Future<?> cleared = events.isEmpty() ? obstacle : obstacle.otherwiseEmpty();
            String idPrefix = EventId.prefix(topic.id());
            return AsyncLoop.forEach(events, event -> write(event, idPrefix))
                    .andThen(done -> events.clear())
                    .compose(done -> flush())
                    .andThen(done -> backlog.clear())
                    .compose(done -> cleared)
                    .compose(done -> AsyncLoop.forEach(
                            errors.entrySet(), error -> onReadError(error.getKey(), error.getValue())))
                    .compose(done -> idle ? broker.pause() : Future.succeededFuture());
        }
    }
}
