package io.millrace.partition.transaction;

/**
 * A request to verify that a partition belongs to a producer's ongoing transaction. Immutable.
 *
 * @param attempt distinguishes the requests of one partition; only the result of the latest request for a producer
 *     counts
 */
public record VerificationRequest(long producerId, short producerEpoch, long attempt) {}
