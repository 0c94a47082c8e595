package io.millrace.http.decoding;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.JsonTokens;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record whose key and value are decoded to JSON if they have a schema, so that filters and views need not handle
 * schemas. Each is decoded lazily and at most once. Confined like the underlying record.
 */
public final class DecodedRecord implements CandidateRecord {
    private final CandidateRecord original;
    private final PayloadDecoder decoding;
    private final List<RecordHeader> headers;
    private @Nullable DecodedPayload key;
    private @Nullable DecodedPayload value;

    /** Falls back to the raw bytes if a schema has not been fetched. */
    public DecodedRecord(CandidateRecord original, PayloadDecoder decoding) {
        this.original = original;
        this.decoding = decoding;
        this.headers = original.headers();
    }

    /** Returns the decoded record, or throws {@link SchemaNotLoadedException} if a schema must be fetched first. */
    public static DecodedRecord orSchemaNeeded(CandidateRecord original, PayloadDecoder decoding) {
        List<SchemaTag> missing = decoding.missingFor(original.key(), original.value(), original.headers());
        if (!missing.isEmpty()) {
            throw new SchemaNotLoadedException(missing.get(0));
        }
        return new DecodedRecord(original, decoding);
    }

    /** Returns the undecoded record. */
    public CandidateRecord original() {
        return original;
    }

    public DecodedPayload decodedKey() {
        DecodedPayload known = key == null ? decoding.decode(original.key(), headers, PayloadRole.KEY) : key;
        key = known;
        return known;
    }

    public DecodedPayload decodedValue() {
        DecodedPayload known = value == null ? decoding.decode(original.value(), headers, PayloadRole.VALUE) : value;
        value = known;
        return known;
    }

    @Override
    public int partition() {
        return original.partition();
    }

    @Override
    public long offset() {
        return original.offset();
    }

    @Override
    public long timestampMs() {
        return original.timestampMs();
    }

    @Override
    public @Nullable ByteBuffer key() {
        return decodedKey().shown();
    }

    @Override
    public @Nullable ByteBuffer value() {
        return decodedValue().shown();
    }

    @Override
    public List<RecordHeader> headers() {
        return headers;
    }

    @Override
    public FieldHistory keyHistory() {
        return decodedKey().history();
    }

    @Override
    public FieldHistory valueHistory() {
        return decodedValue().history();
    }

    @Override
    public Optional<JsonTokens.Value> valueTokens(int maxBytes) {
        return decoding.decodeTokens(original.value(), headers, maxBytes);
    }
}
