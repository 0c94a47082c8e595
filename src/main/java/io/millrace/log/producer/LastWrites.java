package io.millrace.log.producer;

import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Each producer's last write to a log at the time a compaction was planned. Confined to the cleaner thread that
 * receives it.
 */
public final class LastWrites {
    private static final Logger LOG = LoggerFactory.getLogger(LastWrites.class);

    /** @param lastOffset of the last batch of records, or -1 if there is only a marker */
    private record LastWrite(long lastOffset, short producerEpoch) {
        static final LastWrite NONE = new LastWrite(Long.MAX_VALUE, RecordBatch.NO_PRODUCER_EPOCH);

        static LastWrite of(ProducerState state) {
            return state.isTombstone() ? NONE : new LastWrite(state.lastOffset(), state.producerEpoch());
        }
    }

    private final Map<Long, LastWrite> onHeap = new HashMap<>();
    private final List<SpillFile> spilled;
    private long lookedUpId = RecordBatch.NO_PRODUCER_ID;
    private LastWrite lookedUp = LastWrite.NONE;

    LastWrites(Collection<ProducerState> states, List<SpillFile> spilled) {
        states.forEach(state -> onHeap.put(state.producerId(), LastWrite.of(state)));
        this.spilled = spilled;
    }

    /**
     * Returns whether a batch must be retained, even if empty, to preserve its producer's sequence or epoch. True if
     * unknown.
     */
    public boolean mustKeep(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return false;
        }
        LastWrite last;
        try {
            last = find(batch.producerId());
        } catch (IOException failed) {
            LOG.debug("A spill file was merged or is unreadable; deferring this batch to the next compaction", failed);
            return true;
        }
        return last.lastOffset() >= 0
                ? batch.lastOffset() == last.lastOffset()
                : batch.isControl() && batch.producerEpoch() == last.producerEpoch();
    }

    private LastWrite find(long producerId) throws IOException {
        LastWrite known = onHeap.get(producerId);
        if (known != null) {
            return known;
        }
        if (producerId != lookedUpId) {
            ProducerState state = SpilledProducers.find(spilled, producerId);
            lookedUp = state == null ? LastWrite.NONE : LastWrite.of(state);
            lookedUpId = producerId;
        }
        return lookedUp;
    }
}
