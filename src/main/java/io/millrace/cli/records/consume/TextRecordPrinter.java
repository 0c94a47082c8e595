package io.millrace.cli.records.consume;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Prints a record as a human-readable line: the selected columns, then the raw value. Not thread-safe. */
final class TextRecordPrinter implements RecordPrinter {
    /** The columns that may precede the value, in output order. */
    enum Column {
        TIMESTAMP,
        TOPIC,
        PARTITION,
        OFFSET,
        HEADERS,
        KEY
    }

    private static final byte[] NULL = "null".getBytes(StandardCharsets.UTF_8);

    private final OutputStream out;
    private final Column[] columns;
    private final byte[] separator;

    TextRecordPrinter(OutputStream out, Set<Column> columns, String separator) {
        this.out = out;
        this.columns = columns.stream().sorted().toArray(Column[]::new);
        this.separator = separator.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void print(ConsumerRecord<byte[], byte[]> record, Optional<String> transactionState) throws IOException {
        if (transactionState.isPresent()) {
            printText("[" + transactionState.get() + "]");
            out.write(separator);
        }
        for (Column column : columns) {
            printColumn(column, record);
            out.write(separator);
        }
        printBytes(record.value());
        out.write('\n');
    }

    private void printColumn(Column column, ConsumerRecord<byte[], byte[]> record) throws IOException {
        switch (column) {
            case TIMESTAMP -> printText(Instant.ofEpochMilli(record.timestamp()));
            case TOPIC -> printText(record.topic());
            case PARTITION -> printText(record.partition());
            case OFFSET -> printText(record.offset());
            case HEADERS -> printHeaders(record);
            case KEY -> printBytes(record.key());
        }
    }

    private void printHeaders(ConsumerRecord<byte[], byte[]> record) throws IOException {
        boolean first = true;
        for (Header header : record.headers()) {
            printText(first ? "" : ",");
            printText(header.key() + "=");
            printBytes(header.value());
            first = false;
        }
    }

    private void printBytes(byte @Nullable [] bytes) throws IOException {
        out.write(bytes == null ? NULL : bytes);
    }

    private void printText(Object value) throws IOException {
        out.write(value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
