package io.millrace.log.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/** Opens segment files. Tests use it to inject a full disk, torn writes or slow fsyncs. Thread-safe. */
public interface FileOpener {
    /** Opens files directly. */
    FileOpener SYSTEM = FileChannel::open;

    FileChannel open(Path path, OpenOption... options) throws IOException;
}
