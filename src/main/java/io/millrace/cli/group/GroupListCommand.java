package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists consumer groups. */
@Command(name = "list", description = "List groups with their type and state.")
final class GroupListCommand implements Callable<Integer> {
    private static final String INCOMPLETE =
            "The list is incomplete: the coordinator of some groups is down or did not respond. See 'millrace cluster status'.";

    private final Console console;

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

    GroupListCommand(Console console) {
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
            Table table = new Table("group", "type", "state");
            for (GroupListing group : listed) {
                table.row(
                        group.groupId(),
                        group.type().map(GroupType::toString).orElse("-"),
                        group.groupState().map(GroupState::toString).orElse("-"));
            }
            Optional<Throwable> error = result.errors().get().stream().findFirst();
            if (error.isPresent() && listed.isEmpty()) {
                throw new ExecutionException(error.get());
            }
            table.print(console);
            if (error.isPresent()) {
                throw CommandFailure.failed(INCOMPLETE, error.get());
            }
            if (groups.hasOfflineCoordinators()) {
                throw CommandFailure.failed(INCOMPLETE);
            }
        }
        return ExitCode.OK;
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
