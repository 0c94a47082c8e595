package io.millrace.cli.terminal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.vertx.core.json.jackson.VertxModule;
import java.io.UncheckedIOException;

/** Formats a value as one line of JSON in printable ASCII, so that names cannot carry terminal control codes. */
final class JsonLine {
    private static final ObjectWriter WRITER = new ObjectMapper()
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .registerModule(new VertxModule())
            .writer()
            .with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private JsonLine() {}

    static String of(Object value) {
        try {
            return WRITER.writeValueAsString(value).replace("\177", "\\u007F");
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
