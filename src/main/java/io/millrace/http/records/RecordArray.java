package io.millrace.http.records;

import io.millrace.http.HttpMemory;
import io.millrace.service.hosted.PolledRecords;
import io.vertx.core.buffer.Buffer;

/** Builds a size-limited JSON array of records. The first record is always accepted. Confined to its caller. */
public final class RecordArray implements PolledRecords {
    private final RecordWriter writer;
    private final int maxBytes;
    private final HttpMemory.Reservation memory;
    private final RecordBudget budget;
    private final Buffer json = Buffer.buffer("[");
    private int count;

    /** @param memory holds the array and its copies; the array is full if it cannot grow */
    public RecordArray(EmbeddedFormat format, int maxBytes, HttpMemory.Reservation memory) {
        this.memory = memory;
        this.writer = new RecordWriter(format);
        this.budget = new RecordBudget(memory, writer.escapesNul());
        this.maxBytes = maxBytes;
    }

    /** Returns the budget for converting the records that are to be added. */
    public RecordBudget budget() {
        return budget;
    }

    /** Adds a record. Returns false if it does not fit. */
    public boolean add(OutgoingRecord record) {
        return add(record, RecordWriter.NOT_COUNTED);
    }

    /** Adds a record with its share group delivery count. */
    public boolean add(OutgoingRecord record, int deliveries) {
        Buffer text = writer.write(record, deliveries);
        if (count > 0 && (json.length() + text.length() > maxBytes || !memory.tryGrow(2L * text.length()))) {
            return false;
        }
        if (count > 0) {
            json.appendByte((byte) ',');
        }
        json.appendBuffer(text);
        count++;
        return true;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public Buffer end() {
        return json.appendByte((byte) ']');
    }
}
