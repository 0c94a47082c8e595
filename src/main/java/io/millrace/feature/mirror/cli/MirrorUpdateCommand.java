package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.ByteCount;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes a link. */
@Command(
        name = "update",
        description = {
            "Change the address, credentials, filters or throttle of a link. Options that you omit are unchanged.",
            "  millrace mirror update west --throttle 20MB"
        })
final class MirrorUpdateCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(arity = "0..1", paramLabel = "link", description = "Link name. Optional if there is only one link.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "host:port",
            description = "New bootstrap servers of the same source cluster.")
    private Optional<String> from = Optional.empty();

    @Option(
            names = "--source-config",
            paramLabel = "file",
            description = "Properties file with the client settings to change. An empty value removes a setting.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "name",
            split = ",",
            description = "Replace the list of topics to mirror. * matches any characters.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = {"--exclude-topics", "--without-topics"},
            paramLabel = "name",
            split = ",",
            description = "Replace the list of topics to exclude. Use '' to clear it.")
    private List<String> withoutTopics = new ArrayList<>();

    @Option(names = "--groups", paramLabel = "name", split = ",", description = "Replace the list of groups to mirror.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = {"--exclude-groups", "--without-groups"},
            paramLabel = "name",
            split = ",",
            description = "Replace the list of groups to exclude. Use '' to clear it.")
    private List<String> withoutGroups = new ArrayList<>();

    @Option(
            names = {"--with-acls", "--with-rules"},
            description = "Start mirroring ACLs.")
    private boolean withAcls;

    @Option(
            names = {"--without-acls", "--without-rules"},
            description = "Stop mirroring ACLs. Existing ACLs are kept.")
    private boolean withoutAcls;

    @Option(
            names = "--throttle",
            paramLabel = "rate",
            converter = ByteCount.class,
            description = "Maximum bytes per second for the whole link, such as 20MB. 0 removes the throttle.")
    private Optional<Long> throttle = Optional.empty();

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorUpdateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject changes = changes();
        LinkClient linkClient = new LinkClient(options.httpClient());
        JsonObject link = linkClient.update(linkClient.name(name), changes);
        MirrorDescribeCommand.settings(link).forEach(console::printErr);
        return ExitCode.OK;
    }

    private JsonObject changes() {
        if (withAcls && withoutAcls) {
            throw CommandFailure.usage("--with-acls and --without-acls are mutually exclusive.");
        }
        JsonObject changes = new JsonObject();
        JsonObject source = new JsonObject();
        config.map(ClientOptions::load)
                .orElse(Map.of())
                .forEach((key, value) -> source.put(key, value.isEmpty() ? null : value));
        from.ifPresent(servers -> source.put("bootstrap.servers", servers));
        if (!source.isEmpty()) {
            changes.put("source", source);
        }
        Map.of("topics", topics, "without_topics", withoutTopics, "groups", groups, "without_groups", withoutGroups)
                .forEach((field, patterns) -> {
                    if (!patterns.isEmpty()) {
                        changes.put(
                                field,
                                new JsonArray(patterns.stream()
                                        .filter(pattern -> !pattern.isEmpty())
                                        .toList()));
                    }
                });
        if (withAcls || withoutAcls) {
            changes.put("rules", withAcls);
        }
        throttle.ifPresent(rate -> changes.put("max_bytes_per_second", rate));
        if (changes.isEmpty()) {
            throw CommandFailure.usage("Specify at least one option to change. See 'millrace mirror update --help'.");
        }
        return changes;
    }
}
