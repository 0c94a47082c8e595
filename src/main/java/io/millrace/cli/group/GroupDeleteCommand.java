package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.InternalGroups;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes groups and their committed offsets, after showing the plan and asking for confirmation. */
@Command(name = "delete", description = "Delete empty groups and their committed offsets. Prompts for confirmation.")
final class GroupDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "1..*", paramLabel = "group", description = "Group ID.")
    private List<String> groupIds = List.of();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    GroupDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        for (String groupId : groupIds) {
            InternalGroups.changeError(groupId).ifPresent(error -> {
                throw CommandFailure.failed(error.message());
            });
        }
        try (Groups groups = Groups.connect(client)) {
            List<String> plan =
                    new ArrayList<>(List.of("These groups and their committed offsets will be permanently deleted:"));
            for (ConsumerGroupDescription group : groups.describe(groupIds).values()) {
                if (!group.members().isEmpty() && change.dryRun()) {
                    throw inUse(group.groupId());
                }
                int offsets = groups.committedOffsets(group.groupId()).size();
                plan.add("  " + group.groupId() + ": " + DisplayFormat.count(offsets, "committed offset"));
                if (group.type() == GroupType.SHARE) {
                    plan.add(
                            "    Its configs and topics remain. With share.auto.offset.reset=earliest, as in a queue, the next worker"
                                    + " gets all jobs in the topic again. To delete a queue with its jobs, use 'millrace queue delete'.");
                }
                StreamsState kept = StreamsState.of(group.groupId(), List.of(), groups.admin());
                if (!kept.isEmpty()) {
                    plan.add("    The application's state remains in " + DisplayFormat.names(kept.topics())
                            + ". Delete these topics too. Otherwise, a restarted application reprocesses all records on top"
                            + " of the old state.");
                }
            }
            change.confirm(console, plan, "the committed offsets", () -> committedOffsets(groups));
            for (String groupId : groupIds) {
                try {
                    groups.delete(groupId);
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof GroupNotEmptyException) {
                        throw inUse(groupId);
                    }
                    throw e;
                }
                console.printlnAndFlush("Deleted group " + groupId + ".");
            }
        }
        return ExitCode.OK;
    }

    /** A group has no ID, but one that is used or created again has other offsets. */
    private List<Object> committedOffsets(Groups groups) throws InterruptedException, ExecutionException {
        List<Object> offsets = new ArrayList<>();
        for (ConsumerGroupDescription group : groups.describe(groupIds).values()) {
            offsets.add(List.of(group.groupId(), group.type(), groups.committedOffsets(group.groupId())));
        }
        return offsets;
    }

    private static CommandFailure inUse(String groupId) {
        return CommandFailure.failed("Group " + groupId
                + " has active members and was not deleted. Stop them first. Run 'millrace group members " + groupId
                + "' to list them.");
    }
}
