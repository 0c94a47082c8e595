package io.millrace.feature.search.query;

import io.millrace.common.Clock;
import io.millrace.feature.search.output.MatchWriter;
import io.millrace.feature.search.query.BatchCursor.SliceLimit;
import io.millrace.feature.search.query.SearchReadBuffer.BufferedRead;
import io.millrace.filter.RecordFilter;
import io.millrace.http.HttpMemory;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.records.RecordBudget;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** What one worker needs to scan for a search. Confined to one thread at a time. */
final class ScanLane {
    /** One time slice of a partition, and the lane that ran it. */
    record Slice(ScanLane lane, BufferedRead read, ScanStep step) {
        /** Fetches the schema that the next record needs, if any. Succeeds also if it is not found. */
        Future<Void> fetchSchema() {
            return read.cursor().missingSchema().map(lane.decoder::fetch).orElseGet(Future::succeededFuture);
        }
    }

    private final RecordFilter filter;
    private final MatchWriter writer;
    private final PayloadDecoder decoder;
    private final boolean exportsText;

    /** The heap for the large records of the current read, in addition to {@link Search#RESERVED_BYTES}. */
    private final HttpMemory.Reservation largeRecords;

    private RecordBudget budget;

    /**
     * Creates a lane.
     *
     * @param decoder receives the schemas that the filter or the writer needs
     * @param exportsText whether the writer writes the whole record as text
     */
    ScanLane(
            RecordFilter filter,
            MatchWriter writer,
            PayloadDecoder decoder,
            boolean exportsText,
            HttpMemory.Reservation largeRecords) {
        this.filter = filter;
        this.writer = writer;
        this.decoder = decoder;
        this.exportsText = exportsText;
        this.largeRecords = largeRecords;
        this.budget = new RecordBudget(largeRecords, false);
    }

    RecordFilter filter() {
        return filter;
    }

    /** Takes reads from a queue that it shares with other lanes, and runs one time slice of each, until enough bytes are held. */
    List<Slice> scan(Queue<BufferedRead> reads, Clock clock, SliceLimit limit) {
        List<Slice> slices = new ArrayList<>();
        long heldBytes = 0;
        while (heldBytes < limit.matchBytes()) {
            BufferedRead read = reads.poll();
            if (read == null) {
                break;
            }
            ScanStep step = read.cursor()
                    .within(budget, exportsText)
                    .scan(
                            filter,
                            writer,
                            clock,
                            new SliceLimit(
                                    limit.nanos(),
                                    Math.min(limit.matchBytes(), read.scan().quotaBytes())));
            slices.add(new Slice(this, read, step));
            if (read.cursor().lacksMemory() || read.cursor().missingSchema().isPresent()) {
                break;
            }
            heldBytes += read.cursor().decompressedBytes()
                    + step.matches().stream().mapToLong(Match::heldBytes).sum();
        }
        return slices;
    }

    /** Reserves more heap until {@link #releaseLargeRecords}, if other requests can spare it. */
    boolean tryReserve(int bytes) {
        return largeRecords.tryGrowIfMostlyFree(bytes);
    }

    void releaseLargeRecords() {
        largeRecords.close();
        budget = new RecordBudget(largeRecords, false);
    }
}
