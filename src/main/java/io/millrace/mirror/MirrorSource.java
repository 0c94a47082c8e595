package io.millrace.mirror;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.mirror.compare.OffsetRange;
import io.millrace.mirror.compare.RecordChecksum;
import io.millrace.quota.QuotaChange;
import io.millrace.security.access.AccessRule;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Another cluster, reached by one link. Thread-safe in every implementation; futures complete on the caller's context and fail with a
 * {@link SourceTrouble} that says for a person what is wrong.
 */
public interface MirrorSource {
    /** Its topics that a filter takes, without those that a cluster keeps for itself. */
    Future<List<FoundTopic>> topics(Predicate<String> names);

    /** Those of these topics that the source confirms not to have. A topic that the link may not describe is not among them. */
    Future<Set<String>> absent(List<String> topics);

    /** Bytes of one replica of each of these topics, where the source tells. */
    Future<Map<String, Long>> sizes(List<String> topics);

    /** The groups that it has. */
    Future<List<FoundGroup>> groups();

    /** Committed offsets by partition; for a share group, the first record that is not acknowledged. */
    Future<PerGroup<Map<TopicPartition, FoundPosition>>> offsets(List<FoundGroup> groups);

    /** Whether each group has members. */
    Future<PerGroup<Boolean>> active(List<FoundGroup> groups);

    /** The configs that are set on groups, including groups that have configs and do not exist yet. */
    Future<PerGroup<Map<String, String>>> groupConfigs(Predicate<String> names);

    /** Names of its users who have passwords; empty where it does not tell. */
    Future<List<String>> users();

    /** Its access rules, without those of kinds that are not known here. */
    Future<List<AccessRule>> rules();

    /** Whether {@link #rules} failed because the source has no authorizer, and so no ACLs. */
    boolean hasNoAuthorizer(Throwable failure);

    /** Its quotas of clients. */
    Future<List<QuotaChange>> quotas();

    /** Where the logs of partitions end for consumers. */
    Future<Map<TopicPartition, Long>> ends(List<TopicPartition> partitions);

    /** The last stable offsets of partitions. */
    Future<Map<TopicPartition, Long>> stableEnds(List<TopicPartition> partitions);

    /** The offset of the first committed record in each range that has one. No range may end after the last stable offset. */
    Future<Map<TopicPartition, Long>> firstCommitted(Map<TopicPartition, OffsetRange> ranges);

    /** The committed offsets of {@code mirror back}, once none is pending in a transaction; empty if the link may not describe them. */
    Future<Map<TopicPartition, FoundPosition>> wayBackProgress();

    /** The log start offsets of partitions. */
    Future<Map<TopicPartition, Long>> starts(List<TopicPartition> partitions);

    /** Checksums of the records in a range of each partition. Partitions that could not be read in time are missing. */
    Future<Map<TopicPartition, List<RecordChecksum>>> checksums(Map<TopicPartition, OffsetRange> ranges);

    /** Pauses or throttles the fetches of this node; {@link MirrorOptions#UNTHROTTLED} for no throttle. */
    void limit(boolean paused, long maxBytesPerSecond);

    /** Up to where these logs of this cluster and those there have the same records. */
    Future<Map<TopicPartition, Long>> sharedEnds(Map<TopicPartition, LogTip> here);

    /** Fetches for a partition from now on. */
    void follow(MirroredPartition partition);

    /** Fetches no more for it; what is under way is dropped. */
    void leave(MirroredPartition partition);

    /** Whether nobody wants anything of it any more, so that what fails now is no trouble. */
    boolean isClosed();

    /** Ends all connections. */
    void close();

    /**
     * A topic there. Immutable.
     *
     * @param settings in force, by Kafka's names; empty when they may not be seen
     * @param explicit the keys that are set on the topic itself
     */
    record FoundTopic(
            TopicId id,
            String name,
            int partitions,
            int replicationFactor,
            Map<String, String> settings,
            Set<String> explicit) {}

    /**
     * A group there. Immutable.
     *
     * @param kind Kafka's word: consumer, classic, share or streams
     * @param active whether it has members; empty before Kafka 2.6, which does not list that
     */
    record FoundGroup(String id, String kind, Optional<Boolean> active) {
        public boolean isShare() {
            return kind.equals("share");
        }
    }

    /**
     * The results of one request for many groups, of which each can fail alone. Immutable.
     *
     * @param failed the error message by group
     */
    record PerGroup<T>(Map<String, T> found, Map<String, String> failed) {}

    /** Where a group stands in a partition there. Immutable. */
    record FoundPosition(long offset, int leaderEpoch, String metadata) {}
}
