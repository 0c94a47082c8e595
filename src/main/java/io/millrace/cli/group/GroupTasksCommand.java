package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription.TaskOffset;
import org.apache.kafka.common.GroupState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the topology of a Kafka Streams application and the tasks assigned to each instance. */
@Command(
        name = "tasks",
        description = {
            "Show the subtopologies, task assignment and standby lag of a Kafka Streams application that"
                    + " uses group.protocol=streams."
        })
final class GroupTasksCommand implements Callable<Integer> {

    /** Reported by a member that has not yet fetched the end offset of a changelog. */
    private static final long UNKNOWN_END = Long.MAX_VALUE;

    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "group", description = "Group ID (the application.id).")
    private String groupId = "";

    record Result(String groupId, String state, List<Subtopology> subtopologies, List<Task> tasks) {}

    record Subtopology(String id, List<String> sources, List<String> repartitionSinks, List<String> changelogs) {}

    /** Only a standby task has a lag. */
    record Task(
            String task,
            String role,
            String instance,
            String clientId,
            String host,
            @Nullable Long lag) {}

    GroupTasksCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Groups groups = Groups.connect(client)) {
            Optional<StreamsGroupDescription> group = new StreamsGroupAdmin(groups.admin()).describe(groupId);
            if (group.isEmpty()) {
                groups.describe(List.of(groupId)); // Fails if the group does not exist at all.
                throw CommandFailure.failed("Group " + groupId
                        + " is not a Kafka Streams application with group.protocol=streams. Run 'millrace group members "
                        + groupId + "' to list its members.");
            }
            json.print(
                    console,
                    new Result(
                            groupId,
                            group.get().groupState().toString(),
                            subtopologies(group.get()),
                            tasks(group.get())),
                    this::print);
            if (group.get().groupState() == GroupState.NOT_READY) {
                json.messages(console)
                        .println(waitsFor(
                                group.get(), groups.admin().listTopics().names().get()));
            }
        }
        return ExitCode.OK;
    }

    private void print(Result group) {
        console.println("Group " + group.groupId() + ", " + group.state());
        Table parts = new Table("subtopology", "sources", "repartition sinks", "changelogs");
        group.subtopologies()
                .forEach(part -> parts.row(
                        part.id(),
                        Cells.joined(part.sources()),
                        Cells.joined(part.repartitionSinks()),
                        Cells.joined(part.changelogs())));
        parts.print(console);
        console.println("");
        Table tasks = new Table("task", "role", "instance", "client", "host", "lag");
        group.tasks()
                .forEach(task -> tasks.row(
                        task.task(),
                        task.role(),
                        task.instance(),
                        task.clientId(),
                        task.host(),
                        Cells.orDash(task.lag())));
        tasks.print(console);
    }

    private static String waitsFor(StreamsGroupDescription group, Set<String> existing) {
        List<String> absent = group.subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .filter(topic -> !existing.contains(topic))
                .distinct()
                .sorted()
                .toList();
        return absent.isEmpty()
                ? "No tasks are assigned yet. See the application logs for the reason."
                : "No tasks can be assigned until these source topics exist: " + String.join(", ", absent)
                        + ". If they do exist, you are not authorized to describe them.";
    }

    private static List<Subtopology> subtopologies(StreamsGroupDescription group) {
        return group.subtopologies().stream()
                .map(part -> new Subtopology(
                        part.subtopologyId(),
                        Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream())
                                .sorted()
                                .toList(),
                        part.repartitionSinkTopics().stream().sorted().toList(),
                        part.stateChangelogTopics().keySet().stream().sorted().toList()))
                .sorted(Comparator.comparing(Subtopology::id))
                .toList();
    }

    private static List<Task> tasks(StreamsGroupDescription group) {
        Map<String, Long> ends = new HashMap<>();
        group.members()
                .forEach(member -> offsets(member.taskEndOffsets())
                        .forEach((task, end) -> ends.merge(task, end == UNKNOWN_END ? -1 : end, Math::max)));
        ends.values().removeIf(end -> end < 0);
        List<Task> tasks = new ArrayList<>();
        for (StreamsGroupMemberDescription member : group.members()) {
            Map<String, Long> known = offsets(member.taskOffsets());
            names(member.assignment().activeTasks()).forEach(name -> tasks.add(task(name, "active", member, null)));
            for (String name : names(member.assignment().standbyTasks())) {
                Long offset = known.get(name);
                Long end = ends.get(name);
                tasks.add(task(
                        name, "standby", member, offset == null || end == null ? null : Math.max(0, end - offset)));
            }
        }
        tasks.sort(Comparator.comparing(Task::task).thenComparing(Task::role));
        return tasks;
    }

    private static Task task(String name, String role, StreamsGroupMemberDescription member, @Nullable Long lag) {
        return new Task(name, role, member.processId(), member.clientId(), member.clientHost(), lag);
    }

    private static List<String> names(List<TaskIds> parts) {
        return parts.stream()
                .flatMap(part -> part.partitions().stream().map(partition -> part.subtopologyId() + "_" + partition))
                .toList();
    }

    private static Map<String, Long> offsets(List<TaskOffset> offsets) {
        Map<String, Long> byTask = new HashMap<>();
        offsets.forEach(offset -> byTask.put(offset.subtopologyId() + "_" + offset.partition(), offset.offset()));
        return byTask;
    }
}
