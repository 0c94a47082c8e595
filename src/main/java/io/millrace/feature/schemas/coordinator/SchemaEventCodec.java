package io.millrace.feature.schemas.coordinator;

import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.feature.schemas.type.SchemaReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serializes events in the record format of Confluent's registry. Keys are JSON with a fixed field order, because
 * compaction would treat another order as a different key. Values are JSON without empty fields.
 *
 * <pre>
 *  {"keytype":"SCHEMA","subject","version","magic":1}   subject, version, id, md5, schemaType, references, metadata, ruleSet, schema, deleted
 *  {"keytype":"DELETE_SUBJECT","subject","magic":0}     subject, version
 *  {"keytype":"CLEAR_SUBJECT","subject","magic":0}      subject
 *  {"keytype":"CONFIG","subject","magic":0}             subject, compatibilityLevel, …
 *  {"keytype":"MODE","subject","magic":0}               subject, mode
 *  {"keytype":"CONTEXT","tenant","context","magic":0}   tenant, context
 *  {"keytype":"NOOP","magic":0}                         highestIds, a Millrace extension that other registries ignore
 * </pre>
 *
 * <p>Registry-wide keys omit the subject; older registries write null there. Stateless.
 */
public final class SchemaEventCodec implements EventCodec<SchemaEvent> {
    private static final String TENANT = "default";
    private static final String HIGHEST_IDS = "highestIds";

    /** The fields of a schema record that the event models explicitly. */
    private static final List<String> OWN_FIELDS = List.of(
            "subject", "version", "id", "md5", "schemaType", "references", "metadata", "ruleSet", "schema", "deleted");

    @Override
    public EncodedEvent encode(SchemaEvent event) {
        return switch (event) {
            case SchemaEvent.VersionWritten written ->
                record(versionKey(written.subject(), written.version()), value(written));
            case SchemaEvent.VersionRemoved removed -> record(versionKey(removed.subject(), removed.version()), null);
            case SchemaEvent.NonCanonicalKeyRemoved removed ->
                new EncodedEvent(ByteBuffer.wrap(removed.key().getBytes(StandardCharsets.UTF_8)), null);
            case SchemaEvent.SubjectSoftDeleted hidden ->
                record(
                        key("DELETE_SUBJECT", hidden.subject()),
                        object("subject", hidden.subject().toString(), "version", hidden.lastVersion()));
            case SchemaEvent.SoftDeletionRemoved removed -> record(key("DELETE_SUBJECT", removed.subject()), null);
            case SchemaEvent.SubjectCleared cleared ->
                record(key("CLEAR_SUBJECT", cleared.subject()), subjectFields(cleared.subject()));
            case SchemaEvent.ConfigSet configured ->
                withOriginalKey(
                        configured.nonCanonicalKey(),
                        record(key("CONFIG", configured.subject()), with(configured.subject(), configured.settings())));
            case SchemaEvent.ModeSet set ->
                withOriginalKey(
                        set.nonCanonicalKey(),
                        record(
                                key("MODE", set.subject()),
                                set.mode() == null
                                        ? null
                                        : with(
                                                set.subject(),
                                                object("mode", set.mode().name()))));
            case SchemaEvent.ContextSet known -> {
                Map<String, @Nullable Object> value = object("tenant", TENANT, "context", known.context());
                Map<String, @Nullable Object> key = object("keytype", "CONTEXT");
                key.putAll(value);
                key.put("magic", 0);
                yield record(key, known.exists() ? value : null);
            }
            case SchemaEvent.HighestIds ids ->
                record(object("keytype", "NOOP", "magic", 0), object(HIGHEST_IDS, ids.highest()));
        };
    }

    /** Returns the record with the key that it was read with, if that key is non-canonical. */
    private static EncodedEvent withOriginalKey(String nonCanonicalKey, EncodedEvent usual) {
        return nonCanonicalKey.isEmpty()
                ? usual
                : new EncodedEvent(ByteBuffer.wrap(nonCanonicalKey.getBytes(StandardCharsets.UTF_8)), usual.value());
    }

