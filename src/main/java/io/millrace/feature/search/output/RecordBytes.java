package io.millrace.feature.search.output;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.Payloads;
import io.millrace.http.cluster.TransactionState;
import io.millrace.http.records.IncomingRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a raw record for the handoff from the search worker to the producer. The format is the timestamp, key,
 * value, header count, and the header names and values. Byte strings are length-prefixed, with -1 for null. Stateless.
 */
public final class RecordBytes implements MatchWriter {
    /** Marks the copy of a record that was not committed. */
    private static final String STATE_HEADER = "copy.transaction.state";

    private static final int NULL = -1;

    @Override
    public byte[] write(RecordBatch batch, CandidateRecord record, TransactionState transaction) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            List<RecordHeader> headers = record.headers();
            if (transaction == TransactionState.ABORTED || transaction == TransactionState.OPEN) {
                headers = new ArrayList<>(headers);
                headers.add(new RecordHeader(
                        STATE_HEADER, StandardCharsets.UTF_8.encode(Objects.requireNonNull(transaction.label()))));
            }
            out.writeLong(record.timestampMs());
            out.writeInt(headers.size());
            put(out, record.key());
            put(out, record.value());
            for (RecordHeader header : headers) {
                put(out, StandardCharsets.UTF_8.encode(header.key()));
                put(out, header.value());
            }
        } catch (IOException impossible) {
            throw new IllegalStateException("writing to memory failed", impossible);
        }
        return bytes.toByteArray();
    }

    private static void put(DataOutputStream out, @Nullable ByteBuffer payload) throws IOException {
        out.writeInt(payload == null ? NULL : payload.remaining());
        if (payload != null) {
            out.write(Payloads.bytes(payload));
        }
    }

    /**
     * Deserializes a record for producing.
     *
     * @param keepsTime whether the record keeps its timestamp
     */
    public static IncomingRecord read(byte[] bytes, boolean keepsTime) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long timestampMs = in.getLong();
        int headerCount = in.getInt();
        ByteBuffer key = next(in);
        ByteBuffer value = next(in);
        List<RecordHeader> headers = new ArrayList<>(headerCount);
        for (int header = 0; header < headerCount; header++) {
            ByteBuffer name = next(in);
            headers.add(new RecordHeader(
                    name == null ? "" : StandardCharsets.UTF_8.decode(name).toString(), next(in)));
        }
        return new IncomingRecord(
                Optional.empty(), keepsTime ? Math.max(0, timestampMs) : IncomingRecord.NOW, key, value, headers);
    }

    private static @Nullable ByteBuffer next(ByteBuffer in) {
        int length = in.getInt();
        if (length == NULL) {
            return null;
        }
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }
}
