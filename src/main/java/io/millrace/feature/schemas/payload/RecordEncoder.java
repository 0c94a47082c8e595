package io.millrace.feature.schemas.payload;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Refused;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.EncodedRecords;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.decoding.SchemaFields;
import io.millrace.http.decoding.SchemaFields.Choice;
import io.millrace.http.json.JsonElements;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.IncomingRecord;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the JSON that clients send for topics with schemas. If the request names no schema, the latest version of
 * {@code TOPIC-key} or {@code TOPIC-value} is used. An inline schema is first registered under that subject. A topic
 * whose config names a subject has no schema IDs in its records, so that subject is used instead, and no ID is written. Keys
 * without a schema are plain text, as with most producers. Thread-safe because it has no mutable state.
 */
final class RecordEncoder {
    /** A key or value is parsed into a tree. */
    private static final long MAX_ELEMENTS = Runtime.getRuntime().maxMemory() / 512;

    private final SchemaLookup schemas;
    private final SchemaRegistrar registrar;
    private final WorkerExecutor workers;

    RecordEncoder(SchemaLookup schemas, SchemaRegistrar registrar, WorkerExecutor workers) {
        this.schemas = schemas;
        this.registrar = registrar;
        this.workers = workers;
    }

    /** @param isPrefixed whether payloads start with the ID */
    private record ResolvedSchema(int id, ParsedSchema schema, boolean isPrefixed) {}

    /** Serializes records for a topic. Records in formats without schemas are returned unchanged. */
    Future<EncodedRecords> encode(
            String topic,
            Map<String, String> topicConfigs,
            EmbeddedFormat format,
            SchemaFields fields,
            List<IncomingRecord> records) {
        if (!format.hasSchema()) {
            return Future.succeededFuture(new EncodedRecords(records, Optional.empty(), Optional.empty()));
        }
        boolean hasKeys = records.stream().anyMatch(record -> record.key() != null);
        boolean hasValues = records.stream().anyMatch(record -> record.value() != null);
        Future<Optional<ResolvedSchema>> key =
                choose(hasKeys, topic, topicConfigs, PayloadRole.KEY, format, fields.key());
        Future<Optional<ResolvedSchema>> value =
                choose(hasValues, topic, topicConfigs, PayloadRole.VALUE, format, fields.value());
        return Future.all(key, value)
                .compose(chosen -> workers.executeBlocking(
                        () -> encode(records, key.result(), value.result(), fields.notation()), false));
    }

    private Future<Optional<ResolvedSchema>> choose(
            boolean isWanted,
            String topic,
            Map<String, String> configs,
            PayloadRole role,
            EmbeddedFormat format,
            Choice choice) {
        if (!isWanted) {
            return Future.succeededFuture(Optional.empty());
        }
        if (choice.id().isPresent()) {
            return byId(choice.id().get()).map(Optional::of);
        }
        if (choice.text().isPresent()) {
            return registrar
                    .register(
                            TopicSchemas.subject(topic, Map.of(), role),
                            type(format),
                            choice.text().get())
                    .compose(this::byId)
                    .map(Optional::of);
        }
        WrittenSubject subject = WrittenSubject.of(topic, configs, role);
        return schemas.latest(subject.name()).map(latest -> {
            if (latest.isEmpty() && role == PayloadRole.VALUE) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_RECORD,
                        "Subject " + subject.name()
                                + " has no schema to encode the records with. Register a schema, or send one in value_schema to /topics/{topic}.");
            }
            return latest.map(found -> new ResolvedSchema(found.id(), found.schema(), subject.isPrefixed()));
        });
    }

    private Future<ResolvedSchema> byId(int id) {
        return schemas.find(id)
                .map(found -> new ResolvedSchema(
                        id,
                        found.orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.BAD_RECORD,
                                "The schema with ID " + id + " was not found in the registry.")),
                        true));
    }

    private static SchemaType type(EmbeddedFormat format) {
        return switch (format) {
            case PROTOBUF -> SchemaType.PROTOBUF;
            case JSONSCHEMA -> SchemaType.JSON;
            default -> SchemaType.AVRO;
        };
    }

    private static EncodedRecords encode(
            List<IncomingRecord> records,
            Optional<ResolvedSchema> key,
            Optional<ResolvedSchema> value,
            JsonNotation notation) {
        List<IncomingRecord> encoded = new ArrayList<>(records.size());
        for (IncomingRecord record : records) {
            int index = encoded.size();
            encoded.add(new IncomingRecord(
                    record.partition(),
                    record.timestampMs(),
                    encode(record.key(), key, notation, index, "key"),
                    encode(record.value(), value, notation, index, "value"),
                    record.headers()));
        }
        return new EncodedRecords(encoded, key.map(ResolvedSchema::id), value.map(ResolvedSchema::id));
    }

    private static @Nullable ByteBuffer encode(
            @Nullable ByteBuffer json, Optional<ResolvedSchema> chosen, JsonNotation notation, int index, String what) {
        if (json == null) {
            return null;
        }
        if (json.remaining() > MAX_ELEMENTS && JsonElements.count(json) > MAX_ELEMENTS) {
            throw new RequestRejectedException(
                    ProblemCode.RECORD_TOO_LARGE,
                    "In records[" + index + "], the " + what + " has more than " + MAX_ELEMENTS
                            + " JSON elements, which is too many to serialize with this broker's heap. Serialize it in the client, or increase MILLRACE_HEAP.");
        }
        String text = StandardCharsets.UTF_8.decode(json.duplicate()).toString();
        if (chosen.isEmpty()) {
            return Json.decodeValue(text) instanceof String plain
                    ? ByteBuffer.wrap(plain.getBytes(StandardCharsets.UTF_8))
                    : json;
        }
        Outcome<byte[]> encoded = chosen.get().schema().encode(text, notation);
        if (encoded instanceof Refused<byte[]> refused) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_RECORD,
                    "In records[" + index + "], " + what + ": "
                            + refused.error().message());
        }
        if (chosen.get().isPrefixed()) {
            return ByteBuffer.wrap(WireFormat.withId(chosen.get().id(), encoded.orElseThrow()));
        }
        return WireFormat.withoutId(chosen.get().schema().type(), encoded.orElseThrow())
                .map(ByteBuffer::wrap)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_RECORD,
                        "In records[" + index + "], the " + what + " must have the first message type of its schema,"
                                + " because the topic has " + what + ".schema.subject and its records name no type."));
    }
}
