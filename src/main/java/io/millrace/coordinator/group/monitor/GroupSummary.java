package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lag of a group by topic, as of its latest check. It is kept for every group, so it is compact. Immutable.
 *
 * <p>Only {@linkplain TrackedGroups tracked} groups have the lag of their partitions.
 */
public final class GroupSummary {

    // The columns of a topic in {@code numbers}.
    private static final int LAG = 0;
    private static final int LAG_MS = 1;
    private static final int COMMITTED = 2;
    private static final int UNKNOWN_PARTITIONS = 3;
    private static final int COLUMNS = 4;

    private static final long NOTHING_COMMITTED = Long.MIN_VALUE;

    private final String groupId;
    private final String state;
    private final String type;
    private final int members;
    private final String[] topics;
    private final long[] numbers;
    private final List<PartitionSummary> partitions;

    /**
     * A group's lag across all partitions of a topic.
     *
     * @param lagMs the age of the oldest unconsumed record
     * @param committed the sum of the committed offsets, or empty if there are none
     * @param lagKnown false if a leader did not respond; the lag then covers only the other partitions
     */
    public record TopicSummary(String topic, long lag, long lagMs, OptionalLong committed, boolean lagKnown) {}

    /** A partition that has a committed offset. */
    public record PartitionSummary(TopicPartition partition, long lag, long lagMs, long committed, boolean lagKnown) {}

    private GroupSummary(
            String groupId,
            String state,
            String type,
            int members,
            String[] topics,
            long[] numbers,
            List<PartitionSummary> partitions) {
        this.groupId = groupId;
        this.state = state;
        this.type = type;
        this.members = members;
        this.topics = topics;
        this.numbers = numbers;
        this.partitions = partitions;
    }

    /** Summarizes a group, including its partitions. */
    public static GroupSummary of(GroupLag group) {
        Map<String, Integer> rows = new LinkedHashMap<>();
        group.partitions()
                .forEach(partition -> rows.putIfAbsent(partition.partition().topic(), rows.size()));
        long[] numbers = new long[rows.size() * COLUMNS];
        rows.values().forEach(row -> numbers[row * COLUMNS + COMMITTED] = NOTHING_COMMITTED);
        List<PartitionSummary> partitions = new ArrayList<>();
        for (PartitionLag partition : group.partitions()) {
            if (partition.committed().isPresent()) {
                PartitionSummary one = new PartitionSummary(
                        partition.partition(),
                        partition.lag().orElse(0L),
                        partition.lagMs().orElse(0L),
                        partition.committed().get(),
                        partition.lag().isPresent());
                partitions.add(one);
                int at = Objects.requireNonNull(rows.get(one.partition().topic())) * COLUMNS;
                numbers[at + LAG] += one.lag();
                numbers[at + LAG_MS] = Math.max(numbers[at + LAG_MS], one.lagMs());
                numbers[at + UNKNOWN_PARTITIONS] += one.lagKnown() ? 0 : 1;
                long before = numbers[at + COMMITTED];
                numbers[at + COMMITTED] = (before == NOTHING_COMMITTED ? 0 : before) + one.committed();
            }
        }
        GroupView view = group.view();
        return new GroupSummary(
                view.groupId(),
                view.state(),
                view.type(),
                view.members().size(),
                rows.keySet().toArray(String[]::new),
                numbers,
                List.copyOf(partitions));
    }

    GroupSummary withoutPartitions() {
        return new GroupSummary(groupId, state, type, members, topics, numbers, List.of());
    }

    public String groupId() {
        return groupId;
    }

    public String state() {
        return state;
    }

    public String type() {
        return type;
    }

    /** False for a share group, which commits no offsets: only the leaders of its partitions know its lag. */
    public boolean hasLag() {
        return hasLag(type);
    }

    static boolean hasLag(String groupType) {
        return !groupType.equalsIgnoreCase("share");
    }

    public int members() {
        return members;
    }

    /** Returns the lag in records in the matching topics. */
    public long lag(Predicate<String> ofTopics) {
        long lag = 0;
        for (int row = 0; row < topics.length; row++) {
            lag += ofTopics.test(topics[row]) ? numbers[row * COLUMNS + LAG] : 0;
        }
        return lag;
    }

    /** Returns the age of the oldest unconsumed record in the matching topics. */
    public long lagMs(Predicate<String> ofTopics) {
        long lagMs = 0;
        for (int row = 0; row < topics.length; row++) {
            lagMs = Math.max(lagMs, ofTopics.test(topics[row]) ? numbers[row * COLUMNS + LAG_MS] : 0);
        }
        return lagMs;
    }

    /** The topics that the group has committed, is assigned or subscribes to. */
    public Stream<TopicSummary> topics() {
        return IntStream.range(0, topics.length).mapToObj(this::topicAt);
    }

    public Optional<TopicSummary> topic(String name) {
        int row = Arrays.asList(topics).indexOf(name);
        return row < 0 ? Optional.empty() : Optional.of(topicAt(row));
    }

    private TopicSummary topicAt(int row) {
        long committed = numbers[row * COLUMNS + COMMITTED];
        return new TopicSummary(
                topics[row],
                numbers[row * COLUMNS + LAG],
                numbers[row * COLUMNS + LAG_MS],
                committed == NOTHING_COMMITTED ? OptionalLong.empty() : OptionalLong.of(committed),
                numbers[row * COLUMNS + UNKNOWN_PARTITIONS] == 0);
    }

    /** Empty for a group that is not tracked. */
    public List<PartitionSummary> partitions() {
        return partitions;
    }
}
