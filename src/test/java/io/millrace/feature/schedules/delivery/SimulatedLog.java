package io.millrace.feature.schedules.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.schedules.index.ScheduleLog;
import io.millrace.log.compaction.LiveRecords;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** A partition in memory, with transactions, producer epochs and sequence numbers. Confined to the test's thread. */
final class SimulatedLog implements ScheduleLog {
    private final TreeMap<Long, ByteBuffer> batches = new TreeMap<>();
    private final Map<Long, Short> epochs = new HashMap<>();
    private final Map<Long, List<Long>> open = new HashMap<>();
    private final Set<Long> aborted = new HashSet<>();
    private final Set<List<Long>> sequences = new HashSet<>();
    private long startOffset;
    private long endOffset;
    private long highWatermark;
    private int reads;
    private Runnable onCommit = () -> {};

    /** Returns the base offset, or an error if the batch's producer epoch is fenced. A duplicate is dropped. */
    Outcome<Long> append(ByteBuffer source) {
        ByteBuffer bytes =
                ByteBuffer.allocate(source.remaining()).put(source.duplicate()).flip();
        RecordBatch batch = new RecordBatch().wrap(bytes, 0);
        long offset = endOffset;
        if (batch.isTransactional()) {
            if (batch.producerEpoch() < epochs.getOrDefault(batch.producerId(), (short) 0)) {
                return Outcome.refused(Reason.INVALID_PRODUCER_EPOCH, "fenced");
            }
            if (batch.baseSequence() >= 0
                    && !sequences.add(
                            List.of(batch.producerId(), (long) batch.producerEpoch(), (long) batch.baseSequence()))) {
                return Outcome.done(offset);
            }
            epochs.put(batch.producerId(), batch.producerEpoch());
            open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).add(offset);
        }
        batch.baseOffset(offset);
        batches.put(offset, bytes);
        endOffset = batch.nextOffset();
        return Outcome.done(offset);
    }

    /** Appends a marker, and commits the log. */
    void end(long producerId, short epoch, boolean commit) {
        List<Long> offsets = open.getOrDefault(producerId, List.of());
        if (!commit) {
            aborted.addAll(offsets);
        }
        append(RecordBatchBuilder.uncompressed()
                .producer(producerId, epoch, RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(0, new ControlRecord(commit ? ControlRecord.Type.COMMIT : ControlRecord.Type.ABORT, 0))
                .build());
        open.remove(producerId);
        commit();
    }

    void commit() {
        highWatermark = endOffset;
        onCommit.run();
    }

    /** Makes a replica the leader, whose high watermark is current from the next commit on. */
    void ledBy(SimulatedReplica leader) {
        onCommit = leader::learnHighWatermark;
    }

    /** Drops what was not replicated, as a new leader may. */
    void truncateToHighWatermark() {
        batches.tailMap(highWatermark).clear();
        open.values().forEach(offsets -> offsets.removeIf(offset -> offset >= highWatermark));
        endOffset = highWatermark;
    }

    /** Deletes the records before an offset, which may be inside a batch. */
    void deleteBefore(long offset) {
        startOffset = Math.max(startOffset, offset);
    }

    /** Removes the records before an offset that are not live. */
    void clean(LiveRecords live, long beforeOffset) throws CorruptRecordException {
        for (Map.Entry<Long, ByteBuffer> entry : batches.headMap(beforeOffset).entrySet()) {
            RecordBatch batch = new RecordBatch().wrap(entry.getValue(), 0);
            if (batch.isControl() || batch.nextOffset() > beforeOffset) {
                continue;
            }
            RecordBatchBuilder kept = RecordBatchBuilder.uncompressed().copyHeaderFrom(batch);
            try (RecordReader record = RecordReader.open(batch)) {
                while (record.next()) {
                    if (live.isLive(record)) {
                        kept.append(record);
                    }
                }
            }
            entry.setValue(kept.build());
        }
    }

    /** Returns the headers of the committed records, with the value under the name "value". */
    List<Map<String, String>> committedRecords() throws CorruptRecordException {
        assertThat(open).as("open transactions").isEmpty();
        List<Map<String, String>> records = new ArrayList<>();
        for (ByteBuffer bytes : batches.values()) {
            RecordBatch batch = new RecordBatch().wrap(bytes, 0);
            if (!batch.isControl() && !aborted.contains(batch.baseOffset())) {
                records.addAll(recordsOf(bytes));
            }
        }
        return records;
    }

    static List<Map<String, String>> recordsOf(ByteBuffer batch) throws CorruptRecordException {
        List<Map<String, String>> records = new ArrayList<>();
        try (RecordReader record = RecordReader.open(new RecordBatch().wrap(batch, 0))) {
            while (record.next()) {
                Map<String, String> fields = new HashMap<>();
                record.headers()
                        .forEach(header -> fields.put(
                                header.key(),
                                StandardCharsets.UTF_8
                                        .decode(Objects.requireNonNull(header.value()))
                                        .toString()));
                fields.put(
                        "value",
                        StandardCharsets.UTF_8
                                .decode(Objects.requireNonNull(record.value()))
                                .toString());
                records.add(fields);
            }
        }
        return records;
    }

    int reads() {
        return reads;
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public long tombstoneWatermark() {
        return 0; // The log is never copied again.
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public ByteBuffer read(long offset, int maxBytes) throws IOException {
        return read(offset, maxBytes, highWatermark);
    }

    ByteBuffer read(long offset, int maxBytes, long beforeOffset) throws IOException {
        if (offset < startOffset || offset >= beforeOffset) {
            throw new IOException("offset " + offset + " is out of range");
        }
        reads++;
        ByteBuffer first = Objects.requireNonNull(batches.floorEntry(offset)).getValue();
        ByteBuffer read = ByteBuffer.allocate(Math.max(first.limit(), maxBytes));
        for (ByteBuffer batch :
                batches.subMap(batches.floorKey(offset), beforeOffset).values()) {
            if (read.put(batch.slice(0, Math.min(batch.limit(), read.remaining())))
                            .remaining()
                    == 0) {
                break;
            }
        }
        return read.flip();
    }

    @Override
    public boolean wasTruncated(long offset, int leaderEpoch) {
        return offset >= endOffset;
    }
}
