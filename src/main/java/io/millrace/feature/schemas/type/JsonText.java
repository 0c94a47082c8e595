package io.millrace.feature.schemas.type;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.Writer;

/** A JSON output buffer with length and depth limits, so that a small record cannot exhaust memory. Not thread-safe. */
public final class JsonText {
    /** The maximum length of a decoded key or value. */
    public static final int MAX_CHARS = 8 << 20;

    /** The maximum nesting depth of objects and arrays, for both writing and reading. */
    public static final int MAX_DEPTH = 300;

    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .disable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();

    private final Chars chars = new Chars();
    private final JsonGenerator generator;

    public JsonText() throws IOException {
        generator = FACTORY.createGenerator(chars).enable(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN);
    }

    /**
     * Returns the generator, which throws an {@link IOException} with a user-facing message when a limit is reached.
     */
    public JsonGenerator generator() {
        return generator;
    }

    /** Finishes the value and returns the text. */
    public String complete() throws IOException {
        generator.close();
        return chars.text.toString();
    }

    private static final class Chars extends Writer {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void write(char[] from, int offset, int length) throws IOException {
            if (text.length() + length > MAX_CHARS) {
                throw new IOException("the JSON representation exceeds " + MAX_CHARS + " characters");
            }
            text.append(from, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
