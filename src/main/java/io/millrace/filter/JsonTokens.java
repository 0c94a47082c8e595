package io.millrace.filter;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/**
 * Takes a decoded value as the tokens that a parser would read from its JSON text, which saves writing and parsing that text. It
 * throws {@link IOException} wherever the text could exceed the size or come near a limit of its writer or parser, and the caller
 * then uses the text. Confined to one record.
 */
public final class JsonTokens extends JsonGeneratorDelegate {
    private static final int MAX_DEPTH = 100;
    private static final int MAX_NAME_CHARS = 1_000;
    private static final int MAX_DECIMAL_DIGITS = 100;

    /** The length of an escape sequence. */
    private static final int MAX_CHAR_BYTES = 6;

    /** Covers a binary number, a literal, or the brackets or quotes of a value, with its separator. */
    private static final int MAX_TOKEN_BYTES = 32;

    private long remainingBytes;

    /** The tokens of a value, and what the versions of its schema declare. */
    public record Value(JsonTokens tokens, FieldHistory history) {}

    /** @param maxBytes the size that the text must not exceed */
    public JsonTokens(int maxBytes) {
        super(new Tokens(), false);
        this.remainingBytes = maxBytes;
    }

    public JsonParser parser() {
        return ((TokenBuffer) delegate).asParser();
    }

    private void count(int chars) throws IOException {
        remainingBytes -= MAX_TOKEN_BYTES + (long) MAX_CHAR_BYTES * chars;
        require(remainingBytes >= 0);
    }

    private static void require(boolean isWithinLimit) throws IOException {
        if (!isWithinLimit) {
            throw new IOException("the value may exceed a limit of its JSON text");
        }
    }

    private void countNested() throws IOException {
        count(0);
        require(getOutputContext().getNestingDepth() < MAX_DEPTH);
    }

    @Override
    public void writeStartObject() throws IOException {
        countNested();
        delegate.writeStartObject();
    }

    @Override
    public void writeStartArray() throws IOException {
        countNested();
        delegate.writeStartArray();
    }

    @Override
    public void writeFieldName(String name) throws IOException {
        count(name.length());
        require(name.length() <= MAX_NAME_CHARS);
        delegate.writeFieldName(name);
    }

    @Override
    public void writeString(String text) throws IOException {
        count(text.length());
        delegate.writeString(text);
    }

    /** Writes a string that is decoded only if the parser is asked for its text. */
    public void writeUtf8(byte[] text) throws IOException {
        count(text.length);
        ((Tokens) delegate).append(new Utf8Text(text));
    }

    @Override
    public void writeNull() throws IOException {
        count(0);
        delegate.writeNull();
    }

    @Override
    public void writeBoolean(boolean value) throws IOException {
        count(0);
        delegate.writeBoolean(value);
    }

    @Override
    public void writeNumber(long value) throws IOException {
        count(0);
        delegate.writeNumber(value);
    }

    @Override
    public void writeNumber(double value) throws IOException {
        if (Double.isFinite(value)) {
            count(0);
            delegate.writeNumber(value);
        } else {
            writeString(Double.toString(value));
        }
    }

    /** The text of 0.1f is 0.1, which widening would change. */
    @Override
    public void writeNumber(float value) throws IOException {
        writeNumber(Double.parseDouble(Float.toString(value)));
    }

    @Override
    public void writeNumber(BigDecimal value) throws IOException {
        long digits = value.precision() + Math.abs((long) value.scale());
        require(digits <= MAX_DECIMAL_DIGITS);
        count((int) digits);
        if (value.scale() <= 0 && value.toBigInteger().bitLength() < Long.SIZE) {
            delegate.writeNumber(value.longValue());
        } else {
            delegate.writeNumber(Double.parseDouble(value.toPlainString()));
        }
    }

    private static final class Tokens extends TokenBuffer {
        Tokens() {
            super(null, false);
        }

        /** The parser returns the {@code toString} of a string token's object. */
        void append(Utf8Text text) {
            _appendValue(JsonToken.VALUE_STRING, text);
        }
    }

    private static final class Utf8Text {
        private final byte[] bytes;

        Utf8Text(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public String toString() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
