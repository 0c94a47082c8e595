package io.millrace.cli.activity;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.millrace.http.clients.TopicActivityList;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code millrace topic activity}. Confined to the thread that runs the command. */
@Command(name = "activity", description = "Show the last write and read of topics, and find unused ones.")
public final class TopicActivityCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--unused-for",
            paramLabel = "duration",
            description = "List only topics without a write or read for this long, such as 30d.")
    private Optional<Duration> unusedFor = Optional.empty();

    @Option(names = "--search", paramLabel = "text", description = "Text to find in the topic name.")
    private String search = "";

    public TopicActivityCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException {
        TopicActivityList list = ClusterLists.get(
                node,
                "/admin/topic-activity",
                search,
                unusedFor.map(time -> "&unused_ms=" + time.toMillis()).orElse(""),
                TopicActivityList.class);
        json.print(console, list, this::print);
        return ClusterLists.exitCode(console, list.position(), list.unresponsiveBrokers());
    }

    private void print(TopicActivityList list) {
        Table table = new Table("topic", "last write", "last read", "unused for", "connections");
        for (TopicActivityList.LastUse use : list.topics()) {
            table.row(
                    use.topic(),
                    ClusterLists.ago(use.lastWriteMs(), clock),
                    ClusterLists.ago(use.lastReadMs(), clock),
                    use.unusedMs() == null ? "unknown" : Amounts.duration(use.unusedMs()),
                    use.connections());
        }
        table.print(console);
    }
}
