package io.millrace.log.file;

import io.millrace.common.file.PortableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Tracks fsync failures of one of a log's small files. After a failed fsync the kernel may drop the dirty pages and
 * report success for the next one. No fsync therefore counts until the owner has rewritten the content from memory.
 *
 * <p>Any thread may fsync. The partition's owner rewrites the file before it prepares the next flush.
 */
public final class FsyncFailureGuard {
    private volatile @Nullable IOException failure;

    /** Writes a file's whole content. */
    public interface ContentWriter {
        void write() throws IOException;
    }

    /** Blocks until the content is durable. */
    public void fsync(FileOpener opener, Path file) throws IOException {
        IOException before = failure;
        if (before != null) {
            throw new IOException(file + " failed to fsync and has not been rewritten yet", before);
        }
        try (FileChannel channel = opener.open(file, PortableFiles.fsyncAccess(file))) {
            channel.force(true);
        } catch (IOException failed) {
            failure = failed;
            throw failed;
        }
    }

    /** Records that the file lacks content, as it may after a failed fsync. */
    public void onWriteFailed(IOException cause) {
        failure = cause;
    }

    /** Rewrites the content if an fsync has failed. If the rewrite also fails, the next fsync reports it. */
    public void restore(ContentWriter content) {
        if (failure != null) {
            try {
                content.write();
                failure = null;
            } catch (IOException failed) {
                failure = failed;
            }
        }
    }
}