    /** Returns the size of a version's record value. */
    int valueBytes(SchemaEvent.VersionWritten written) {
        return JsonTree.write(value(written)).remaining();
    }

    private static EncodedEvent record(
            Map<String, @Nullable Object> key, @Nullable Map<String, @Nullable Object> value) {
        return new EncodedEvent(JsonTree.write(key), value == null ? null : JsonTree.write(value));
    }

    private static Map<String, @Nullable Object> versionKey(SubjectName subject, int version) {
        return object("keytype", "SCHEMA", "subject", subject.toString(), "version", version, "magic", 1);
    }

    private static Map<String, @Nullable Object> key(String type, SubjectName subject) {
        Map<String, @Nullable Object> key = object("keytype", type);
        key.putAll(subjectFields(subject));
        key.put("magic", 0);
        return key;
    }

    private static Map<String, @Nullable Object> subjectFields(SubjectName subject) {
        return subject.equals(SubjectName.REGISTRY) ? object() : object("subject", subject.toString());
    }

    private static @Nullable Map<String, @Nullable Object> with(
            SubjectName subject, @Nullable Map<String, @Nullable Object> fields) {
        if (fields == null) {
            return null;
        }
        Map<String, @Nullable Object> value = subjectFields(subject);
        value.putAll(fields);
        return value;
    }

    private static Map<String, @Nullable Object> value(SchemaEvent.VersionWritten written) {
        SchemaContent content = written.content();
        Map<String, @Nullable Object> value =
                object("subject", written.subject().toString(), "version", written.version(), "id", written.id());
        value.put("md5", md5(content.guid()));
        if (!content.type().equals(SchemaContent.AVRO)) {
            value.put("schemaType", content.type());
        }
        if (!content.references().isEmpty()) {
            value.put("references", references(content.references()));
        }
        if (content.metadata() != null) {
            value.put("metadata", content.metadata());
        }
        if (content.ruleSet() != null) {
            value.put("ruleSet", content.ruleSet());
        }
        value.put("schema", content.text());
        value.put("deleted", written.deleted());
        value.putAll(written.extraFields());
        return value;
    }

    private static String md5(UUID guid) {
        ByteBuffer bytes =
                ByteBuffer.allocate(16).putLong(guid.getMostSignificantBits()).putLong(guid.getLeastSignificantBits());
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    /** Converts references to their form in records and responses. */
    public static List<Map<String, @Nullable Object>> references(List<SchemaReference> references) {
        return references.stream()
                .map(reference -> object(
                        "name", reference.name(), "subject", reference.subject(), "version", reference.version()))
                .toList();
    }

    private static Map<String, @Nullable Object> object(Object... namesAndValues) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }

    // ---- reading

    @Override
    public Optional<SchemaEvent> decode(ByteBuffer key, @Nullable ByteBuffer value) {
        Map<String, @Nullable Object> keyFields = JsonTree.read(key);
        String type = text(keyFields, "keytype");
        if (type.equals("SCHEMA")) {
            return Optional.of(version(key, keyFields, value));
        }
        SubjectName subject = SubjectName.of(keyFields.get("subject") instanceof String name ? name : "");
        return switch (type) {
            case "DELETE_SUBJECT" ->
                value == null
                        ? Optional.of(new SchemaEvent.SoftDeletionRemoved(subject))
                        : read(value, fields -> new SchemaEvent.SubjectSoftDeleted(subject, number(fields, "version")));
            case "CLEAR_SUBJECT" -> read(value, fields -> new SchemaEvent.SubjectCleared(subject));
            case "CONFIG" ->
                Optional.of(
                        new SchemaEvent.ConfigSet(subject, settings(value), nonCanonicalKey(key, key(type, subject))));
            case "MODE" ->
                Optional.of(new SchemaEvent.ModeSet(subject, mode(value), nonCanonicalKey(key, key(type, subject))));
            case "CONTEXT" -> Optional.of(new SchemaEvent.ContextSet(text(keyFields, "context"), value != null));
            case "NOOP" ->
                read(value, SchemaEventCodec::readHighestIds)
                        .filter(given -> !given.highest().isEmpty())
                        .map(SchemaEvent.class::cast);
            default -> Optional.empty();
        };
    }

