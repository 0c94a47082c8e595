package io.millrace.http.decoding;

import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.RecordArray;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.List;

/**
 * Reads the next records of a partition in a client's format. A client learns its next offset only from a record, so a page is
 * never empty because of markers, aborted records, a view's filter or remote storage. Confined to its reader.
 */
public record RecordPages(
        SequentialReads reads,
        HttpMemory memory,
        RecordFormatConverter converter,
        EmbeddedFormat format,
        FetchIsolation isolation,
        int maxBytes) {
    /** Bounds the work for one page. */
    private static final int MAX_EMPTY_READS = 1_000;

    /** Returns the first records from an offset on, and waits for them at the end of the log. */
    public Future<RecordArray> poll(PartitionRef partition, long offset, int waitMs) {
        PartitionRead read = new PartitionRead(
                partition.topicId(), partition.topic(), partition.partition(), offset, maxBytes, -1, -1);
        FetchCommand command = new FetchCommand(isolation, 1, maxBytes, waitMs, List.of(read));
        return memory.withReservation(reservation -> poll(partition, offset, command, reservation));
    }

    private Future<RecordArray> poll(
            PartitionRef partition, long offset, FetchCommand command, HttpMemory.Reservation reservation) {
        RecordArray page = new RecordArray(format, maxBytes, reservation);
        return converter
                .withSchemas(() -> reads.reads().read(command, reservation, outcomes -> {
                    InMemoryFetchResult found = Problems.valueOf(outcomes.get(0));
                    return new Unread(fill(page, partition, offset, Long.MAX_VALUE, found), found.endOffset(isolation));
                }))
                .compose(rest -> page.count() > 0 || rest.from() >= rest.end()
                        ? Future.succeededFuture(page)
                        : read(partition, rest.from(), rest.end()));
    }

    private record Unread(long from, long end) {}

    /** Returns the first records in a range that has been written. */
    public Future<RecordArray> read(PartitionRef partition, long fromOffset, long endOffset) {
        return memory.withReservation(reservation -> read(partition, fromOffset, endOffset, reservation));
    }

    private Future<RecordArray> read(
            PartitionRef partition, long fromOffset, long endOffset, HttpMemory.Reservation reservation) {
        RecordArray page = new RecordArray(format, maxBytes, reservation);
        int[] emptyReads = {0};
        SequentialReads.Step step = (offset, found) -> {
            long next = fill(page, partition, offset, endOffset, found);
            if (page.count() == 0 && ++emptyReads[0] == MAX_EMPTY_READS) {
                throw new RequestRejectedException(
                        ProblemCode.TIMED_OUT,
                        "Found no record from offset %s of %s-%s. Continue at offset %s."
                                .formatted(fromOffset, partition.topic(), partition.partition(), next));
            }
            return Future.succeededFuture(page.count() > 0 ? SequentialReads.Step.STOP : next);
        };
        return converter
                .withSchemas(() -> reservation.forResponse(
                        SequentialReads.SCAN_BYTES,
                        () -> reads.scan(partition, fromOffset, endOffset, isolation, step)))
                .map(page);
    }

    /** Adds the records that fit, and returns the offset after them. */
    private long fill(
            RecordArray page, PartitionRef partition, long offset, long endOffset, InMemoryFetchResult found) {
        FetchedRecordExtractor records = new FetchedRecordExtractor(
                        partition.topic(), partition.partition(), offset, found)
                .within(page.budget());
        try {
            records.forEach(record -> record.offset() >= endOffset || page.add(converter.read(record)));
        } catch (SchemaNotLoadedException | RequestRejectedException unreadable) {
            // Return the records read so far. The next page starts at this record.
            if (page.count() == 0) {
                throw unreadable;
            }
        }
        return records.nextOffset();
    }
}
