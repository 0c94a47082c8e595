package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the state of groups and their committed offset in each partition. */
@Command(name = "describe", description = "Show the state and committed offsets of groups.")
final class GroupDescribeCommand implements Callable<Integer> {
    private static final String NOTHING = "-";
    private static final String UNKNOWN = "unknown";

    private final Console console;
    private final Clock clock;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "1..*", paramLabel = "group", description = "Group ID.")
    private List<String> groupIds = List.of();

    @Option(
            names = "--lag",
            description =
                    "Also show the lag of each partition, in records and as the age of the oldest unconsumed record.")
    private boolean lag;

    GroupDescribeCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        boolean complete = true;
        try (Groups groups = Groups.connect(client)) {
            for (ConsumerGroupDescription group : groups.describe(groupIds).values()) {
                printHeading(group);
                complete &= printOffsets(groups, group);
            }
        }
        if (!complete) {
            throw CommandFailure.failed("The lag of some partitions is unknown. See 'millrace cluster status'.");
        }
        return ExitCode.OK;
    }

    private void printHeading(ConsumerGroupDescription group) {
        String assignor = group.partitionAssignor().isEmpty() ? "" : ", assignor " + group.partitionAssignor();
        console.println("Group " + group.groupId() + ", " + group.type() + ", " + group.groupState() + ", "
                + DisplayFormat.count(group.members().size(), "member") + assignor + ", coordinator "
                + group.coordinator().idString());
    }

    /** Prints the table, and returns whether all of its values are known. */
    private boolean printOffsets(Groups groups, ConsumerGroupDescription group)
            throws InterruptedException, ExecutionException {
        SortedMap<TopicPartition, OffsetAndMetadata> committed = groups.committedOffsets(group.groupId());
        Map<TopicPartition, String> owners = Groups.owners(group);
        SortedMap<TopicPartition, String> partitions = Groups.byName();
        committed.keySet().forEach(partition -> partitions.put(partition, NOTHING));
        partitions.putAll(owners);
        Map<TopicPartition, Long> ends =
                lag ? groups.lastStableOffsets(partitions.keySet()) : Map.<TopicPartition, Long>of();
        UnreadAges.Unread unread = new UnreadAges(client).readFirstUnread(unread(committed, ends), ends);
        Table table = lag
                ? new Table("topic", "partition", "committed", "end", "lag", "seconds", "owner")
                : new Table("topic", "partition", "committed", "owner");
        long total = 0;
        for (Map.Entry<TopicPartition, String> entry : partitions.entrySet()) {
            TopicPartition partition = entry.getKey();
            @Nullable OffsetAndMetadata position = committed.get(partition);
            List<Object> cells = new ArrayList<>(
                    List.of(partition.topic(), partition.partition(), position == null ? NOTHING : position.offset()));
            if (lag && !ends.containsKey(partition)) {
                cells.addAll(List.of(UNKNOWN, UNKNOWN, UNKNOWN));
            } else if (lag) {
                long end = Groups.known(ends, partition);
                cells.add(end);
                long records = position == null || unread.emptyPartitions().contains(partition)
                        ? 0
                        : lag(position.offset(), end);
                cells.add(position == null ? NOTHING : records);
                cells.add(
                        position == null
                                ? NOTHING
                                : seconds(records, unread.timestampsMs().get(partition)));
                total += records;
            }
            cells.add(entry.getValue());
            table.row(cells.toArray());
        }
        table.print(console);
        int unknown = lag ? partitions.size() - ends.size() : 0;
        if (unknown > 0) {
            console.println("Total lag: unknown, at least " + DisplayFormat.count(total, "record")
                    + ". No leader responded for " + DisplayFormat.count(unknown, "partition") + ".");
        } else if (lag) {
            int uncommitted = partitions.size() - committed.size();
            console.println("Total lag: " + DisplayFormat.count(total, "record")
                    + (uncommitted > 0
                            ? ", not counting " + DisplayFormat.count(uncommitted, "partition")
                                    + " without a committed offset"
                            : ""));
        }
        return unknown == 0;
    }

    private static Map<TopicPartition, Long> unread(
            Map<TopicPartition, OffsetAndMetadata> committed, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> unread = new HashMap<>();
        committed.forEach((partition, position) -> {
            if (lag(position.offset(), ends.getOrDefault(partition, 0L)) > 0) {
                unread.put(partition, position.offset());
            }
        });
        return unread;
    }

    /** Returns the age of the first unconsumed record, or no value if it could not be read. */
    private Object seconds(long records, @Nullable Long timestampMs) {
        if (records == 0) {
            return 0;
        }
        return timestampMs == null ? NOTHING : Math.max(0, clock.nowMs() - timestampMs) / 1_000;
    }

    /** Never negative, although the commit may be newer than the end offset, which was fetched earlier. */
    static long lag(long committed, long endExclusive) {
        return Math.max(0, endExclusive - committed);
    }
}
