package io.millrace.cli.group;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.millrace.http.group.GroupHealth;
import io.millrace.http.group.GroupPage;
import io.millrace.http.group.GroupStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the health that the coordinators have determined for all groups, or for the partitions of one. */
@Command(
        name = "health",
        description =
                "Show whether groups are keeping up, catching up, failing, falling behind, stalled, stopped or losing records. Uses the HTTP API.")
final class GroupHealthCommand implements Callable<Integer> {
    private static final int PAGE_SIZE = 10_000;

    private final Console console;

    @Parameters(
            arity = "0..1",
            paramLabel = "group",
            description = "Show the partitions of this group. Default: list all groups.")
    private Optional<String> groupId = Optional.empty();

    @Option(names = "--unhealthy", description = "List only unhealthy groups.")
    private boolean unhealthy;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    record Result(List<GroupPage.Row> groups, Set<Integer> unresponsiveBrokers) {}

    GroupHealthCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (groupId.isPresent() && unhealthy) {
            throw CommandFailure.usage("--unhealthy filters the list of groups. Omit it or the group.");
        }
        if (!(groupId.isPresent() ? describe(groupId.get()) : list())) {
            throw CommandFailure.failed(
                    "The result is incomplete, because a broker did not respond. See 'millrace cluster status'.");
        }
        return ExitCode.OK;
    }

    /** Returns whether the result is complete. */
    private boolean list() throws InterruptedException {
        Result result = new Result(new ArrayList<>(), new TreeSet<>());
        GroupPage page;
        int number = 1;
        do {
            page = http.httpClient()
                    .get(
                            "/admin/groups?unhealthy=" + unhealthy + "&page_size=" + PAGE_SIZE + "&page=" + number++,
                            GroupPage.class);
            result.groups().addAll(page.groups());
            result.unresponsiveBrokers().addAll(page.unresponsiveBrokers());
        } while (page.groups().size() == PAGE_SIZE);
        json.print(console, result, this::printGroups);
        return result.unresponsiveBrokers().isEmpty()
                && result.groups().stream().noneMatch(group -> group.members() != null && group.lag() == null);
    }

    /** Returns whether the result is complete. */
    private boolean describe(String id) throws InterruptedException {
        GroupStatus group =
                http.httpClient().get("/admin/groups/" + BrokerHttpClient.urlEncode(id) + "/watch", GroupStatus.class);
        json.print(console, group, this::printPartitions);
        return group.lag() != null;
    }

    private void printGroups(Result result) {
        Table table = new Table("group", "type", "health", "members", "lag", "time lag", "time left");
        for (GroupPage.Row group : result.groups()) {
            table.row(
                    group.groupId(),
                    group.type(),
                    Cells.orUnknown(group.verdict().health()),
                    Cells.orUnknown(group.members()),
                    Cells.orUnknown(group.lag()),
                    duration(group.lagMs()),
                    timeLeft(group.verdict()));
        }
        table.print(console);
    }

    private void printPartitions(GroupStatus group) {
        console.println(group.healthMessage());
        Table table = new Table("topic", "partition", "health", "next offset", "lag", "time lag", "time left", "owner");
        for (GroupStatus.Partition partition : group.partitions()) {
            table.row(
                    partition.topic(),
                    partition.partition(),
                    Cells.orUnknown(partition.verdict().health()),
                    Cells.orDash(partition.nextOffset()),
                    Cells.orUnknown(partition.lag()),
                    duration(partition.lagMs()),
                    timeLeft(partition.verdict()),
                    Cells.orDash(partition.owner()));
        }
        table.print(console);
    }

    private static Object timeLeft(GroupHealth health) {
        return duration(health.lossInMs() != null ? health.lossInMs() : health.catchUpMs());
    }

    private static Object duration(@Nullable Long ms) {
        return Cells.orDash(ms == null ? null : Amounts.duration(ms));
    }
}
