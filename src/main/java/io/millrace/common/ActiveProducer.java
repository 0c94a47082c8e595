package io.millrace.common;

/**
 * The state of one producer in a log, used to find hanging transactions. Immutable.
 *
 * @param lastSequence last sequence number of its last batch, or -1
 * @param lastTimestampMs largest timestamp of its last batch or marker, or -1
 * @param coordinatorEpoch coordinator epoch of the last marker, or -1
 * @param transactionFirstOffset first offset of its open transaction, or -1
 */
public record ActiveProducer(
        long producerId,
        short producerEpoch,
        int lastSequence,
        long lastTimestampMs,
        int coordinatorEpoch,
        long transactionFirstOffset) {}
