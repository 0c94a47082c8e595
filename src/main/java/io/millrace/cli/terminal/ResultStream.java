package io.millrace.cli.terminal;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Standard output. It keeps the cause of a failed write, which a {@link java.io.PrintStream} discards. Thread-safe. */
final class ResultStream extends OutputStream {
    private final FileOutputStream target;
    private volatile Optional<IOException> failure = Optional.empty();

    ResultStream(FileOutputStream target) {
        this.target = target;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            target.write(bytes, offset, length);
        } catch (IOException failed) {
            failure = Optional.of(failed);
            throw failed;
        }
    }

    /** Returns why a file is incomplete. A pipe whose reader has left, as {@code head} does, is not a failure. */
    Optional<IOException> fileFailure() {
        return failure.filter(failed -> isFile());
    }

    /** The message of a failure depends on the locale, but only a file has a position. */
    private boolean isFile() {
        try {
            return target.getChannel().position() >= 0;
        } catch (IOException notSeekable) {
            return false;
        }
    }
}
