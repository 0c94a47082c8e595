package io.millrace.bench.comparison;

/**
 * The result of one round against one cluster. Immutable.
 *
 * @param records the records that were acknowledged or, for a load with consumers, delivered
 * @param cpuSeconds the user and system time of all brokers of the cluster
 */
record Measurement(long records, double seconds, double cpuSeconds, long p50Nanos, long p99Nanos) {}
