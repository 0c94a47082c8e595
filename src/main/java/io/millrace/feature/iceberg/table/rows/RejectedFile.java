package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.parquet.ParquetFile;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory.NewFile;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.schemas.type.FramedPayload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes a data file of rejected records. Confined to its translation, which finishes or closes it. */
final class RejectedFile implements AutoCloseable {
    private final ParquetFile file;
    private final List<Leaf> leaves;

    RejectedFile(NewFile target) throws IOException {
        this.file = new ParquetFile(TableColumns.REJECTED.columns(), target);
        this.leaves = TableColumns.REJECTED.columns().stream()
                .map(column -> file.leaf(column.id()))
                .toList();
    }

    void add(
            int partition,
            long offset,
            long timestampMs,
            String reason,
            Optional<FramedPayload> keySchema,
            Optional<FramedPayload> valueSchema,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value)
            throws IOException {
        leaves.get(0).put(0, (long) partition);
        leaves.get(1).put(0, offset);
        leaves.get(2).put(0, RecordTimestamps.microsOf(timestampMs));
        leaves.get(3).put(0, text(reason));
        keySchema.ifPresent(framed -> leaves.get(4).put(0, text(framed.tag().toString())));
        valueSchema.ifPresent(framed -> leaves.get(5).put(0, text(framed.tag().toString())));
        if (key != null) {
            leaves.get(6).put(0, PlainRows.bytes(key));
        }
        if (value != null) {
            leaves.get(7).put(0, PlainRows.bytes(value));
        }
        file.endRow();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    long sizeBytes() {
        return file.sizeBytes();
    }

    DataFile finish() throws IOException {
        return file.finish();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
