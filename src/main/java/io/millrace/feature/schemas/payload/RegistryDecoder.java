package io.millrace.feature.schemas.payload;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.decoding.PayloadSchema;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes payloads in the Confluent wire format, and caches its schema lookups. Confined to its reader. */
final class RegistryDecoder implements PayloadDecoder {
    /** The maximum number of schema lookups cached per reader. */
    private static final int MAX_CACHED_LOOKUPS = 1_000;

    private final SchemaLookup schemas;
    private final JsonForm form;
    private final TopicSchemas ofTopic;
    private boolean hasFailedFetch;
    private final Map<SchemaTag, LookupResult> lookups = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<SchemaTag, LookupResult> eldest) {
            return size() > MAX_CACHED_LOOKUPS;
        }
    };

    /** A lookup result: the schema, or the reason why there is none. */
    private record LookupResult(Optional<ParsedSchema> schema, String problem) {}

    /** Creates a decoder with the topic's default schemas, for payloads that name none. */
    RegistryDecoder(SchemaLookup schemas, JsonForm form, TopicSchemas ofTopic) {
        this.schemas = schemas;
        this.form = form;
        this.ofTopic = ofTopic;
    }

    @Override
    public Optional<SchemaTag> missing(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        return framed(payload, headers, role)
                .map(FramedPayload::tag)
                .filter(tag -> !lookups.containsKey(tag))
                .filter(tag -> {
                    Optional<ParsedSchema> known =
                            tag instanceof SchemaTag.Id named ? schemas.cached(named.id()) : Optional.empty();
                    known.ifPresent(schema -> lookups.put(tag, new LookupResult(known, "")));
                    return known.isEmpty();
                });
    }

    @Override
    public Future<Void> fetch(SchemaTag tag) {
        Future<Optional<ParsedSchema>> found = tag instanceof SchemaTag.Id named
                ? schemas.find(named.id())
                : schemas.find(((SchemaTag.Guid) tag).guid());
        return found.map(schema ->
                        new LookupResult(schema, "The schema with " + tag + " was not found in the registry."))
                .otherwise(failure -> {
                    hasFailedFetch = true;
                    return new LookupResult(
                            Optional.empty(), "Failed to read the schema with " + tag + ": " + failure.getMessage());
                })
                .map(lookup -> {
                    lookups.put(tag, lookup);
                    return null;
                });
    }

    @Override
    public boolean hasFailedFetch() {
        return hasFailedFetch;
    }

    @Override
    public DecodedPayload decode(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        Optional<FramedPayload> framed = framed(payload, headers, role);
        LookupResult lookup = framed.map(FramedPayload::tag).map(lookups::get).orElse(null);
        if (framed.isEmpty() || lookup == null) {
            return new DecodedPayload(payload, Optional.empty());
        }
        SchemaTag tag = framed.get().tag();
        boolean mayBeNumber = WireFormat.mayBeNumber(payload, framed.get());
        if (lookup.schema().isEmpty()) {
            return mayBeNumber
                    ? new DecodedPayload(payload, Optional.empty())
                    : withoutSchema(payload, framed.get(), lookup);
        }
        ParsedSchema schema = lookup.schema().get();
        Outcome<String> decoded = schema.decode(framed.get(), form);
        if (decoded instanceof Done<String> json) {
            return new DecodedPayload(utf8(json.value()), Optional.of(describe(tag, schema, Optional.empty())));
        }
        if (mayBeNumber) {
            return new DecodedPayload(payload, Optional.empty());
        }
        String problem = decoded.error().message();
        return new DecodedPayload(payload, Optional.of(describe(tag, schema, Optional.of(problem))));
    }

    private static DecodedPayload withoutSchema(
            @Nullable ByteBuffer payload, FramedPayload framed, LookupResult lookup) {
        ByteBuffer shown = SchemaFormats.decodeWithoutSchema(framed)
                .map(RegistryDecoder::utf8)
                .orElse(payload);
        return new DecodedPayload(
                shown,
                Optional.of(new PayloadSchema(
                        framed.tag(), Optional.empty(), Optional.empty(), Optional.of(lookup.problem()))));
    }

    private static PayloadSchema describe(SchemaTag tag, ParsedSchema schema, Optional<String> problem) {
        return new PayloadSchema(tag, Optional.of(schema.type().name()), schema.name(), problem);
    }

    private static ByteBuffer utf8(String json) {
        return ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<FramedPayload> framed(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        String header = role == PayloadRole.KEY ? WireFormat.KEY_HEADER : WireFormat.VALUE_HEADER;
        ByteBuffer tag = null;
        for (RecordHeader each : headers) {
            tag = each.key().equals(header) ? each.value() : tag;
        }
        return WireFormat.read(payload, tag)
                .filter(framed -> !(framed.tag() instanceof SchemaTag.Id named) || named.id() > 0)
                .or(() -> payload == null ? Optional.empty() : ofTopic.frame(payload, role));
    }
}
