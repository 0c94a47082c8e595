package io.millrace.feature.iceberg.files;

import java.nio.ByteBuffer;

/**
 * A byte range of a data file. Effectively immutable.
 *
 * @param sizeBytes the size of the whole file
 */
public record FilePart(long sizeBytes, ByteBuffer bytes) {}
