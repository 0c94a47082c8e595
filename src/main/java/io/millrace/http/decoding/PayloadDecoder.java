package io.millrace.http.decoding;

import io.millrace.filter.CandidateRecord;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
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

    /** Returns the schemas to fetch before decoding a record. */
    default Stream<SchemaTag> missingFor(
            @Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        return Stream.of(missing(key, headers, PayloadRole.KEY), missing(value, headers, PayloadRole.VALUE))
                .flatMap(Optional::stream);
    }

    /** Fetches the schemas that these records need, at most {@value #MAX_FETCHED}. */
    default Future<Void> fetchFor(List<? extends CandidateRecord> records) {
        return fetchAll(records.stream().flatMap(record -> missingFor(record.key(), record.value(), record.headers())));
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
