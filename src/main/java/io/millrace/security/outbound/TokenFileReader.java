package io.millrace.security.outbound;

import io.millrace.common.Secret;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.common.text.TextFile;
import io.millrace.common.text.Whitespace;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the bearer token of one service from a file. Failures are {@link OutboundException}s. Confined to one context. */
public final class TokenFileReader {
    private static final int MAX_BYTES = 64 << 10;

    private final Vertx vertx;
    private final int timeoutMs;
    private Future<Secret> lastRead = Future.succeededFuture(Secret.NONE);

    public TokenFileReader(Vertx vertx, int timeoutMs) {
        this.vertx = vertx;
        this.timeoutMs = timeoutMs;
    }

    /** Reads a token file, which its owner may replace at any time. A read that hangs is joined, so it blocks only one thread. */
    public Future<Secret> read(Path file) {
        if (lastRead.isComplete()) {
            lastRead = vertx.executeBlocking(() -> readToken(file), false);
        }
        return lastRead.timeout(timeoutMs, TimeUnit.MILLISECONDS)
                .recover(failed -> Future.failedFuture(
                        failed instanceof TimeoutException
                                ? new OutboundException("reading the token file " + file + " timed out")
                                : failed));
    }

    private static Secret readToken(Path file) {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new OutboundException("the token file " + file + " exceeds " + MAX_BYTES + " bytes");
            }
            text = Whitespace.strip(TextFile.decode(bytes, "the file"));
        } catch (IOException unreadable) {
            throw new OutboundException(
                    "the token file " + file + " cannot be read (" + FileErrorMessages.describe(unreadable) + ")");
        }
        if (text.isEmpty()) {
            throw new OutboundException("the token file " + file + " is empty", true); // It may be half written.
        }
        if (!text.matches("[ -~]+")) {
            throw new OutboundException("the token file " + file + " must contain one line of ASCII text");
        }
        return Secret.of(text);
    }
}
