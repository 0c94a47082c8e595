package io.millrace.feature.schemas.payload;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Refused;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.service.SchemaLookup.Latest;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.EncodedRecords;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the JSON that clients send for topics with schemas. If the request names no schema, the latest version of
 * {@code TOPIC-key} or {@code TOPIC-value} is used. An inline schema is first registered under that subject. Keys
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

    private record ResolvedSchema(int id, ParsedSchema schema) {}

    /** Serializes records for a topic. Records in formats without schemas are returned unchanged. */
    Future<EncodedRecords> encode(
            String topic, EmbeddedFormat format, SchemaFields fields, List<IncomingRecord> records) {
        if (!format.hasSchema()) {
            return Future.succeededFuture(new EncodedRecords(records, Optional.empty(), Optional.empty()));
        }
        boolean hasKeys = records.stream().anyMatch(record -> record.key() != null);
        boolean hasValues = records.stream().anyMatch(record -> record.value() != null);
        Future<Optional<ResolvedSchema>> key = choose(hasKeys, topic + "-key", format, fields.key());
        Future<Optional<ResolvedSchema>> value = choose(hasValues, topic + "-value", format, fields.value());
        return Future.all(key, value)
                .compose(chosen -> workers.executeBlocking(
                        () -> encode(records, key.result(), value.result(), fields.notation()), false));
    }

    private Future<Optional<ResolvedSchema>> choose(
            boolean isWanted, String subject, EmbeddedFormat format, Choice choice) {
        if (!isWanted) {
            return Future.succeededFuture(Optional.empty());
        }
        if (choice.id().isPresent()) {
            return byId(choice.id().get()).map(Optional::of);
        }
        if (choice.text().isPresent()) {
            return registrar
                    .register(subject, type(format), choice.text().get())
                    .compose(this::byId)
                    .map(Optional::of);
        }
        return schemas.latest(subject).map(latest -> {
            if (latest.isEmpty() && subject.endsWith("-value")) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_RECORD,
                        "Subject " + subject
                                + " has no schema to encode the records with. Register a schema, or send one in value_schema to /topics/{topic}.");
            }
            return latest.map(RecordEncoder::chosen);
        });
    }

    private static ResolvedSchema chosen(Latest latest) {
        return new ResolvedSchema(latest.id(), latest.schema());
    }

    private Future<ResolvedSchema> byId(int id) {
        return schemas.find(id)
                .map(found -> new ResolvedSchema(
                        id,
                        found.orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.BAD_RECORD,
                                "The schema with ID " + id + " was not found in the registry."))));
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
        return ByteBuffer.wrap(WireFormat.withId(chosen.get().id(), encoded.orElseThrow()));
    }
}
