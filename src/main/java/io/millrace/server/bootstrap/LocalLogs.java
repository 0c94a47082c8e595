package io.millrace.server.bootstrap;

import io.millrace.common.KeptLog;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.directory.KeptLogs;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.RecoveredLogs;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.startup.LogAdoption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The logs in a broker's online directories. A startup describes the logs that it has loaded, and {@code millrace inspect} the files.
 * Immutable.
 *
 * @param all the logs in every state
 * @param readable the contents of the open logs, and of the kept logs that will be opened
 * @param checkpointed tests whether a checkpoint file lists a partition
 */
public record LocalLogs(
        String clusterId,
        List<Path> online,
        List<LocalLog> all,
        Map<TopicPartition, Log> readable,
        Predicate<TopicPartition> unreadable,
        Predicate<TopicPartition> checkpointed) {
    /**
     * One log.
     *
     * @param lastRecordEpoch -1 if it has no records
     * @param firstMissing see {@link MissingRecordsMarker}
     * @param highestProducerId -1 if there is none, or it is unknown
     * @param recovered see {@link RecoveredLogs}
     */
    public record Log(
            TopicId topicId,
            Path logDirectory,
            long endOffset,
            long sizeBytes,
            int lastRecordEpoch,
            OptionalLong firstMissing,
            long highestProducerId,
            boolean recovered) {
        Log withTopicId(TopicId id) {
            return new Log(
                    id,
                    logDirectory,
                    endOffset,
                    sizeBytes,
                    lastRecordEpoch,
                    firstMissing,
                    highestProducerId,
                    recovered);
        }
    }

    static LocalLogs of(LogManager logs, ClusterImage image) throws IOException {
        Map<TopicPartition, Log> readable = new HashMap<>();
        for (PartitionLog log : logs.logs()) {
            OptionalLong marked = MissingRecordsMarker.read(log.directory());
            readable.put(
                    log.topicPartition(),
                    new Log(
                            log.topicId(),
                            FileReplacement.directoryOf(log.directory()),
                            log.logEnd().offset(),
                            log.sizeBytes(),
                            log.lastRecordEpoch(),
                            marked.isPresent() ? marked : log.firstMissing(),
                            log.producers().highestProducerId(),
                            !log.topicId().equals(TopicId.ZERO) && RecoveredLogs.awaitsTopic(log.directory())));
        }
        KeptLogs kept = logs.disposal().kept();
        for (KeptLogs.Entry entry : kept.all()) {
            // The log of a restored topic may have to wait for disk space or for its name. It is not lost.
            if (image.topic(entry.log().partition().topicId()).isPresent()
                    && kept.check(entry).filter(KeptLog::intact).isPresent()) {
                addIfRestored(readable, entry, image);
            }
        }
        return new LocalLogs(
                logs.clusterId(),
                logs.onlineDirectories(),
                logs.disposal().all(),
                readable,
                logs::isUnreadable,
                logs::wasCheckpointed);
    }

    public static void addIfRestored(Map<TopicPartition, Log> readable, KeptLogs.Entry entry, ClusterImage image) {
        KeptLog log = entry.log();
        image.topic(log.partition().topicId())
                .ifPresent(topic -> readable.merge(
                        new TopicPartition(topic.name(), log.partition().partition()),
                        new Log(
                                topic.id(),
                                FileReplacement.directoryOf(entry.directory()),
                                log.endOffset(),
                                log.sizeBytes(),
                                log.lastEpoch(),
                                OptionalLong.empty(),
                                -1,
                                false),
                        (open, closed) -> open.topicId().equals(topic.id()) ? open : closed));
    }

    /** Gives each open log without a topic ID that of the topic with its name, if it belongs to that topic. */
    LocalLogs identified(ClusterImage image, BiPredicate<LocalLog, TopicRegistration> belongsTo) {
        List<LocalLog> withIds = new ArrayList<>();
        Map<TopicPartition, Log> contents = new HashMap<>(readable);
        for (LocalLog log : all) {
            Optional<TopicId> id = image.topic(log.name().topic())
                    .filter(topic -> log.state() == LogLifecycle.State.OPEN
                            && log.topicId().equals(TopicId.ZERO)
                            && belongsTo.test(log, topic))
                    .map(TopicRegistration::id);
            withIds.add(id.map(log::withTopicId).orElse(log));
            id.ifPresent(found -> contents.computeIfPresent(log.name(), (name, content) -> content.withTopicId(found)));
        }
        return new LocalLogs(clusterId, online, withIds, contents, unreadable, checkpointed);
    }

    /** Returns open logs, as the metadata decisions take them. */
    List<LogAdoption.FoundLog> found(Predicate<Log> selected) {
        List<LogAdoption.FoundLog> found = new ArrayList<>();
        for (LocalLog log : all) {
            Log content = readable.get(log.name());
            if (log.state() == LogLifecycle.State.OPEN && content != null && selected.test(content)) {
                found.add(new LogAdoption.FoundLog(
                        log.topicId(),
                        log.name().topic(),
                        log.name().partition(),
                        log.latestEpoch(),
                        content.highestProducerId(),
                        content.endOffset()));
            }
        }
        return found;
    }
}
