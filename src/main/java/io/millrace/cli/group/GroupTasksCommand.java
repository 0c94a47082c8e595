package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription.TaskOffset;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.GroupState;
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
    private static final String NOTHING = "-";

    /** Reported by a member that has not yet fetched the end offset of a changelog. */
    private static final long UNKNOWN_END = Long.MAX_VALUE;

    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "group", description = "Group ID (the application.id).")
    private String groupId = "";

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
            show(group.get());
            if (group.get().groupState() == GroupState.NOT_READY) {
                console.println(waitsFor(
                        group.get(), groups.admin().listTopics().names().get()));
            }
        }
        return ExitCode.OK;
    }

    private void show(StreamsGroupDescription group) {
        console.println("Group " + group.groupId() + ", " + group.groupState());
        Table parts = new Table("subtopology", "sources", "repartition sinks", "changelogs");
        group.subtopologies().stream()
                .sorted(Comparator.comparing(StreamsGroupSubtopologyDescription::subtopologyId))
                .forEach(part -> parts.row(
                        part.subtopologyId(),
                        named(concat(
                                part.sourceTopics(),
                                part.repartitionSourceTopics().keySet())),
                        named(part.repartitionSinkTopics()),
                        named(part.stateChangelogTopics().keySet())));
        parts.print(console);
        console.println("");
        Table tasks = new Table("task", "role", "instance", "client", "host", "lag");
        rows(group).forEach((task, rows) -> rows.forEach(row -> tasks.row(row.toArray())));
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

    private static List<String> concat(Collection<String> some, Collection<String> others) {
        List<String> all = new ArrayList<>(some);
        all.addAll(others);
        return all;
    }

    private static String named(Collection<String> topics) {
        return topics.isEmpty()
                ? NOTHING
                : String.join(",", topics.stream().sorted().toList());
    }

    private static SortedMap<String, List<List<Object>>> rows(StreamsGroupDescription group) {
        Map<String, Long> ends = new HashMap<>();
        group.members()
                .forEach(member -> offsets(member.taskEndOffsets())
                        .forEach((task, end) -> ends.merge(task, end == UNKNOWN_END ? -1 : end, Math::max)));
        ends.values().removeIf(end -> end < 0);
        SortedMap<String, List<List<Object>>> rows = new TreeMap<>();
        for (StreamsGroupMemberDescription member : group.members()) {
            Map<String, Long> known = offsets(member.taskOffsets());
            names(member.assignment().activeTasks()).forEach(task -> add(rows, task, "active", member, NOTHING));
            names(member.assignment().standbyTasks()).forEach(task -> {
                boolean told = known.containsKey(task) && ends.containsKey(task);
                Object behind =
                        told ? Math.max(0, ends.getOrDefault(task, 0L) - known.getOrDefault(task, 0L)) : NOTHING;
                add(rows, task, "standby", member, behind);
            });
        }
        return rows;
    }

    private static void add(
            SortedMap<String, List<List<Object>>> rows,
            String task,
            String role,
            StreamsGroupMemberDescription member,
            Object behind) {
        List<List<Object>> ofTask = rows.computeIfAbsent(task, unused -> new ArrayList<>());
        List<Object> row = List.of(task, role, member.processId(), member.clientId(), member.clientHost(), behind);
        ofTask.add(role.equals("active") ? 0 : ofTask.size(), row);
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
