package io.millrace.cli.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.math.BigDecimal;

/** Parses a response without rounding its decimals, which can be the content of a record. Confined to one call. */
final class ExactJson extends JsonParserDelegate {
    private ExactJson(JsonParser parser) {
        super(parser);
    }

    /** Throws {@link io.vertx.core.json.DecodeException} if the body is not JSON. */
    static Object decode(Buffer body) {
        return JacksonCodec.fromParser(new ExactJson(JacksonCodec.createParser(body)), Object.class);
    }

    @Override
    public Number getNumberValue() throws IOException {
        try {
            return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? new BigDecimal(getText()) : super.getNumberValue();
        } catch (NumberFormatException exponentOverflow) {
            return super.getNumberValue(); // One such record must not hide the others.
        }
    }
}
