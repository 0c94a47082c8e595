package io.millrace.feature.iceberg.http;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.files.FilePart;
import io.vertx.core.Future;
import java.nio.ByteBuffer;

/** A source of a file's bytes, read in chunks. */
@FunctionalInterface
interface FileSource {
    /** Reads at most {@code maxBytes}, starting at a position. */
    Future<Outcome<FilePart>> read(long position, int maxBytes);

    /** Returns a source backed by a buffer. */
    static FileSource of(ByteBuffer bytes) {
        return (position, maxBytes) -> {
            int from = (int) Math.min(position, bytes.limit());
            int length = Math.min(maxBytes, bytes.limit() - from);
            return Future.succeededFuture(Outcome.done(new FilePart(bytes.limit(), bytes.slice(from, length))));
        };
    }
}
