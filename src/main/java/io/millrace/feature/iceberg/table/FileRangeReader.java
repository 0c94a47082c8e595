package io.millrace.feature.iceberg.table;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads byte ranges of a table's files from whichever broker stores them. May block. */
@FunctionalInterface
public interface FileRangeReader {
    /** Returns exactly {@code length} bytes. */
    ByteBuffer read(String name, long position, int length) throws IOException;
}
