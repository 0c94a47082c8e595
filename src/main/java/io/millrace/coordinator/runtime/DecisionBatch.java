package io.millrace.coordinator.runtime;

import io.millrace.coordinator.CommandResponse;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.Effect;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.Framing;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The decisions of one shard iteration: their events as batches to append, and the responses and effects to release
 * once those are committed.
 *
 * <p>Confined to the shard's context. There is normally one batch. There are more if events are transactional, because
 * those batches carry the producer ID, or if a single decision exceeds the maximum batch size and is split between
 * events. Batches that are appended together enter the log atomically.
 */
final class DecisionBatch<E> {
    /** The allowance for the bytes of a record other than its key and value. */
    private static final int RECORD_OVERHEAD_BYTES = 40;

    private final EventCodec<E> codec;
    private final int maxBatchBytes;
    private final Deque<ByteBuffer> finished = new ArrayDeque<>();
    private final List<CommandResponse<?>> responses = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private Framing framing = Framing.PLAIN;
    private RecordBatchBuilder current = RecordBatchBuilder.uncompressed();
    private int finishedBytes;
    private int decisions;

    DecisionBatch(EventCodec<E> codec, int maxBatchBytes) {
        this.codec = codec;
        this.maxBatchBytes = maxBatchBytes;
    }

    void add(Decision<E> decision, long nowMs) {
        decisions++;
        for (E event : decision.events()) {
            Framing wanted = codec.framing(event);
            if (wanted instanceof Framing.EndOfTransaction end) {
                startBatch(Framing.PLAIN);
                finish(marker(end, nowMs));
            } else {
                add(wanted, codec.encode(event), nowMs);
            }
        }
        responses.addAll(decision.responses());
        effects.addAll(decision.effects());
    }

    private void add(Framing wanted, EncodedEvent encoded, long nowMs) {
        ByteBuffer value = encoded.value();
        int valueBytes = value == null ? 0 : value.remaining();
        int sizeBytes = encoded.key().remaining() + valueBytes + RECORD_OVERHEAD_BYTES;
        boolean full = current.recordCount() > 0 && current.sizeBytes() + sizeBytes > maxBatchBytes;
        if (full || !wanted.equals(framing)) {
            startBatch(wanted);
        }
        current.append(nowMs, encoded.key(), value);
    }

    private void startBatch(Framing next) {
        if (current.recordCount() > 0) {
            finish(current.build());
        }
        framing = next;
        current = RecordBatchBuilder.uncompressed();
        if (next instanceof Framing.InTransaction transaction) {
            current.transactional()
                    .producer(transaction.producerId(), transaction.producerEpoch(), RecordBatch.NO_SEQUENCE);
        }
    }

    private static ByteBuffer marker(Framing.EndOfTransaction end, long nowMs) {
        ControlRecord.Type type = end.commit() ? ControlRecord.Type.COMMIT : ControlRecord.Type.ABORT;
        return RecordBatchBuilder.uncompressed()
                .producer(end.producerId(), end.producerEpoch(), RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(nowMs, new ControlRecord(type, end.coordinatorEpoch()))
                .build();
    }

    private void finish(ByteBuffer batch) {
        finished.add(batch);
        finishedBytes += batch.remaining();
    }

    /** Returns the number of decisions added. */
    int decisions() {
        return decisions;
    }

    /** Returns whether the decisions append anything. Valid after {@link #nextBatches} has been called. */
    boolean hasEvents() {
        return finishedBytes > 0;
    }

    /** Returns whether another decision of typical size fits. */
    boolean hasCapacity() {
        return finishedBytes + current.sizeBytes() < maxBatchBytes / 2;
    }

    /**
     * Returns the next batches to append together, in order: as many as fit in the maximum batch size, and at least
     * one. Empty when none remain.
     */
    Optional<ByteBuffer> nextBatches() {
        startBatch(Framing.PLAIN);
        ByteBuffer first = finished.poll();
        if (first == null || finished.isEmpty()) {
            return Optional.ofNullable(first);
        }
        List<ByteBuffer> together = new ArrayList<>(List.of(first));
        int sizeBytes = first.remaining();
        while (!finished.isEmpty() && sizeBytes + finished.peek().remaining() <= maxBatchBytes) {
            ByteBuffer next = finished.remove();
            sizeBytes += next.remaining();
            together.add(next);
        }
        ByteBuffer run = ByteBuffer.allocate(sizeBytes);
        together.forEach(run::put);
        return Optional.of(run.flip());
    }

    List<CommandResponse<?>> responses() {
        return responses;
    }

    List<Effect> effects() {
        return effects;
    }
}
