package io.millrace.kafka.protocol;

import io.millrace.common.Invariants;
import io.millrace.log.record.RecordSlice;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Adapts a record slice to the records field of Kafka's messages. Only {@link ResponseEncoder} can write it.
 *
 * <p>Owned by its message, and thus by the connection. The slice is closed exactly once, either by the caller that
 * takes it or by {@link #discard}.
 */
public final class SliceRecords implements BaseRecords {
    private final RecordSlice slice;
    private boolean taken;

    public SliceRecords(RecordSlice slice) {
        this.slice = slice;
    }

    @Override
    public int sizeInBytes() {
        return slice.sizeBytes();
    }

    /** Transfers the slice to the caller, who must close it. May be called only once. */
    RecordSlice take() {
        Invariants.check(!taken, "a record slice was written twice");
        taken = true;
        return slice;
    }

    /** Closes the slice unless it has been taken. */
    public void discard() {
        if (!taken) {
            taken = true;
            slice.close();
        }
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("slices are sent by the connection, not by Kafka's network code");
    }
}
