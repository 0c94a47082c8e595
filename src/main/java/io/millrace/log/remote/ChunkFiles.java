package io.millrace.log.remote;

import io.millrace.log.file.OpenFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Creates the cache files of tiered storage within the broker's limit on open files. Thread-safe. */
public final class ChunkFiles {
    private final OpenFiles files;

    public ChunkFiles(OpenFiles files) {
        this.files = files;
    }

    /** See {@link CachedRemoteChunk#write}. */
    public CachedRemoteChunk write(Path path, ByteBuffer bytes, String what) throws IOException {
        return CachedRemoteChunk.write(files, path, bytes, what);
    }
}
