package io.millrace.cli.records.consume;

import io.millrace.cli.records.ApiRecordFormat;
import io.millrace.cli.records.ConsumedRecord;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.json.ApiJson;
import io.millrace.http.records.OutgoingRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Prints the record format of {@code /api/v1}, which {@code ApiRecordParser} reads back. The format has no transaction
 * state, so it is only for committed records. Not thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // The decoder returns the same array for what it does not decode.
final class ApiRecordPrinter implements RecordPrinter {
    private final ApiRecordFormat format;
    private final OutputStream out;

    ApiRecordPrinter(ApiRecordFormat format, OutputStream out) {
        this.format = format;
        this.out = out;
    }

    @Override
    public void print(ConsumerRecord<byte[], byte[]> record, Optional<String> transactionState) throws IOException {
        printDecoded(record, record, transactionState);
    }

    @Override
    public void printDecoded(
            ConsumerRecord<byte[], byte[]> stored,
            ConsumerRecord<byte[], byte[]> decoded,
            Optional<String> transactionState)
            throws IOException {
        Set<PayloadRole> json = EnumSet.noneOf(PayloadRole.class);
        if (decoded.key() != stored.key()) {
            json.add(PayloadRole.KEY);
        }
        if (decoded.value() != stored.value()) {
            json.add(PayloadRole.VALUE);
        }
        ConsumedRecord parts = ConsumedRecord.of(decoded);
        OutgoingRecord record = new OutgoingRecord(
                parts.topic(),
                parts.partition(),
                parts.offset(),
                parts.timestampMs(),
                parts.key(),
                parts.value(),
                parts.headers());
        out.write(ApiJson.bytes(format.convert(record, json)));
        out.write('\n');
    }
}
