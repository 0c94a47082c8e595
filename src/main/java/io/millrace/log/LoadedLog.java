package io.millrace.log;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.segment.LogSegments;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A log that was loaded from disk, recovered if necessary, and is fully durable. Handed over once, to its {@link
 * PartitionLog}.
 *
 * @param firstMissing the first offset that the log has lost; normally empty
 */
public record LoadedLog(
        TopicPartition topicPartition,
        TopicId topicId,
        Path directory,
        LogSegments segments,
        LeaderEpochCache epochs,
        ProducerStateManager producers,
        long logStartOffset,
        LogPosition logEnd,
        OptionalLong firstMissing) {}
