package io.millrace.feature.schemas.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Decodes keys and values with schemas from a registry, fetching each schema once. Data that cannot be decoded is left
 * unchanged and reported once. Confined to its command.
 */
final class SchemaDecoder {
    private final SchemaClient registry;
    private final Console console;
    private final Runnable onFailure;
    private final Map<SchemaTag, Optional<ParsedSchema>> schemaCache = new HashMap<>();
    private final Map<List<String>, Optional<SchemaClient.Latest>> topicSchemas = new HashMap<>();
    private final Set<String> warned = new HashSet<>();

    SchemaDecoder(SchemaClient registry, Console console, Runnable onFailure) {
        this.registry = registry;
        this.console = console;
        this.onFailure = onFailure;
    }

    /** Returns the record with its key and value converted to JSON, if they have schemas. */
    ConsumerRecord<byte[], byte[]> decoded(ConsumerRecord<byte[], byte[]> record) {
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                decoded(record.key(), record.headers().lastHeader(WireFormat.KEY_HEADER), "key", record),
                decoded(record.value(), record.headers().lastHeader(WireFormat.VALUE_HEADER), "value", record),
                record.headers(),
                record.leaderEpoch());
    }

    private byte @Nullable [] decoded(
            byte @Nullable [] bytes, @Nullable Header header, String what, ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer payload = bytes == null ? null : ByteBuffer.wrap(bytes);
        Optional<FramedPayload> framed = WireFormat.read(
                        payload, header == null || header.value() == null ? null : ByteBuffer.wrap(header.value()))
                .filter(each -> !(each.tag() instanceof SchemaTag.Id named) || named.id() > 0);
        if (framed.isEmpty()) {
            return bytes == null ? null : withTopicSchema(bytes, record.topic(), what);
        }
        boolean mayBeNumber = WireFormat.mayBeNumber(payload, framed.get());
        Optional<ParsedSchema> schema = schemaCache.computeIfAbsent(framed.get().tag(), this::find);
        if (schema.isEmpty()) {
            if (!mayBeNumber) {
                onFailure.run();
            }
            return mayBeNumber
                    ? bytes
                    : SchemaFormats.decodeWithoutSchema(framed.get())
                            .map(SchemaDecoder::utf8)
                            .orElse(bytes);
        }
        Outcome<String> json = schema.get().decode(framed.get(), JsonForm.PLAIN);
        if (json instanceof Done<String> done) {
            return utf8(done.value());
        }
        if (mayBeNumber) {
            return bytes;
        }
        onFailure.run();
        warnOnce(
                what + framed.get().tag(),
                "Cannot decode the " + what + " of " + record.topic() + "-" + record.partition() + " at offset "
                        + record.offset() + ", so it is printed unchanged. "
                        + json.error().message());
        return bytes;
    }

    /** A payload without a schema ID stays unchanged unless the topic's config names a schema that decodes it. */
    private byte[] withTopicSchema(byte[] bytes, String topic, String what) {
        return topicSchemas
                .computeIfAbsent(
                        List.of(topic, what),
                        absent -> Optional.ofNullable(
                                        registry.topicConfigs(topic).get(what + ".schema.subject"))
                                .filter(subject -> !subject.isEmpty())
                                .flatMap(registry::latest))
                .map(latest -> latest.schema()
                        .flatMap(schema -> schema.decode(
                                WireFormat.unprefixed(new SchemaTag.Id(latest.id()), ByteBuffer.wrap(bytes)),
                                JsonForm.PLAIN))
                        .fold(SchemaDecoder::utf8, error -> bytes))
                .orElse(bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void warnOnce(String subject, String sentence) {
        if (warned.add(subject)) {
            console.printErr(sentence);
        }
    }

    private Optional<ParsedSchema> find(SchemaTag tag) {
        Optional<Outcome<ParsedSchema>> found = registry.find(tag);
        if (found.isEmpty()) {
            warnOnce(
                    tag.toString(),
                    "No schema with " + tag + " was found in the registry. Records that use it are printed unchanged.");
            return Optional.empty();
        }
        if (found.get() instanceof Done<ParsedSchema> done) {
            return Optional.of(done.value());
        }
        warnOnce(tag.toString(), found.get().error().message());
        return Optional.empty();
    }
}
