package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.StartPosition;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExecuteOption;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.InstantText;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import io.millrace.service.reset.ResetPlan;
import io.millrace.service.reset.ResetPlan.Change;
import io.millrace.service.reset.ResetTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Resets the committed offsets of an empty group. Shows the plan, and executes it only on request. */
@Command(
        name = "reset-offsets",
        description = {
            "Reset the committed offsets of a group. The group must have no active members.",
            "Shows the plan, and changes nothing unless you add --execute."
        })
final class GroupResetOffsetsCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "group", description = "Group ID.")
    private String groupId = "";

    @Option(
            names = "--to",
            paramLabel = "position",
            description = "Reset to earliest, latest, an offset, " + InstantText.FORMS + ".")
    private Optional<StartPosition> to = Optional.empty();

    @Option(
            names = "--shift",
            paramLabel = "n",
            description = "Shift the committed offsets by n, which can be negative.")
    private Optional<Long> shift = Optional.empty();

    @Option(
            names = "--by-duration",
            paramLabel = "duration",
            description = "Reset to the offsets from this long ago, such as 90m, 7d or PT1H30M.")
    private Optional<Duration> byDuration = Optional.empty();

    @Option(
            names = "--topic",
            paramLabel = "topic",
            description = "Topic to reset, or topic:0,2 for specific partitions. Repeatable. Default: all partitions"
                    + " with committed offsets.")
    private List<String> topics = List.of();

    /** What to do with the state of a Kafka Streams application. */
    enum State {
        KEEP,
        DELETE
    }

    @Option(
            names = "--state",
            paramLabel = "keep|delete",
            description = "For a Kafka Streams application: keep its state, so that reprocessed records are counted"
                    + " twice, or delete the state along with its internal topics.")
    private Optional<State> state = Optional.empty();

    @Option(
            names = "--keep-topic",
            paramLabel = "topic",
            split = ",",
            description = "With --state, exclude this topic because it belongs to another application.")
    private List<String> keptTopics = List.of();

    @Mixin
    private ExecuteOption execute = new ExecuteOption();

    record Result(String groupId, boolean dryRun, List<Change> offsets) {}

    GroupResetOffsetsCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ResetTarget target = target();
        try (Groups groups = Groups.connect(client)) {
            requireNoMembers(groups);
            SortedMap<TopicPartition, OffsetAndMetadata> committed = groups.committedOffsets(groupId);
            Optional<StreamsState> streams = state.isPresent()
                    ? Optional.of(StreamsState.of(groupId, keptTopics, groups.admin()))
                    : Optional.empty();
            List<String> internal = streams.map(StreamsState::topics).orElse(List.of());
            Optional<StreamsState> toDelete = streams.filter(any -> state.equals(Optional.of(State.DELETE)));
            toDelete.ifPresent(deleted -> deleted.requireOwnership(
                    committed.keySet().stream().map(TopicPartition::topic).toList()));
            List<TopicPartition> partitions = topics.isEmpty()
                    ? committed.keySet().stream()
                            .filter(partition -> !internal.contains(partition.topic()))
                            .toList()
                    : chosenPartitions(groups);
            if (partitions.isEmpty()) {
                groups.describe(List.of(groupId)); // Fails with a suggestion if the group does not exist.
                throw CommandFailure.failed("Group " + groupId
                        + " has no committed offsets. Use --topic to select the partitions to reset.");
            }
            ResetPlan plan = plan(groups, partitions, committed, target);
            Result result = new Result(groupId, !execute.enabled(), plan.changes());
            if (!json.enabled()) {
                print(result);
                printEffect(plan, true, "be skipped");
                printEffect(plan, false, "be consumed again");
            }
            if (state.isEmpty() && plan.rewinds()) {
                warnAboutState(groups);
            }
            Console messages = json.messages(console);
            toDelete.ifPresent(deleted -> deleted.plan().forEach(messages::printlnAndFlush));
            if (execute.enabled()) {
                groups.alterOffsets(groupId, plan);
            }
            json.print(
                    console,
                    result,
                    printed -> console.printlnAndFlush(
                            execute.enabled()
                                    ? "Reset "
                                            + DisplayFormat.count(plan.changes().size(), "offset") + " of group "
                                            + groupId + "."
                                    : execute.hint()));
            if (execute.enabled() && toDelete.isPresent()) {
                toDelete.get().delete().forEach(messages::printlnAndFlush);
            }
        }
        return ExitCode.OK;
    }

    private void warnAboutState(Groups groups) throws InterruptedException, ExecutionException {
        if (!StreamsState.topicsMatchingName(groupId, groups.admin()).isEmpty()) {
            console.printErr("If " + groupId
                    + " is a Kafka Streams application, it keeps its state and applies reprocessed records on top"
                    + " of it. Use --state delete to also delete its internal topics.");
        }
    }

    private ResetTarget target() {
        if (Stream.of(to, shift, byDuration).filter(Optional::isPresent).count() != 1) {
            throw CommandFailure.usage("Specify exactly one of --to, --shift or --by-duration.");
        }
        if (shift.isPresent()) {
            return new ResetTarget.Shift(shift.get(), true);
        }
        if (byDuration.isPresent()) {
            return new ResetTarget.Timestamp(
                    Math.max(0, clock.nowMs() - byDuration.get().toMillis()));
        }
        return switch (to.orElseThrow()) {
            case StartPosition.At at -> new ResetTarget.Offset(at.offset());
            case StartPosition.Since since -> new ResetTarget.Timestamp(Math.max(0, since.timestampMs()));
            case StartPosition.End _ -> new ResetTarget.Latest();
            case StartPosition.Beginning _, StartPosition.Last _ -> new ResetTarget.Earliest();
        };
    }

    /** A group that does not exist yet may be given initial offsets. */
    private void requireNoMembers(Groups groups) throws InterruptedException, ExecutionException {
        Optional<GroupState> state = groups.find(groupId).map(ConsumerGroupDescription::groupState);
        if (state.isPresent() && state.get() != GroupState.EMPTY && state.get() != GroupState.DEAD) {
            throw CommandFailure.failed("Group " + groupId + " has active members (state " + state.get()
                    + ") that would overwrite the offsets. Stop them first.");
        }
    }

    private List<TopicPartition> chosenPartitions(Groups groups) throws InterruptedException, ExecutionException {
        List<TopicPartition> chosen = new ArrayList<>();
        for (String text : topics) {
            int colon = text.lastIndexOf(':');
            String topic = colon < 0 ? text : text.substring(0, colon);
            int count = groups.partitionCount(topic);
            List<Integer> numbers = colon < 0
                    ? Stream.iterate(0, number -> number + 1).limit(count).toList()
                    : numbers(text.substring(colon + 1), topic, count);
            numbers.forEach(number -> chosen.add(new TopicPartition(topic, number)));
        }
        return chosen;
    }

    private static List<Integer> numbers(String list, String topic, int count) {
        List<Integer> numbers = new ArrayList<>();
        for (String part : list.split(",", -1)) {
            if (!part.matches("\\d{1,9}")) {
                throw CommandFailure.usage(
                        "Invalid partition '" + part + "' for topic " + topic + ". Expected a list such as topic:0,2.");
            }
            int number = Integer.parseInt(part);
            if (number >= count) {
                throw CommandFailure.failed("Topic " + topic + " has no partition " + number + ". It has "
                        + DisplayFormat.count(count, "partition") + ", numbered from 0.");
            }
            numbers.add(number);
        }
        return numbers;
    }

    /** Reads the offsets over the Kafka protocol, so that the command also works with Kafka. */
    private ResetPlan plan(
            Groups groups,
            List<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> committed,
            ResetTarget target)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> atTimestamp = target instanceof ResetTarget.Timestamp time
                ? groups.offsets(partitions, OffsetSpec.forTimestamp(time.timestampMs()))
                : Map.of();
        Map<TopicPartition, Long> starts = groups.offsets(partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = groups.offsets(partitions, OffsetSpec.latest());
        SortedMap<TopicPartition, ResetPlan.Bounds> bounds = Groups.byName();
        for (TopicPartition partition : partitions) {
            @Nullable OffsetAndMetadata now = committed.get(partition);
            bounds.put(
                    partition,
                    new ResetPlan.Bounds(
                            new io.millrace.common.TopicPartition(partition.topic(), partition.partition()),
                            Groups.known(starts, partition),
                            Groups.known(ends, partition),
                            now == null ? ResetPlan.NONE : now.offset(),
                            atTimestamp.getOrDefault(partition, ResetPlan.NONE)));
        }
        return ResetPlan.of(groupId, target, List.copyOf(bounds.values()))
                .orElseThrow(error -> CommandFailure.usage(error.message()));
    }

    /** Kafka's protocol has only offsets, which include transaction markers and compaction gaps. */
    private void printEffect(ResetPlan plan, boolean skipped, String effect) {
        long offsets = plan.moves().stream()
                .filter(move -> move.skips() == skipped)
                .mapToLong(ResetPlan.Move::offsets)
                .sum();
        if (offsets > 0) {
            console.printErr("Up to " + DisplayFormat.count(offsets, "record") + " will " + effect + ".");
        }
    }

    private void print(Result result) {
        Table table = new Table("topic", "partition", "committed", "new");
        result.offsets()
                .forEach(each -> table.row(each.topic(), each.partition(), Cells.orDash(each.before()), each.offset()));
        table.print(console);
    }
}
