package io.millrace.http.decoding;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.common.Outcome.Refused;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaTag;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.log.filter.CandidateRecord;
import io.millrace.log.record.RecordHeader;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes keys and values for one reader, which must first fetch any missing schemas. Confined to that reader, which
 * may switch threads between calls.
 */
public final class PayloadDecoder {
    /** The maximum number of schema lookups cached per reader. */
    private static final int MAX_CACHED_LOOKUPS = 1_000;

    /**
     * The maximum number of schemas fetched at once. Payloads that only appear to have a schema ID could each name a
     * different one.
     */
    private static final int MAX_FETCHED = 200;

    private final SchemaLookup schemas;
    private final JsonForm form;
    private final TopicSchemas ofTopic;
    private final Map<SchemaTag, LookupResult> lookups = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<SchemaTag, LookupResult> eldest) {
            return size() > MAX_CACHED_LOOKUPS;
        }
    };

    /** A lookup result: the schema, or the reason why there is none. */
    private record LookupResult(Optional<ParsedSchema> schema, String problem) {}

    public PayloadDecoder(SchemaLookup schemas, JsonForm form) {
        this(schemas, form, TopicSchemas.NONE);
    }

    /** Creates a decoder with the topic's default schemas, for payloads that name none. */
    public PayloadDecoder(SchemaLookup schemas, JsonForm form, TopicSchemas ofTopic) {
        this.schemas = schemas;
        this.form = form;
        this.ofTopic = ofTopic;
    }

    /** Returns the schema to {@linkplain #fetch fetch} before decoding this payload, or empty if none is missing. */
    public Optional<SchemaTag> missing(@Nullable ByteBuffer payload, List<RecordHeader> headers, String header) {
        return framed(payload, headers, header)
                .map(FramedPayload::tag)
                .filter(tag -> !lookups.containsKey(tag))
                .filter(tag -> {
                    Optional<ParsedSchema> known =
                            tag instanceof SchemaTag.Id named ? schemas.cached(named.id()) : Optional.empty();
                    known.ifPresent(schema -> lookups.put(tag, new LookupResult(known, "")));
                    return known.isEmpty();
                });
    }

    /** Returns the schemas to fetch before decoding a record. */
    Stream<SchemaTag> missing(@Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        return Stream.of(missing(key, headers, WireFormat.KEY_HEADER), missing(value, headers, WireFormat.VALUE_HEADER))
                .flatMap(Optional::stream);
    }

    /** Fetches the schemas that these records need, at most {@value #MAX_FETCHED}. */
    public Future<Void> fetchFor(List<? extends CandidateRecord> records) {
        return fetch(records.stream().flatMap(record -> missing(record.key(), record.value(), record.headers())));
    }

    /** Fetches schemas sequentially, at most {@value #MAX_FETCHED}. */
    Future<Void> fetch(Stream<SchemaTag> tags) {
        Future<Void> fetched = Future.succeededFuture();
        for (SchemaTag tag : tags.distinct().limit(MAX_FETCHED).toList()) {
            fetched = fetched.compose(done -> fetch(tag));
        }
        return fetched;
    }

    /** Fetches a schema. Never fails, but may record that the schema is unavailable. */
    public Future<Void> fetch(SchemaTag tag) {
        Future<Optional<ParsedSchema>> found = tag instanceof SchemaTag.Id named
                ? schemas.find(named.id())
                : schemas.find(((SchemaTag.Guid) tag).guid());
        return found.map(schema ->
                        new LookupResult(schema, "The schema with " + tag + " was not found in the registry."))
                .otherwise(failure -> new LookupResult(
                        Optional.empty(), "Failed to read the schema with " + tag + ": " + failure.getMessage()))
                .map(answer -> {
                    lookups.put(tag, answer);
                    return null;
                });
    }

    /** Decodes a payload with its schema, or returns it unchanged if it has none. */
    public DecodedPayload decode(@Nullable ByteBuffer payload, List<RecordHeader> headers, String header) {
        Optional<FramedPayload> framed = framed(payload, headers, header);
        LookupResult answer = framed.map(FramedPayload::tag).map(lookups::get).orElse(null);
        if (framed.isEmpty() || answer == null) {
            return new DecodedPayload(payload, Optional.empty());
        }
        SchemaTag tag = framed.get().tag();
        boolean mayBeNumber = WireFormat.mayBeNumber(payload, framed.get());
        if (answer.schema().isEmpty()) {
            return mayBeNumber
                    ? new DecodedPayload(payload, Optional.empty())
                    : withoutSchema(payload, framed.get(), answer);
        }
        Outcome<String> decoded = answer.schema().get().decode(framed.get(), form);
        if (decoded instanceof Done<String> json) {
            return new DecodedPayload(
                    utf8(json.value()), Optional.of(new PayloadSchema(tag, answer.schema(), Optional.empty())));
        }
        if (mayBeNumber) {
            return new DecodedPayload(payload, Optional.empty());
        }
        String problem = ((Refused<String>) decoded).error().message();
        return new DecodedPayload(payload, Optional.of(new PayloadSchema(tag, answer.schema(), Optional.of(problem))));
    }

    private static DecodedPayload withoutSchema(
            @Nullable ByteBuffer payload, FramedPayload framed, LookupResult answer) {
        ByteBuffer shown = SchemaFormats.decodeWithoutSchema(framed)
                .map(PayloadDecoder::utf8)
                .orElse(payload);
        return new DecodedPayload(
                shown, Optional.of(new PayloadSchema(framed.tag(), Optional.empty(), Optional.of(answer.problem()))));
    }

    private static ByteBuffer utf8(String json) {
        return ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<FramedPayload> framed(@Nullable ByteBuffer payload, List<RecordHeader> headers, String header) {
        ByteBuffer tag = null;
        for (RecordHeader each : headers) {
            tag = each.key().equals(header) ? each.value() : tag;
        }
        return WireFormat.read(payload, tag)
                .filter(framed -> !(framed.tag() instanceof SchemaTag.Id named) || named.id() > 0)
                .or(() -> payload == null ? Optional.empty() : ofTopic.frame(payload, header));
    }
}
