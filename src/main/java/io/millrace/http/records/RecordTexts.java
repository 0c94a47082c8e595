package io.millrace.http.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.http.JsonSyntaxError;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Splits a {@link RecordArray} into the JSON of its individual records, byte for byte. Stateless. */
public final class RecordTexts {
    private static final JsonFactory JSON = new JsonFactory();

    private RecordTexts() {}

    public static List<Buffer> of(Buffer array) {
        byte[] bytes = array.getBytes();
        List<Buffer> records = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(bytes)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                int start = (int) parser.currentTokenLocation().getByteOffset();
                parser.skipChildren();
                records.add(array.slice(start, (int) parser.currentLocation().getByteOffset()));
            }
            return records;
        } catch (IOException malformed) {
            throw new RequestRejectedException(
                    ProblemCode.INTERNAL,
                    "A broker returned records that are not valid JSON: " + JsonSyntaxError.of(malformed) + ".");
        }
    }
}
