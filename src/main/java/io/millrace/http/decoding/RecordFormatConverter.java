package io.millrace.http.decoding;

import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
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

/** Converts records to a reader's format, decoding them to JSON if the format uses schemas. Confined to its reader. */
public final class RecordFormatConverter {
    private final boolean hasSchemas;
    private final PayloadDecoder payloads;

    public RecordFormatConverter(PayloadCodec codec, EmbeddedFormat format) {
        this.hasSchemas = format.hasSchema();
        this.payloads = codec.formatDecoder(format);
    }

    /** Returns the converted record, or throws {@link SchemaNotLoadedException} if a schema must be fetched first. */
    public OutgoingRecord read(OutgoingRecord record) {
        return hasSchemas
                ? new OutgoingRecord(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestampMs(),
                        decoded(record, record.key(), PayloadRole.KEY),
                        decoded(record, record.value(), PayloadRole.VALUE),
                        record.headers())
                : record;
    }

    private @Nullable ByteBuffer decoded(OutgoingRecord record, @Nullable ByteBuffer payload, PayloadRole role) {
        List<RecordHeader> headers = record.headers();
        Optional<SchemaTag> missing = payloads.missing(payload, headers, role);
        if (missing.isPresent()) {
            throw new SchemaNotLoadedException(missing.get());
        }
        DecodedPayload decoded = payloads.decode(payload, headers, role);
        Optional<String> problem = decoded.schema().flatMap(PayloadSchema::problem);
        if (problem.isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.FORMAT_MISMATCH,
                    "Failed to decode the record at offset " + record.offset() + " of " + record.topic() + "-"
                            + record.partition() + ": " + problem.get() + " Read it in binary format ("
                            + EmbeddedFormat.BINARY.mediaType() + "), or seek past it.");
        }
        return decoded.schema().isEmpty() ? plain(payload) : decoded.shown();
    }

    /**
     * Converts a payload without a schema, as most keys are. Text becomes a string, an integer becomes a number, and
     * anything else is unchanged.
     */
    private static @Nullable ByteBuffer plain(@Nullable ByteBuffer payload) {
        PayloadFormat format = PayloadFormat.of(payload);
        String text = switch (format) {
            case TEXT -> Json.encode(Payloads.text(payload, format, Integer.MAX_VALUE));
            case INT32, INT64 -> Payloads.text(payload, format, Integer.MAX_VALUE);
            default -> "";
        };
        return text.isEmpty() ? payload : ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Runs a read, and retries it after fetching each missing schema. */
    public <T> Future<T> withSchemas(Supplier<Future<T>> attempt) {
        return attempt.get()
                .recover(failure -> failure instanceof SchemaNotLoadedException needed
                        ? fetch(needed).compose(fetched -> withSchemas(attempt))
                        : Future.failedFuture(failure));
    }

    /** Returns the schemas that must be {@linkplain #fetch(Collection) fetched} for a record. */
    public Stream<SchemaTag> missing(OutgoingRecord record) {
        return hasSchemas
                ? payloads.missingFor(record.key(), record.value(), record.headers()).stream()
                : Stream.empty();
    }

    /** Fetches schemas. If there are too many, the rest are left for the next call. */
    public Future<Void> fetch(Collection<SchemaTag> tags) {
        return payloads.fetchAll(tags.stream());
    }

    public Future<Void> fetch(SchemaNotLoadedException needed) {
        return payloads.fetch(needed.tag());
    }
}
