package io.millrace.http.decoding;

import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.record.RecordHeader;
import io.millrace.schema.JsonForm;
import io.millrace.schema.SchemaTag;
import io.millrace.schema.WireFormat;
import io.millrace.service.schema.SchemaLookup;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes of records what the format of a reader wants: JSON, where that format has schemas. Confined to its reader. */
public final class RecordReading {
    private final boolean hasSchemas;
    private final PayloadDecoding payloads;

    public RecordReading(SchemaLookup schemas, EmbeddedFormat format) {
        this.hasSchemas = format.hasSchema();
        this.payloads = new PayloadDecoding(schemas, JsonForm.TYPED);
    }

    /** The record to write; it throws {@link SchemaNeeded} when a schema is not at hand. */
    public OutgoingRecord read(OutgoingRecord record) {
        return hasSchemas
                ? new OutgoingRecord(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestampMs(),
                        decoded(record, record.key(), WireFormat.KEY_HEADER),
                        decoded(record, record.value(), WireFormat.VALUE_HEADER),
                        record.headers())
                : record;
    }

    private @Nullable ByteBuffer decoded(OutgoingRecord record, @Nullable ByteBuffer payload, String header) {
        List<RecordHeader> headers = record.headers();
        Optional<SchemaTag> missing = payloads.missing(payload, headers, header);
        if (missing.isPresent()) {
            throw new SchemaNeeded(missing.get());
        }
        DecodedPayload decoded = payloads.decode(payload, headers, header);
        Optional<String> problem = decoded.schema().flatMap(SchemaNote::problem);
        if (problem.isPresent()) {
            throw new RequestRefused(
                    ProblemCode.FORMAT_MISMATCH,
                    "Failed to decode the record at offset " + record.offset() + " of " + record.topic() + "-"
                            + record.partition() + ": " + problem.get() + " Read it in binary format ("
                            + EmbeddedFormat.BINARY.mediaType() + "), or seek past it.");
        }
        return decoded.schema().isEmpty() ? plain(payload) : decoded.shown();
    }

    /** Without a schema, as most keys are, a text is a string and an integer a number; the rest stays as it is. */
    private static @Nullable ByteBuffer plain(@Nullable ByteBuffer payload) {
        PayloadFormat format = PayloadFormat.of(payload);
        String text = switch (format) {
            case TEXT -> Json.encode(Payloads.text(payload, format, Integer.MAX_VALUE));
            case INT32, INT64 -> Payloads.text(payload, format, Integer.MAX_VALUE);
            default -> "";
        };
        return text.isEmpty() ? payload : ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Does something that reads records, and does it again with each schema that was missing. */
    public <T> Future<T> withSchemas(Supplier<Future<T>> attempt) {
        return attempt.get()
                .recover(failure -> failure instanceof SchemaNeeded needed
                        ? fetch(needed).compose(fetched -> withSchemas(attempt))
                        : Future.failedFuture(failure));
    }

    /** The schemas that are to be {@linkplain #fetch(Collection) fetched} for a record. */
    public Stream<SchemaTag> missing(OutgoingRecord record) {
        return hasSchemas ? payloads.missing(record.key(), record.value(), record.headers()) : Stream.empty();
    }

    /** Fetches schemas; where there are very many, the others come with the next call. */
    public Future<Void> fetch(Collection<SchemaTag> tags) {
        return payloads.fetch(tags.stream());
    }

    public Future<Void> fetch(SchemaNeeded needed) {
        return payloads.fetch(needed.tag());
    }
}
