package io.millrace.http.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.millrace.http.JsonSyntaxError;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Splits a {@link RecordArray} into the JSON of its individual records, byte for byte. Stateless. */
public final class RecordTexts {
    /** Accepts every key and value that {@link RecordWriter} does, inside the array and the record. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(StreamReadConstraints.DEFAULT_MAX_DEPTH + 2)
                    .build())
            .build();

    /** The JSON of one record, and its position. */
    public record Text(int partition, long offset, Buffer json) {}

    private RecordTexts() {}

    public static List<Text> of(Buffer array) {
        char[] chars = array.toString().toCharArray();
        List<Text> records = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(chars)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                records.add(next(parser, chars));
            }
            return records;
        } catch (IOException malformed) {
            throw new RequestRejectedException(
                    ProblemCode.INTERNAL,
                    "A broker returned records that are not valid JSON: " + JsonSyntaxError.of(malformed) + ".");
        }
    }

    private static Text next(JsonParser parser, char[] chars) throws IOException {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        int partition = -1;
        long offset = -1;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            switch (name) {
                case "partition" -> partition = parser.getIntValue();
                case "offset" -> offset = parser.getLongValue();
                default -> parser.skipChildren();
            }
        }
        int end = (int) parser.currentLocation().getCharOffset();
        return new Text(partition, offset, Buffer.buffer(new String(chars, start, end - start)));
    }
}
