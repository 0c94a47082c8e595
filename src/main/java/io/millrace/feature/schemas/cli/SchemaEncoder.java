package io.millrace.feature.schemas.cli;

import com.google.common.base.Utf8;
import io.millrace.cli.csv.SchemaColumns;
import io.millrace.cli.records.InputPlace;
import io.millrace.cli.records.LineFormat;
import io.millrace.cli.records.LineFormat.KeyValue;
import io.millrace.cli.records.RecordSerdes;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.payload.WrittenSubject;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.decoding.PayloadRole;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serializes JSON with the latest schemas of a topic, as its consumers expect it. Keys remain text if the topic has
 * no key schema. Immutable.
 */
final class SchemaEncoder implements RecordSerdes.Encoder {
    private final Optional<RegisteredSchema> key;
    private final Optional<RegisteredSchema> value;

    private record RegisteredSchema(int id, ParsedSchema schema, boolean isPrefixed) {}

    /** Fetches the schemas of a topic. Fails the command if there is no value schema. */
    SchemaEncoder(SchemaClient registry, String topic) {
        Map<String, String> configs = registry.topicConfigs(topic);
        WrittenSubject values = WrittenSubject.of(topic, configs, PayloadRole.VALUE);
        this.value = latestSchema(registry, values);
        this.key = latestSchema(registry, WrittenSubject.of(topic, configs, PayloadRole.KEY));
        if (value.isEmpty()) {
            throw CommandFailure.failed("Subject " + values.name()
                    + " has no schema. Register one with: millrace schema register " + values.name() + " FILE");
        }
    }

    private static Optional<RegisteredSchema> latestSchema(SchemaClient registry, WrittenSubject subject) {
        return registry.latest(subject.name())
                .map(latest -> new RegisteredSchema(
                        latest.id(),
                        orFailure(latest.schema(), () -> "Subject " + subject.name() + ": "),
                        subject.isPrefixed()));
    }

    @Override
    public SchemaColumns columns() {
        return new SchemaColumns(
                key.map(latest -> ColumnTypes.ofWhole(latest.schema())),
                ColumnTypes.ofFields(value.orElseThrow().schema()));
    }

    @Override
    public KeyValue encode(KeyValue json, InputPlace where) {
        return new KeyValue(encode(json.key(), key, where), encode(json.value(), value, where));
    }

    private static byte @Nullable [] encode(
            byte @Nullable [] json, Optional<RegisteredSchema> latestSchema, InputPlace where) {
        if (json == null || latestSchema.isEmpty()) {
            return json;
        }
        String text = new String(json, StandardCharsets.UTF_8);
        // Malformed bytes are decoded as the replacement character.
        if (text.indexOf('\uFFFD') >= 0 && !Utf8.isWellFormed(json)) {
            throw CommandFailure.failed(where + ": the JSON is not valid UTF-8. Convert the input to UTF-8.");
        }
        byte[] encoded = orFailure(
                latestSchema.get().schema().encode(text, JsonNotation.PLAIN),
                () -> where + ": cannot serialize " + LineFormat.shortened(json) + ". ");
        return latestSchema.get().isPrefixed()
                ? WireFormat.withId(latestSchema.get().id(), encoded)
                : WireFormat.withoutId(latestSchema.get().schema().type(), encoded)
                        .orElseThrow(() -> CommandFailure.failed(where + ": use the first message type of the schema,"
                                + " because the topic's config names the subject and its records name no type."));
    }

    private static <T> T orFailure(Outcome<T> outcome, Supplier<String> before) {
        if (outcome instanceof Done<T> done) {
            return done.value();
        }
        // Each document is one line, and the message already starts with the input line number.
        String why = outcome.error().message().replace("(line 1, column ", "(column ");
        throw CommandFailure.failed(before.get() + why);
    }
}
