package io.millrace.feature.schemas.payload;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.JsonTokens;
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

    /** IDs are assigned in sequence, so one that is this far ahead was not registered a moment ago. */
    private static final long MAX_NEW_IDS = 100_000;

    private final SchemaLookup schemas;
    private final JsonForm form;
    private final TopicSchemas ofTopic;
    private boolean hasFailedFetch;
    private boolean hasCaughtUp;
    private final Map<SchemaTag, LookupResult> lookups = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<SchemaTag, LookupResult> eldest) {
            return size() > MAX_CACHED_LOOKUPS;
        }
    };

    /**
     * A lookup result: the schema, or the reason why there is none.
     *
     * @param revision the revision of the registry that the history is from
     */
    private record LookupResult(Optional<ParsedSchema> schema, FieldHistory history, long revision, String problem) {
        static LookupResult failed(String problem) {
            return new LookupResult(Optional.empty(), FieldHistory.NONE, 0, problem);
        }

        static LookupResult notFound(SchemaTag tag) {
            return failed("The schema with " + tag + " was not found in the registry.");
        }
    }

    /** Creates a decoder with the topic's default schemas, for payloads that name none. */
    RegistryDecoder(SchemaLookup schemas, JsonForm form, TopicSchemas ofTopic) {
        this.schemas = schemas;
        this.form = form;
        this.ofTopic = ofTopic;
    }

    @Override
    public Optional<SchemaTag> missing(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        FramedPayload framed = framed(payload, headers, role);
        return framed == null || resolveLocally(framed.tag()) ? Optional.empty() : Optional.of(framed.tag());
    }

    /** Returns whether a payload with this tag can be decoded without waiting for the registry. */
    private boolean resolveLocally(SchemaTag tag) {
        LookupResult known = lookups.get(tag);
        long revision = schemas.revision();
        if (known != null && (known.schema().isEmpty() || known.revision() == revision)) {
            return true;
        }
        if (isImplausible(tag)) {
            return true;
        }
        Optional<ParsedSchema> schema = Optional.ofNullable(known)
                .flatMap(LookupResult::schema)
                .or(() -> tag instanceof SchemaTag.Id named ? schemas.cached(named.id()) : Optional.empty());
        Optional<LookupResult> result = schema.flatMap(writer -> needsVersions(writer)
                ? schemas.cachedVersionsOf(tag, ofTopic.subjects())
                        .map(versions -> withHistory(writer, versions, revision))
                : Optional.of(withoutHistory(writer, revision)));
        result.ifPresent(found -> lookups.put(tag, found));
        return result.isPresent();
    }

    /** One in 256 random keys starts like a schema ID. Only the first of them costs a request to the registry. */
    private boolean isImplausible(SchemaTag tag) {
        return hasCaughtUp && tag instanceof SchemaTag.Id named && named.id() > schemas.highestId() + MAX_NEW_IDS;
    }

    /** Only filters and masks use other versions, and those of a JSON schema do not affect them. */
    private boolean needsVersions(ParsedSchema writer) {
        return form == JsonForm.PLAIN && writer.type() != SchemaType.JSON;
    }

    private static LookupResult withHistory(ParsedSchema writer, List<ParsedSchema> versions, long revision) {
        return new LookupResult(Optional.of(writer), SchemaHistories.of(writer, versions), revision, "");
    }

    private static LookupResult withoutHistory(ParsedSchema writer, long revision) {
        return new LookupResult(Optional.of(writer), FieldHistory.NONE, revision, "");
    }

    private Future<LookupResult> complete(SchemaTag tag, Optional<ParsedSchema> schema) {
        if (schema.isEmpty()) {
            hasCaughtUp |= tag instanceof SchemaTag.Id named && named.id() > schemas.highestId();
            return Future.succeededFuture(LookupResult.notFound(tag));
        }
        long revision = schemas.revision();
        return needsVersions(schema.get())
                ? schemas.versionsOf(tag, ofTopic.subjects())
                        .map(versions -> withHistory(schema.get(), versions, revision))
                : Future.succeededFuture(withoutHistory(schema.get(), revision));
    }

    @Override
    public Future<Void> fetch(SchemaTag tag) {
        Future<Optional<ParsedSchema>> found = switch (tag) {
            case SchemaTag.Id(int id) -> schemas.find(id);
            case SchemaTag.Guid named -> schemas.find(named.guid());
        };
        return found.compose(schema -> complete(tag, schema))
                .otherwise(failure -> {
                    hasFailedFetch = true;
                    return LookupResult.failed("Failed to read the schema with " + tag + ": " + failure.getMessage());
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
        FramedPayload framed = framed(payload, headers, role);
        LookupResult lookup = framed == null ? null : lookupOf(framed);
        if (framed == null || lookup == null) {
            return new DecodedPayload(payload, Optional.empty());
        }
        SchemaTag tag = framed.tag();
        boolean mayBeNumber = WireFormat.mayBeNumber(payload, framed);
        if (lookup.schema().isEmpty()) {
            return mayBeNumber ? new DecodedPayload(payload, Optional.empty()) : withoutSchema(payload, framed, lookup);
        }
        ParsedSchema schema = lookup.schema().get();
        Outcome<String> decoded = schema.decode(framed, form);
        if (decoded instanceof Done<String> json) {
            return new DecodedPayload(
                    utf8(json.value()), Optional.of(describe(tag, schema, Optional.empty())), lookup.history());
        }
        if (mayBeNumber) {
            return new DecodedPayload(payload, Optional.empty());
        }
        String problem = decoded.error().message();
        return new DecodedPayload(payload, Optional.of(describe(tag, schema, Optional.of(problem))));
    }

    @Override
    public Optional<JsonTokens.Value> decodeTokens(
            @Nullable ByteBuffer value, List<RecordHeader> headers, int maxBytes) {
        FramedPayload framed = framed(value, headers, PayloadRole.VALUE);
        LookupResult lookup = framed == null ? null : lookupOf(framed);
        if (framed == null || lookup == null || lookup.schema().isEmpty()) {
            return Optional.empty();
        }
        return lookup.schema()
                .get()
                .decodeTokens(framed, form, maxBytes)
                .map(tokens -> new JsonTokens.Value(tokens, lookup.history()));
    }

    private @Nullable LookupResult lookupOf(FramedPayload framed) {
        return isImplausible(framed.tag()) ? LookupResult.notFound(framed.tag()) : lookups.get(framed.tag());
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

    /** Runs several times for each record of a scan. */
    private @Nullable FramedPayload framed(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        if (payload == null) {
            return null;
        }
        String header = role == PayloadRole.KEY ? WireFormat.KEY_HEADER : WireFormat.VALUE_HEADER;
        ByteBuffer tag = null;
        for (int index = 0; index < headers.size(); index++) {
            RecordHeader each = headers.get(index);
            tag = each.key().equals(header) ? each.value() : tag;
        }
        FramedPayload framed = WireFormat.read(payload, tag).orElse(null);
        return framed == null || (framed.tag() instanceof SchemaTag.Id named && named.id() <= 0)
                ? ofTopic.frame(payload, role).orElse(null)
                : framed;
    }
}
