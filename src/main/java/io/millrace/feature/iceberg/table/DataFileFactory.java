package io.millrace.feature.iceberg.table;

import java.io.IOException;
import java.io.OutputStream;

/** Creates a table's new files. Names are random, so no file is ever written twice. */
@FunctionalInterface
public interface DataFileFactory {
    /**
     * Creates a file, which is complete once its stream is closed. Files that are never committed are cleaned up
     * separately.
     */
    NewFile create() throws IOException;

    /**
     * A file that is open for writing.
     *
     * @param name identifies the file in {@link DataFile}
     */
    record NewFile(String name, OutputStream bytes) {}
}
