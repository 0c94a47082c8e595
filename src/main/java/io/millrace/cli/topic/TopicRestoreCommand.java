package io.millrace.cli.topic;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.RecordAmount;
import io.millrace.common.text.Amounts;
import io.millrace.http.deleted.DeletedTopics;
import io.millrace.http.deleted.RestoredTopic;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a deleted topic. Without a name, lists the restorable topics. */
@Command(
        name = "restore",
        description =
                "Restore a deleted topic with its records, configs and committed offsets. Without a topic name, list the"
                        + " topics that can be restored.")
final class TopicRestoreCommand implements Callable<Integer> {
    private static final String DELETED = "/admin/deleted-topics";

    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "topic", arity = "0..1", description = "Name of the topic.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = "--id",
            paramLabel = "id",
            description = "Topic ID, if several deleted topics had this name. Default: the most recently deleted one.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--as",
            paramLabel = "name",
            description = "Restore under a new name, for example if the original name is in use.")
    private Optional<String> newName = Optional.empty();

    @Option(
            names = "--allow-missing",
            description = "Restore the topic even if records are missing, or a committed transaction may be aborted.")
    private boolean allowMissing;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    TopicRestoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (topic.isEmpty()) {
            if (id.isPresent() || newName.isPresent()) {
                throw CommandFailure.usage("--id and --as require a topic name.");
            }
            json.print(console, node.httpClient().get(DELETED, DeletedTopics.class), deleted -> list(deleted.topics()));
            return ExitCode.OK;
        }
        List<String> query = Stream.of(
                        allowMissing ? Stream.of("allow_missing=true") : Stream.<String>empty(),
                        change.dryRun() ? Stream.of("dry_run=true") : Stream.<String>empty(),
                        id.stream().map(text -> "id=" + BrokerHttpClient.urlEncode(text)),
                        newName.stream().map(text -> "as=" + BrokerHttpClient.urlEncode(text)))
                .flatMap(parameter -> parameter)
                .toList();
        String path = DELETED + "/" + BrokerHttpClient.urlEncode(topic.get()) + "/restore"
                + (query.isEmpty() ? "" : "?" + String.join("&", query));
        json.print(console, node.httpClient().post(path, Map.of(), RestoredTopic.class), this::print);
        return ExitCode.OK;
    }

    private void print(RestoredTopic restored) {
        String summary = (restored.dryRun() ? "Would restore topic " : "Restored topic ") + restored.topic() + " with "
                + DisplayFormat.count(restored.partitions(), "partition") + " and "
                + RecordAmount.describe(restored.records(), restored.recordsEstimated());
        console.printlnAndFlush(summary + (restored.missing().isEmpty() ? "." : ", but these records may be lost:"));
        restored.missing().forEach(line -> console.printlnAndFlush("  " + line));
        if (!restored.views().isEmpty()) {
            console.printlnAndFlush("Views that come back with it: " + String.join(", ", restored.views()) + ".");
        }
        restored.warnings().forEach(console::printlnAndFlush);
    }

    private void list(List<DeletedTopics.Topic> topics) {
        if (topics.isEmpty()) {
            console.printlnAndFlush("No deleted topics can be restored.");
            return;
        }
        Table table = new Table("topic", "partitions", "records", "restorable until", "id");
        topics.forEach(one -> table.row(
                one.name(),
                one.partitions(),
                one.recordsEstimated() ? "about " + Amounts.count(one.records()) : one.records(),
                Objects.toString(one.until(), "-"),
                one.id()));
        table.print(console);
        for (DeletedTopics.Topic one : topics) {
            if (one.remoteOnly()) {
                console.printlnAndFlush(one.name() + ": only its records in remote storage can be restored.");
            }
            one.missing().stream()
                    .findFirst()
                    .ifPresent(first -> console.printlnAndFlush(one.name() + " may be incomplete. " + first + "."));
        }
    }
}
