package io.millrace.metadata;

/**
 * What the leader of a restored partition needs to know about the latest restore. Immutable.
 *
 * @param deletedEpoch the leader epoch in which the partition was deleted
 * @param endOffset its end offset at the restore; {@link Long#MAX_VALUE} if the version that restored it did not record that
 * @param renameOffset the records below this offset were written under another topic name
 * @param transactionsContinue whether 1.0.0-rc1 has restored it and let its open transactions continue
 * @param outcomes the transaction outcomes that 1.0.0-rc1 has recorded
 */
public record RestoredPartition(
        int deletedEpoch, long endOffset, long renameOffset, boolean transactionsContinue, SkippedMarkers outcomes) {}
