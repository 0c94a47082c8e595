package io.millrace.cli.topic;

import io.millrace.cli.client.NodeHttp;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.cli.terminal.Wording;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings a deleted topic back whose records are still in the object store; without a name it lists them. */
@Command(
        name = "restore",
        description =
                "Bring back a deleted topic from the object store. Without a name, list those that can come back.")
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
            description = "Id of the topic, where several had this name; the one that was deleted last without it.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--as",
            paramLabel = "name",
            description = "New name, for instance because there is a topic of the old one again.")
    private Optional<String> newName = Optional.empty();

    @Option(names = "--allow-missing", description = "Restore the topic even if some of its objects are missing.")
    private boolean allowMissing;

    TopicRestoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (topic.isEmpty()) {
            if (id.isPresent() || newName.isPresent()) {
                throw CommandFailure.usage("Say which topic: give its name.");
            }
            list(node.node().ask(DELETED).getJsonArray("topics"));
            return ExitCode.OK;
        }
        List<String> query = Stream.of(
                        allowMissing ? Stream.of("allow_missing=true") : Stream.<String>empty(),
                        id.stream().map(text -> "id=" + NodeHttp.escaped(text)),
                        newName.stream().map(text -> "as=" + NodeHttp.escaped(text)))
                .flatMap(parameter -> parameter)
                .toList();
        String path = DELETED + "/" + NodeHttp.escaped(topic.get()) + "/restore"
                + (query.isEmpty() ? "" : "?" + String.join("&", query));
        JsonObject restored = node.node().post(path, new JsonObject());
        JsonArray missing = restored.getJsonArray("missing", new JsonArray());
        if (!missing.isEmpty()) {
            console.say("Topic " + restored.getString("topic") + " is restored, but these records may be lost:");
            missing.forEach(line -> console.say("  " + line));
            return ExitCode.OK;
        }
        console.say("Topic " + restored.getString("topic") + " is back with "
                + Wording.count(restored.getInteger("partitions"), "partition")
                + " and the " + Wording.count(restored.getLong("records"), "record")
                + " of it that were in the object store.");
        return ExitCode.OK;
    }

    private void list(JsonArray topics) {
        if (topics.isEmpty()) {
            console.say("No deleted topic can be brought back.");
            return;
        }
        Table table = new Table("topic", "partitions", "records", "until", "id");
        topics.stream()
                .map(JsonObject.class::cast)
                .forEach(one -> table.row(
                        one.getString("name"),
                        one.getInteger("partitions"),
                        one.getLong("records"),
                        one.getString("until", "-"),
                        one.getString("id")));
        table.print(console);
    }
}
