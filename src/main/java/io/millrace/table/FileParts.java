package io.millrace.table;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads parts of a table's files, on whichever node they are stored. May block. */
@FunctionalInterface
public interface FileParts {
    /** Returns exactly {@code length} bytes. */
    ByteBuffer read(String name, long position, int length) throws IOException;
}
