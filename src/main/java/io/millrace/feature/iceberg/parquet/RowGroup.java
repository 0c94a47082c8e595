package io.millrace.feature.iceberg.parquet;

/** The row count and size of the current row group, shared by its columns. Confined to its file. */
final class RowGroup {
    private int row;
    private long sizeBytes;

    /** Returns the number of complete rows, which is also the index of the current row. */
    int row() {
        return row;
    }

    /** Bytes that the columns hold in memory. */
    long sizeBytes() {
        return sizeBytes;
    }

    void grow(int bytes) {
        sizeBytes += bytes;
    }

    void endRow() {
        row++;
    }

    void clear() {
        row = 0;
        sizeBytes = 0;
    }
}
