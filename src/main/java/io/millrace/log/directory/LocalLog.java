package io.millrace.log.directory;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.wal.DetachedEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A log in a log directory, in any state. Immutable.
 *
 * @param topicId {@link TopicId#ZERO} if it is unknown
 * @param latestEpoch the latest leader epoch in the log; -1 if there is none, or the log cannot be opened
 */
public record LocalLog(
        TopicPartition name, Path directory, TopicId topicId, int latestEpoch, LogLifecycle.State state) {
    static LocalLog of(SetAsideLog log) {
        return new LocalLog(
                log.topicPartition(),
                log.directory(),
                log.topicId(),
                -1,
                DetachedEntries.areIn(log) ? LogLifecycle.State.DETACHED : LogLifecycle.State.SET_ASIDE);
    }

    public LocalLog withTopicId(TopicId id) {
        return new LocalLog(name, directory, id, latestEpoch, state);
    }

    public PartitionId partition() {
        return new PartitionId(topicId, name.partition());
    }

    /** Returns whether the directory has the name of its partition. */
    public boolean holdsName() {
        return state == LogLifecycle.State.OPEN || state == LogLifecycle.State.UNREADABLE;
    }

    boolean hasRecords() throws IOException {
        return Files.exists(directory) && LogFiles.recordBytes(directory) > 0;
    }
}
