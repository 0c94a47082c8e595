package io.millrace.feature.iceberg.runtime;

/** The offsets of a partition that are planned for the next commit. Immutable. */
record PlannedRange(int partition, long fromInclusive, long toExclusive) {}
