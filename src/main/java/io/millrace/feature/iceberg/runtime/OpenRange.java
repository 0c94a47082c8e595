package io.millrace.feature.iceberg.runtime;

/**
 * The offsets from a partition's last stable offset to its high watermark. Empty if no transaction is open. Immutable.
 */
record OpenRange(int partition, long fromInclusive, long toExclusive) {
    long records() {
        return Math.max(0, toExclusive - fromInclusive);
    }
}
