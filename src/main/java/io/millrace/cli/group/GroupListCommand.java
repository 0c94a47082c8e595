package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists consumer groups. */
@Command(name = "list", description = "List groups with their type and state.")
final class GroupListCommand implements Callable<Integer> {
    private static final String INCOMPLETE =
            "The list is incomplete: the coordinator of some groups is down or did not respond. See 'millrace cluster status'.";

    private final Console console;
    private final Clock clock;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Option(
            names = "--state",
            paramLabel = "state",
            split = ",",
            description = "List only groups in these states: empty, stable, preparing-rebalance, completing-rebalance.")
    private Set<String> states = Set.of();

    @Option(
            names = "--type",
            paramLabel = "type",
            split = ",",
            description = "List only groups of these types: classic, consumer, share, streams.")
    private Set<String> types = Set.of();

    @Option(
            names = "--lag",
            description = "Also show the lag of each group, in records. With many groups, 'group health' is faster.")
    private boolean lag;

    record Result(List<Listed> groups) {}

    record Listed(
            String groupId,
            @Nullable String type,
            @Nullable String state,
            @Nullable Long lag) {}

    GroupListCommand(Console console, Clock clock) {
        this.clock = clock;
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ListGroupsOptions options = new ListGroupsOptions()
                .inGroupStates(states.stream().map(GroupListCommand::state).collect(Collectors.toSet()))
                .withTypes(types.stream().map(GroupListCommand::type).collect(Collectors.toSet()));
        try (Groups groups = Groups.connect(client)) {
            ListGroupsResult result = groups.admin().listGroups(options);
            List<GroupListing> listed = result.valid().get().stream()
                    .sorted(Comparator.comparing(GroupListing::groupId))
                    .toList();
            List<Listed> rows = new ArrayList<>();
            for (GroupListing group : listed) {
                rows.add(new Listed(
                        group.groupId(),
                        group.type().map(GroupType::toString).orElse(null),
                        group.groupState().map(GroupState::toString).orElse(null),
                        lag ? lagOf(groups, group) : null));
            }
            Optional<Throwable> error = result.errors().get().stream().findFirst();
            if (error.isPresent() && listed.isEmpty()) {
                throw new ExecutionException(error.get());
            }
            json.print(console, new Result(rows), this::print);
            if (error.isPresent()) {
                throw CommandFailure.failed(INCOMPLETE, error.get());
            }
            if (groups.hasOfflineCoordinators()) {
                throw CommandFailure.failed(INCOMPLETE);
            }
            if (lag && rows.stream().anyMatch(group -> group.lag() == null)) {
                throw CommandFailure.failed(
                        "The lag of some groups is unknown. Run 'millrace group describe --lag' on one of them.");
            }
        }
        return ExitCode.OK;
    }

    /** A group that consumes nothing, such as Kafka Connect's workers, or that has just been deleted has no lag. */
    private @Nullable Long lagOf(Groups groups, GroupListing listed) throws InterruptedException {
        if (!Set.of("", "consumer", "share", "streams").contains(listed.protocol())) {
            return 0L;
        }
        try {
            Optional<ConsumerGroupDescription> group = groups.find(listed.groupId());
            return GroupOffsets.totalLag(
                    group.isEmpty() ? List.of() : new GroupOffsets(groups, client, clock).read(group.get(), true));
        } catch (ExecutionException failed) {
            console.printErr("Failed to read the lag of group " + listed.groupId() + ": "
                    + Objects.requireNonNullElse(failed.getCause(), failed).getMessage());
            return null;
        }
    }

    private void print(Result result) {
        Table table = lag ? new Table("group", "type", "state", "lag") : new Table("group", "type", "state");
        for (Listed group : result.groups()) {
            List<Object> cells =
                    new ArrayList<>(List.of(group.groupId(), Cells.orDash(group.type()), Cells.orDash(group.state())));
            if (lag) {
                cells.add(Cells.orUnknown(group.lag()));
            }
            table.row(cells.toArray());
        }
        table.print(console);
    }

    private static GroupState state(String text) {
        GroupState state = GroupState.parse(text.replace("-", ""));
        if (state == GroupState.UNKNOWN) {
            throw CommandFailure.usage("Unknown group state '" + text + "'. See --help for valid states.");
        }
        return state;
    }

    private static GroupType type(String text) {
        GroupType type = GroupType.parse(text);
        if (type == GroupType.UNKNOWN) {
            throw CommandFailure.usage("Unknown group type '" + text + "'. See --help for valid types.");
        }
        return type;
    }
}
