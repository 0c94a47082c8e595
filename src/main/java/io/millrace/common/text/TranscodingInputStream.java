package io.millrace.common.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** An input stream that transcodes text to UTF-8. Not thread-safe. */
public final class TranscodingInputStream extends InputStream {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final byte[] EMPTY = {};

    private final InputStream source;
    private final Utf8Transcoder transcoder;
    private byte[] ready = EMPTY;
    private int position;
    private boolean ended;

    public TranscodingInputStream(InputStream source, Utf8Transcoder transcoder) {
        this.source = source;
        this.transcoder = transcoder;
    }

    @Override
    public int read() throws IOException {
        return fill() ? ready[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (position == ready.length && !ended && transcoder.isPassingThrough()) {
            int count = source.read(target, offset, length);
            ended = count < 0;
            return count;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, ready.length - position);
        System.arraycopy(ready, position, target, offset, count);
        position += count;
        return count;
    }

    /** Blocks until a byte is available. Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        while (position == ready.length && !ended) {
            byte[] piece = new byte[CHUNK_BYTES];
            int count = source.read(piece);
            ended = count < 0;
            ready = ended ? transcoder.end() : transcoder.next(Arrays.copyOf(piece, count));
            position = 0;
        }
        return position < ready.length;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
