package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the state of groups and their committed offset in each partition. */
@Command(name = "describe", description = "Show the state and committed offsets of groups.")
final class GroupDescribeCommand implements Callable<Integer> {
    record Result(List<Described> groups) {}

    record Described(
            String groupId,
            String type,
            String state,
            int members,
            String assignor,
            int coordinator,
            @Nullable Long lag,
            List<GroupOffsets.Partition> partitions,
            List<GroupOffsets.Overtaken> overtaken) {}

    private final Console console;
    private final Clock clock;

    @Mixin
    private JsonOption json = new JsonOption();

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
        List<Described> described = new ArrayList<>();
        try (Groups groups = Groups.connect(client)) {
            GroupOffsets offsets = new GroupOffsets(groups, client, clock);
            for (ConsumerGroupDescription group : groups.describe(groupIds).values()) {
                List<GroupOffsets.Partition> partitions = offsets.read(group, lag);
                described.add(new Described(
                        group.groupId(),
                        group.type().toString(),
                        group.groupState().toString(),
                        group.members().size(),
                        group.partitionAssignor(),
                        group.coordinator().id(),
                        lag ? GroupOffsets.totalLag(partitions) : null,
                        partitions,
                        offsets.overtaken(group, partitions)));
            }
        }
        json.print(console, new Result(described), result -> result.groups().forEach(this::print));
        if (lag && described.stream().anyMatch(group -> group.lag() == null)) {
            throw CommandFailure.failed("The lag of some partitions is unknown. See 'millrace cluster status'.");
        }
        return ExitCode.OK;
    }

    private void print(Described group) {
        String assignor = group.assignor().isEmpty() ? "" : ", assignor " + group.assignor();
        console.println("Group " + group.groupId() + ", " + group.type() + ", " + group.state() + ", "
                + DisplayFormat.count(group.members(), "member") + assignor + ", coordinator " + group.coordinator());
        Table table = lag
                ? new Table("topic", "partition", "committed", "end", "lag", "seconds", "owner")
                : new Table("topic", "partition", "committed", "owner");
        for (GroupOffsets.Partition each : group.partitions()) {
            List<Object> cells =
                    new ArrayList<>(List.of(each.topic(), each.partition(), Cells.orDash(each.committedOffset())));
            if (lag) {
                Long seconds = each.lagMs() == null ? null : each.lagMs() / 1_000;
                cells.addAll(List.of(
                        Cells.orUnknown(each.endOffset()),
                        Cells.orUnknown(each.lag()),
                        each.lag() == null ? Cells.orUnknown(seconds) : Cells.orDash(seconds)));
            }
            cells.add(Cells.orDash(each.owner()));
            table.row(cells.toArray());
        }
        table.print(console);
        if (lag) {
            console.println("Total lag: " + total(group));
        }
        for (GroupOffsets.Overtaken each : group.overtaken()) {
            console.println("The committed offset of " + each.topic() + "-" + each.partition()
                    + " is before the earliest offset, " + each.earliestOffset()
                    + ". A consumer with auto.offset.reset=latest, the default, would skip "
                    + DisplayFormat.count(each.wouldSkip(), "retained record") + ".");
        }
        if (group.overtaken().stream().anyMatch(each -> each.wouldSkip() > 0)) {
            console.println(
                    "To read them, run 'millrace group reset-offsets' with '--to earliest' on these partitions.");
        }
    }

    private static String total(Described group) {
        String records = DisplayFormat.count(GroupOffsets.knownLag(group.partitions()), "record");
        long unknown =
                group.partitions().stream().filter(each -> each.lag() == null).count();
        if (unknown > 0) {
            return "unknown, at least " + records + ". No leader responded for "
                    + DisplayFormat.count(unknown, "partition") + ".";
        }
        long uncommitted = GroupOffsets.knownLag(group.partitions().stream()
                .filter(each -> each.committedOffset() == null)
                .toList());
        return uncommitted == 0
                ? records
                : records + ", including all " + DisplayFormat.count(uncommitted, "record")
                        + " of partitions without a committed offset."
                        + " 'millrace group health' excludes those that auto.offset.reset skipped.";
    }
}
