package io.millrace.http.consumers;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.RecordArray;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.service.hosted.ConsumerSettings;
import io.millrace.service.hosted.Deadline;
import io.millrace.service.hosted.PartitionReader;
import io.millrace.service.hosted.PolledRecords;
import io.millrace.service.hosted.Positions;
import io.millrace.service.hosted.TopicIdPartition;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Fetches a consumer's partitions from their leaders, and writes the records as JSON. Owned by the hub's context.
 */
final class ConsumerFetcher implements PartitionReader {
    private static final int FETCH_BYTES_PER_PARTITION = 1 << 20;

    private final ConsumerSettings settings;
    private final Positions positions;
    private final RoutedReads reads;
    private final HttpMemory memory;
    private final RecordFormatConverter converter;
    /** How far the last read advanced each position. */
    private List<PositionAdvance> moves = List.of();

    private boolean lastReadFailed;

    private record PositionAdvance(TopicIdPartition partition, long from, long to) {}

    ConsumerFetcher(
            ConsumerSettings settings,
            Positions positions,
            RoutedReads reads,
            RecordFormatConverter converter,
            HttpMemory memory) {
        this.converter = converter;
        this.memory = memory;
        this.settings = settings;
        this.positions = positions;
        this.reads = reads;
    }

    @Override
    public boolean lastReadFailed() {
        return lastReadFailed;
    }

    @Override
    public Runnable undo() {
        List<PositionAdvance> done = moves;
        return () -> done.stream()
                .filter(move -> positions.isAt(move.partition(), move.to()))
                .forEach(move -> positions.move(move.partition(), move.from()));
    }

    @Override
    public Future<PolledRecords> read(Set<TopicIdPartition> readable, int maxBytes, Deadline clock) {
        return memory.withReservation(reservation -> read(readable, maxBytes, clock, reservation));
    }

    private Future<PolledRecords> read(
            Set<TopicIdPartition> readable, int maxBytes, Deadline clock, HttpMemory.Reservation reservation) {
        RecordArray records =
                new RecordArray(EmbeddedFormat.named(settings.poll().format()), maxBytes, reservation);
        moves = new ArrayList<>();
        Map<TopicIdPartition, Long> asked = positions.copy();
        asked.keySet().retainAll(readable);
        lastReadFailed = asked.isEmpty() && !positions.isEmpty();
        if (asked.isEmpty()) {
            return Future.succeededFuture(records);
        }
        List<TopicIdPartition> places = List.copyOf(asked.keySet());
        List<PartitionRead> wanted = asked.entrySet().stream()
                .map(entry -> partitionRead(entry.getKey(), entry.getValue(), maxBytes))
                .toList();
        FetchCommand command = new FetchCommand(
                settings.isolation(), settings.minBytes(), maxBytes, (int) clock.fetchWaitMs(), wanted);
        return converter.withSchemas(() -> reads.read(command, reservation, outcomes -> {
            List<RuntimeException> unreadable = new ArrayList<>();
            for (int index = 0; index < places.size(); index++) {
                try {
                    take(places.get(index), wanted.get(index).offset(), outcomes.get(index), records);
                } catch (RuntimeException failure) {
                    // The positions have moved past the records so far, so they must be returned. A later poll fails.
                    unreadable.add(failure);
                }
            }
            if (records.count() == 0 && !unreadable.isEmpty()) {
                throw unreadable.get(0);
            }
            return records;
        }));
    }

    private static PartitionRead partitionRead(TopicIdPartition place, long offset, int maxBytes) {
        return new PartitionRead(
                place.topicId(),
                place.topic(),
                place.partition(),
                offset,
                Math.min(maxBytes, FETCH_BYTES_PER_PARTITION),
                -1,
                -1);
    }

    /** Accepts fetched records unless the partition was revoked or its position changed in the meantime. */
    private void take(TopicIdPartition place, long offset, Outcome<InMemoryFetchResult> outcome, RecordArray records) {
        if (!positions.isAt(place, offset)) {
            return;
        }
        if (outcome instanceof Outcome.Done<InMemoryFetchResult> done) {
            FetchedRecordExtractor unpacking = new FetchedRecordExtractor(
                            place.topic(), place.partition(), offset, done.value())
                    .within(records.budget());
            try {
                unpacking.forEach(record -> records.add(converter.read(record)));
            } finally { // A record that cannot be delivered blocks only its own partition.
                if (unpacking.nextOffset() != offset) {
                    positions.deliver(place, offset, unpacking.nextOffset());
                    moves.add(new PositionAdvance(place, offset, unpacking.nextOffset()));
                }
            }
        } else {
            lastReadFailed = true;
            OperationError operationError = outcome.error();
            Problem problem = Problems.of(operationError);
            if (problem.code() == ProblemCode.OFFSET_OUT_OF_RANGE) {
                positions.forget(place);
            } else if (operationError.reason() == OperationError.Reason.RECORDS_UNREADABLE) {
                throw new RequestRejectedException(problem); // The consumer would otherwise wait forever.
            }
        }
    }
}
