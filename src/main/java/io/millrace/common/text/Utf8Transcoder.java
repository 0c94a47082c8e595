package io.millrace.common.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Transcodes chunks of text to UTF-8. The source encoding comes from the byte order mark, or else from the declared
 * charset. UTF-8 input has its byte order mark removed and is otherwise passed through without validation. Not
 * thread-safe.
 */
public final class Utf8Transcoder {
    private static final byte[] EMPTY = {};

    private final Optional<Charset> declared;
    private final boolean knownToBeText;
    private byte[] pending = EMPTY;
    private boolean started;
    /** Null for UTF-8. */
    private @Nullable CharsetDecoder decoder;

    private String charsetName = "UTF-8";

    private Utf8Transcoder(Optional<Charset> declared, boolean knownToBeText) {
        this.declared = declared;
        this.knownToBeText = knownToBeText;
    }

    /**
     * Creates a transcoder for text without NUL characters, such as JSON. UTF-16 is detected even without a byte order
     * mark.
     */
    public static Utf8Transcoder ofText(Optional<Charset> declared) {
        return new Utf8Transcoder(declared, true);
    }

    /** Returns whether input with this prefix is UTF-8 without a byte order mark, and so needs no transcoding. */
    public static boolean isPlain(byte[] head, Optional<Charset> declared) {
        return declared.map(Utf8Transcoder::isUtf8).orElse(true)
                && TextEncoding.detect(head, head.length, true).equals(Optional.of(TextEncoding.PLAIN));
    }

    /** ASCII is a subset of UTF-8, and senders that declare ASCII often mean UTF-8. */
    private static boolean isUtf8(Charset charset) {
        return charset.equals(StandardCharsets.UTF_8) || charset.equals(StandardCharsets.US_ASCII);
    }

    /** Creates a transcoder for input that may be binary. */
    public static Utf8Transcoder ofBytes(Optional<Charset> declared) {
        return new Utf8Transcoder(declared, false);
    }

    /**
     * Transcodes as much of the next chunk as can be decoded so far.
     *
     * @throws UnreadableTextException if the input is not valid in its encoding
     */
    public byte[] next(byte[] piece) throws UnreadableTextException {
        if (isPassingThrough()) {
            return piece;
        }
        return transcode(withPending(piece), false);
    }

    /** Returns whether the input has turned out to be UTF-8, so that the rest of it remains unchanged. */
    boolean isPassingThrough() {
        return started && decoder == null;
    }

    /** Transcodes input that has only one chunk. */
    public byte[] all(byte[] input) throws UnreadableTextException {
        return transcode(input, true);
    }

    /** Returns the remaining output at the end of the input. */
    public byte[] end() throws UnreadableTextException {
        return transcode(withPending(EMPTY), true);
    }

    private byte[] withPending(byte[] piece) {
        if (pending.length == 0) {
            return piece;
        }
        byte[] joined = Arrays.copyOf(pending, pending.length + piece.length);
        System.arraycopy(piece, 0, joined, pending.length, piece.length);
        pending = EMPTY;
        return joined;
    }

    private byte[] transcode(byte[] bytes, boolean ended) throws UnreadableTextException {
        int start = 0;
        if (!started) {
            Optional<TextEncoding> found = TextEncoding.detect(bytes, bytes.length, ended);
            if (found.isEmpty()) {
                pending = bytes;
                return EMPTY;
            }
            begin(found.get());
            start = found.get().bomBytes();
        }
        if (decoder == null) {
            return start == 0 ? bytes : Arrays.copyOfRange(bytes, start, bytes.length);
        }
        return decode(decoder, ByteBuffer.wrap(bytes, start, bytes.length - start), ended);
    }

    private void begin(TextEncoding found) throws UnreadableTextException {
        started = true;
        boolean marked = found.bomBytes() > 0;
        if (!found.certain() && !knownToBeText && declared.isEmpty()) {
            throw new UnreadableTextException(
                    "it appears to be " + found.charset().name() + ", but has no byte-order mark");
        }
        boolean vague = declared.isEmpty()
                || declared.get().equals(StandardCharsets.UTF_16) // Either byte order.
                || (knownToBeText && declared.get().name().startsWith("UTF-"));
        Charset charset =
                marked || (vague && !found.certain()) ? found.charset() : declared.orElse(StandardCharsets.UTF_8);
        if (!isUtf8(charset)) {
            charsetName = charset.name();
            decoder = charset.newDecoder();
        }
    }

    private byte[] decode(CharsetDecoder from, ByteBuffer bytes, boolean ended) throws UnreadableTextException {
        CharBuffer text = CharBuffer.allocate((int) Math.ceil(bytes.remaining() * (double) from.maxCharsPerByte()) + 2);
        CoderResult result = from.decode(bytes, text, ended);
        if (result.isError()) {
            throw new UnreadableTextException("it is not valid " + charsetName + ", the expected encoding");
        }
        pending = remaining(bytes);
        try {
            return remaining(StandardCharsets.UTF_8.newEncoder().encode(text.flip()));
        } catch (CharacterCodingException halfCharacter) {
            throw new UnreadableTextException("it contains an incomplete " + charsetName + " character");
        }
    }

    private static byte[] remaining(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
