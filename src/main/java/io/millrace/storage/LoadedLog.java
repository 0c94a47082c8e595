package io.millrace.storage;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.storage.producer.ProducerStateManager;
import io.millrace.storage.segment.LogSegments;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A log that was loaded from disk, recovered if necessary, and is fully durable. Handed over once, to its {@link
 * PartitionLog}.
 *
 * @param firstMissing the first offset that the log has lost; normally empty
 */
record LoadedLog(
        TopicPartition topicPartition,
        TopicId topicId,
        Path directory,
        LogSegments segments,
        LeaderEpochCache epochs,
        ProducerStateManager producers,
        long logStartOffset,
        LogPosition logEnd,
        OptionalLong firstMissing) {}
