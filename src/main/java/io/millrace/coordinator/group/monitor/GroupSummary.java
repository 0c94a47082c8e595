package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    private static final int ASSUMED_LAG = 4;
    private static final int COLUMNS = 5;

    private static final long NOTHING_COMMITTED = Long.MIN_VALUE;

    private final String groupId;
    private final String state;
    private final String type;
    private final int members;
    private final String[] topics;
    private final long[] numbers;
    private final Health[] healthByTopic;
    private final boolean rebalanceBlocked;
    private final List<PartitionSummary> partitions;

    /**
     * A group's lag across all partitions of a topic.
     *
     * @param lagMs the age of the oldest unconsumed record
     * @param committed the sum of the committed offsets, or empty if there are none
     * @param lagKnown false if a leader did not respond; the lag then covers only the other partitions
     * @param assumedLag the part of the lag that is {@linkplain PartitionLag#isLagAssumed only an upper bound}
     */
    public record TopicSummary(
            String topic, long lag, long lagMs, OptionalLong committed, boolean lagKnown, long assumedLag) {}

    /**
     * A group's lag in one partition.
     *
     * @param committed -1 if there is no committed offset
     * @param lagKnown false if the lag is unknown or only an upper bound
     */
    public record PartitionSummary(
            TopicPartition partition,
            long lag,
            long lagMs,
            long committed,
            boolean lagKnown,
            Optional<StartOffset> start,
            Health health) {

        private static PartitionSummary of(PartitionLag partition) {
            return new PartitionSummary(
                    partition.partition(),
                    partition.lag().orElse(0L),
                    partition.lagMs().orElse(0L),
                    partition.committed().orElse(-1L),
                    partition.isLagKnown() && !partition.isLagAssumed(),
                    partition.start(),
                    partition.health());
        }
    }

    private GroupSummary(GroupLag group) {
        GroupView view = group.view();
        Map<String, Integer> rows = new LinkedHashMap<>();
        group.partitions()
                .forEach(partition -> rows.putIfAbsent(partition.partition().topic(), rows.size()));
        this.groupId = view.groupId();
        this.state = view.state();
        this.type = view.type();
        this.members = view.members().size();
        this.topics = rows.keySet().toArray(String[]::new);
        this.numbers = new long[rows.size() * COLUMNS];
        this.healthByTopic = new Health[rows.size()];
        this.rebalanceBlocked = group.rebalanceBlocked();
        this.partitions = group.partitions().stream().map(PartitionSummary::of).toList();
        Arrays.fill(healthByTopic, Health.KEEPING_UP);
        rows.values().forEach(row -> numbers[row * COLUMNS + COMMITTED] = NOTHING_COMMITTED);
        group.partitions()
                .forEach(partition -> add(
                        Objects.requireNonNull(rows.get(partition.partition().topic())), partition));
    }

    private GroupSummary(GroupSummary totals, List<PartitionSummary> partitions) {
        this.groupId = totals.groupId;
        this.state = totals.state;
        this.type = totals.type;
        this.members = totals.members;
        this.topics = totals.topics;
        this.numbers = totals.numbers;
        this.healthByTopic = totals.healthByTopic;
        this.rebalanceBlocked = totals.rebalanceBlocked;
        this.partitions = partitions;
    }

    private void add(int row, PartitionLag partition) {
        int at = row * COLUMNS;
        long lag = partition.lag().orElse(0L);
        numbers[at + LAG] += lag;
        numbers[at + ASSUMED_LAG] += partition.isLagAssumed() ? lag : 0;
        numbers[at + LAG_MS] = Math.max(numbers[at + LAG_MS], partition.lagMs().orElse(0L));
        numbers[at + UNKNOWN_PARTITIONS] += partition.isLagKnown() ? 0 : 1;
        long before = numbers[at + COMMITTED];
        partition
                .committed()
                .ifPresent(offset -> numbers[at + COMMITTED] = (before == NOTHING_COMMITTED ? 0 : before) + offset);
        healthByTopic[row] = Health.worse(healthByTopic[row], partition.health());
    }

    /** Summarizes a group, including its partitions. */
    public static GroupSummary of(GroupLag group) {
        return new GroupSummary(group);
    }

    GroupSummary withoutPartitions() {
        return new GroupSummary(this, List.of());
    }

    /** Returns a later check of this tracked group, with the health of this one. */
    GroupLag copyHealthTo(GroupLag later) {
        Map<TopicPartition, Health> known =
                partitions.stream().collect(Collectors.toMap(PartitionSummary::partition, PartitionSummary::health));
        return later.withHealth(
                rebalanceBlocked && later.view().members().stream().anyMatch(MemberView::blocksRebalance),
                each -> each.isLagKnown() ? known.getOrDefault(each.partition(), Health.UNKNOWN) : Health.UNKNOWN);
    }

    /** Returns the health of the worst partition in the matching topics. */
    public Health health(Predicate<String> ofTopics) {
        boolean allHidden = topics.length > 0 && Arrays.stream(topics).noneMatch(ofTopics);
        Health worst = Health.ofMembership(rebalanceBlocked, allHidden);
        for (int row = 0; row < topics.length; row++) {
            worst = ofTopics.test(topics[row]) ? Health.worse(worst, healthByTopic[row]) : worst;
        }
        return worst;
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

    public boolean isShare() {
        return type.equalsIgnoreCase("share");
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
                numbers[row * COLUMNS + UNKNOWN_PARTITIONS] == 0,
                numbers[row * COLUMNS + ASSUMED_LAG]);
    }

    /** Empty for a group that is not tracked. */
    public List<PartitionSummary> partitions() {
        return partitions;
    }
}
