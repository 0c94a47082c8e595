package io.millrace.differential;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A request whose size is a parameter. {@code large-requests.txt} lists the templates and explains their syntax. */
record RequestTemplate(String name, ApiKeys key, int version, String body) {
    static final List<RequestTemplate> ALL = load();

    private static final Pattern REPEATED = Pattern.compile("<(.*)>");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .addModule(new SimpleModule().addDeserializer(BaseRecords.class, new RecordCount()))
            .build();

    /** Reads a number as a batch of so many records. */
    private static final class RecordCount extends JsonDeserializer<BaseRecords> {
        @Override
        public BaseRecords deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return MemoryRecords.withRecords(
                    Compression.NONE,
                    Stream.generate(() -> new SimpleRecord(System.currentTimeMillis(), new byte[1]))
                            .limit(parser.getIntValue())
                            .toArray(SimpleRecord[]::new));
        }
    }

    private static List<RequestTemplate> load() {
        try (InputStream file = RequestTemplate.class.getResourceAsStream("large-requests.txt")) {
            return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +", 4))
                    .map(words -> new RequestTemplate(
                            words[0], ApiKeys.valueOf(words[1]), Integer.parseInt(words[2]), words[3]))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static RequestTemplate named(String name) {
        return ALL.stream()
                .filter(template -> template.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown request: " + name));
    }

    boolean isSetup() {
        return name.startsWith("setup-");
    }

    /** Returns the requests of a size. {@code variables} replaces the names and IDs in the body. */
    Stream<ApiMessage> requests(int size, UnaryOperator<String> variables) {
        String text = REPEATED.matcher(variables.apply(body.replace("$size", Integer.toString(size))))
                .replaceAll(match ->
                        Matcher.quoteReplacement(numbered(match.group(1), size).collect(Collectors.joining(","))));
        return numbered(text, text.contains("#") ? size : 1).map(this::parse);
    }

    private static Stream<String> numbered(String text, int count) {
        return IntStream.range(0, count).mapToObj(number -> text.replace("#", Integer.toString(number)));
    }

    private ApiMessage parse(String json) {
        try {
            return JSON.readValue(json, key.messageType.newRequest().getClass());
        } catch (IOException invalid) {
            throw new IllegalArgumentException("The template " + name + " is invalid: " + invalid, invalid);
        }
    }
}