    private static <T extends SchemaEvent> Optional<T> read(
            @Nullable ByteBuffer value, Function<Map<String, @Nullable Object>, T> read) {
        return value == null || !value.hasRemaining()
                ? Optional.empty()
                : Optional.of(read.apply(JsonTree.read(value)));
    }

    private static SchemaEvent version(
            ByteBuffer written, Map<String, @Nullable Object> key, @Nullable ByteBuffer value) {
        SubjectName subject = SubjectName.of(text(key, "subject"));
        int version = number(key, "version");
        if (value == null) {
            return new SchemaEvent.VersionRemoved(subject, version);
        }
        Map<String, @Nullable Object> fields = JsonTree.read(value);
        SchemaContent content = new SchemaContent(
                fields.get("schemaType") instanceof String type ? type : SchemaContent.AVRO,
                text(fields, "schema"),
                readReferences(fields.get("references")),
                object(fields.get("metadata")),
                object(fields.get("ruleSet")));
        int id = number(fields, "id");
        boolean deleted = Boolean.TRUE.equals(fields.get("deleted"));
        fields.keySet().removeAll(OWN_FIELDS);
        return new SchemaEvent.VersionWritten(
                subject, version, id, content, deleted, fields, nonCanonicalKey(written, versionKey(subject, version)));
    }

    /** Returns the key as written if it differs from the canonical form. */
    private static String nonCanonicalKey(ByteBuffer written, Map<String, @Nullable Object> usual) {
        return written.equals(JsonTree.write(usual))
                ? ""
                : StandardCharsets.UTF_8.decode(written.duplicate()).toString();
    }

    /** Parses references from their form in records and requests. */
    public static List<SchemaReference> readReferences(@Nullable Object written) {
        if (written == null) {
            return List.of();
        }
        if (!(written instanceof List<?> list)) {
            throw new IllegalArgumentException("references is not an array");
        }
        return list.stream()
                .map(element -> {
                    Map<String, @Nullable Object> fields = object(element);
                    if (fields == null) {
                        throw new IllegalArgumentException("a reference is not an object");
                    }
                    return new SchemaReference(
                            text(fields, "name"), text(fields, "subject"), number(fields, "version"));
                })
                .toList();
    }

    @SuppressWarnings("unchecked") // JsonTree creates only maps of this type.
    private static @Nullable Map<String, @Nullable Object> object(@Nullable Object value) {
        return value instanceof Map<?, ?> ? (Map<String, @Nullable Object>) value : null;
    }

    private static @Nullable Map<String, @Nullable Object> settings(@Nullable ByteBuffer value) {
        if (value == null) {
            return null;
        }
        Map<String, @Nullable Object> settings = JsonTree.read(value);
        settings.remove("subject");
        return settings;
    }

    private static @Nullable RegistryMode mode(@Nullable ByteBuffer value) {
        if (value == null) {
            return null;
        }
        String name = text(JsonTree.read(value), "mode");
        return RegistryMode.fromName(name)
                .orElseThrow(() -> new IllegalArgumentException("unknown mode '" + name + "'"));
    }

    private static SchemaEvent.HighestIds readHighestIds(Map<String, @Nullable Object> fields) {
        Map<String, Integer> highest = new LinkedHashMap<>();
        Map<String, @Nullable Object> written = object(fields.get(HIGHEST_IDS));
        if (written != null) {
            written.keySet().forEach(context -> highest.put(context, number(written, context)));
        }
        return new SchemaEvent.HighestIds(highest);
    }

    private static String text(Map<String, @Nullable Object> fields, String name) {
        if (fields.get(name) instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException("field " + name + " is missing or not a string");
    }

    private static int number(Map<String, @Nullable Object> fields, String name) {
        if (fields.get(name) instanceof Integer number) {
            return number;
        }
        throw new IllegalArgumentException("field " + name + " is missing or not a number");
    }
}
