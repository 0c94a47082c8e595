package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the members of a group and their assignments. */
@Command(name = "members", description = "Show the members of a group and their assigned partitions.")
final class GroupMembersCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "group", description = "Group ID.")
    private String groupId = "";

    record Result(String groupId, List<Member> members) {}

    record Member(
            String memberId, @Nullable String instanceId, String clientId, String host, List<Partition> partitions) {}

    record Partition(String topic, int partition) {}

    GroupMembersCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Groups groups = Groups.connect(client)) {
            List<Member> members = groups.describe(List.of(groupId)).values().stream()
                    .flatMap(group -> group.members().stream())
                    .sorted(Comparator.comparing(MemberDescription::consumerId))
                    .map(GroupMembersCommand::member)
                    .toList();
            json.print(console, new Result(groupId, members), this::print);
        }
        return ExitCode.OK;
    }

    private static Member member(MemberDescription member) {
        List<Partition> partitions = member.assignment().topicPartitions().stream()
                .sorted(Comparator.comparing(TopicPartition::toString))
                .map(each -> new Partition(each.topic(), each.partition()))
                .toList();
        return new Member(
                member.consumerId(),
                member.groupInstanceId().orElse(null),
                member.clientId(),
                member.host(),
                partitions);
    }

    private void print(Result result) {
        Table table = new Table("member", "instance", "client", "host", "partitions");
        for (Member member : result.members()) {
            table.row(
                    member.memberId(),
                    Cells.orDash(member.instanceId()),
                    member.clientId(),
                    member.host(),
                    Cells.joined(member.partitions().stream()
                            .map(each -> each.topic() + "-" + each.partition())
                            .toList()));
        }
        table.print(console);
    }
}
