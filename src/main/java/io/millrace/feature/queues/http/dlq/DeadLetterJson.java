package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.http.model.DlqRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadSchema;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders DLQ records for display. Payloads are JSON if they have a schema, and otherwise text in their detected
 * format. Stateless.
 */
final class DeadLetterJson {
    private static final int MAX_TEXT_BYTES = 4_096;
    private static final int MAX_HEADERS = 100;

    private DeadLetterJson() {}

    static DlqRecord of(DeadLetterRecord record, DecodedRecord shown, String state) {
        DeadLetterHeaders.Parsed failure = record.parsedHeaders();
        return new DlqRecord(
                record.partition(),
                record.offset(),
                record.timestampMs(),
                state,
                failure.groupId(),
                new DlqRecord.Source(
                        failure.source().topic(),
                        failure.source().partition(),
                        failure.offset(),
                        failure.timestampMs() < 0 ? null : failure.timestampMs()),
                failure.reason(),
                failure.message(),
                failure.error(),
                failure.member(),
                failure.deliveries(),
                failure.redrives(),
                !record.isPointer(),
                payload(record.key(), shown.decodedKey()),
                payload(record.value(), shown.decodedValue()),
                failure.originalHeaders().stream()
                        .limit(MAX_HEADERS)
                        .map(DeadLetterJson::header)
                        .toList());
    }

    private static DlqRecord.Header header(RecordHeader header) {
        return new DlqRecord.Header(
                header.key(), payload(header.value(), new DecodedPayload(header.value(), Optional.empty())));
    }

    private static DlqRecord.@Nullable Payload payload(@Nullable ByteBuffer bytes, DecodedPayload decoded) {
        ByteBuffer shown = decoded.shown();
        if (bytes == null || shown == null) {
            return null;
        }
        PayloadFormat format = PayloadFormat.of(shown);
        return new DlqRecord.Payload(
                format.lowerName(),
                bytes.remaining(),
                Payloads.text(shown, format, MAX_TEXT_BYTES),
                shown.remaining() > MAX_TEXT_BYTES,
                decoded.schema().map(PayloadSchema::fields).orElse(null));
    }
}
