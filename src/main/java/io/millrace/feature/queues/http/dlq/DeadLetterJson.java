package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.log.record.RecordHeader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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

    static JsonObject of(DeadLetterRecord deadLetterRecord, DecodedRecord shown, String state) {
        DeadLetterHeaders.Parsed says = deadLetterRecord.parsedHeaders();
        JsonArray headers = new JsonArray();
        says.originalHeaders().stream().limit(MAX_HEADERS).forEach(header -> headers.add(header(header)));
        return new JsonObject()
                .put("partition", deadLetterRecord.partition())
                .put("offset", deadLetterRecord.offset())
                .put("written_ms", deadLetterRecord.timestampMs())
                .put("state", state)
                .put("group", says.groupId())
                .put(
                        "source",
                        new JsonObject()
                                .put("topic", says.source().topic())
                                .put("partition", says.source().partition())
                                .put("offset", says.offset())
                                .put("timestamp", says.timestampMs() < 0 ? null : says.timestampMs()))
                .put("reason", says.reason())
                .put("message", says.message())
                .put("error", says.error())
                .put("member", says.member())
                .put("deliveries", says.deliveries())
                .put("redrives", says.redrives())
                .put("copied", !deadLetterRecord.isPointer())
                .put("key", payload(deadLetterRecord.key(), shown.decodedKey()))
                .put("value", payload(deadLetterRecord.value(), shown.decodedValue()))
                .put("headers", headers);
    }

    private static JsonObject header(RecordHeader header) {
        return new JsonObject()
                .put("key", header.key())
                .put("value", payload(header.value(), new DecodedPayload(header.value(), Optional.empty())));
    }

    private static @Nullable JsonObject payload(@Nullable ByteBuffer bytes, DecodedPayload decoded) {
        ByteBuffer shown = decoded.shown();
        if (bytes == null || shown == null) {
            return null;
        }
        PayloadFormat format = PayloadFormat.of(shown);
        JsonObject payload = new JsonObject()
                .put("format", format.lowerName())
                .put("size", bytes.remaining())
                .put("text", Payloads.text(shown, format, MAX_TEXT_BYTES))
                .put("cut", shown.remaining() > MAX_TEXT_BYTES);
        decoded.schema().ifPresent(note -> payload.put("schema", new JsonObject(note.fields())));
        return payload;
    }
}
