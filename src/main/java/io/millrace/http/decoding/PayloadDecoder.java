package io.millrace.http.decoding;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.JsonTokens;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes keys and values for one reader, which must first fetch any missing schemas. Confined to that reader, which
 * may switch threads between calls.
 */
public interface PayloadDecoder {

    /**
     * The maximum number of schemas fetched at once. Payloads that only appear to have a schema ID could each name a
     * different one.
     */
    int MAX_FETCHED = 200;

    /** Returns the schema to {@linkplain #fetch fetch} before decoding this payload, or empty if none is missing. */
    Optional<SchemaTag> missing(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role);

    /** Fetches a schema. Never fails, but may record that the schema is unavailable. */
    Future<Void> fetch(SchemaTag tag);

    /** Returns whether a fetch has failed for a reason that may pass, so that a schema may exist although it is missing. */
    default boolean hasFailedFetch() {
        return false;
    }

    /** Decodes a payload with its schema, or returns it unchanged if it has none. */
    DecodedPayload decode(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role);

    /** Decodes a value for {@link CandidateRecord#valueTokens}. */
    default Optional<JsonTokens.Value> decodeTokens(
            @Nullable ByteBuffer value, List<RecordHeader> headers, int maxBytes) {
        return Optional.empty();
    }

    /** Returns the schemas to fetch before decoding a record. */
    default List<SchemaTag> missingFor(
            @Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        Optional<SchemaTag> ofKey = missing(key, headers, PayloadRole.KEY);
        Optional<SchemaTag> ofValue = missing(value, headers, PayloadRole.VALUE);
        return ofKey.isEmpty() && ofValue.isEmpty()
                ? List.of()
                : Stream.concat(ofKey.stream(), ofValue.stream()).toList();
    }

    /** Fetches the schemas that these records need, at most {@value #MAX_FETCHED}. */
    default Future<Void> fetchFor(List<? extends CandidateRecord> records) {
        List<SchemaTag> missing = new ArrayList<>();
        records.forEach(record -> missing.addAll(missingFor(record.key(), record.value(), record.headers())));
        return missing.isEmpty() ? Future.succeededFuture() : fetchAll(missing.stream());
    }

    /** Fetches schemas sequentially, at most {@value #MAX_FETCHED}. */
    default Future<Void> fetchAll(Stream<SchemaTag> tags) {
        Future<Void> fetched = Future.succeededFuture();
        for (SchemaTag tag : tags.distinct().limit(MAX_FETCHED).toList()) {
            fetched = fetched.compose(done -> fetch(tag));
        }
        return fetched;
    }
}
