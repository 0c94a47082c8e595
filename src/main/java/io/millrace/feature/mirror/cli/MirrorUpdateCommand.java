package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.ByteCount;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.feature.mirror.http.LinkSettings;
import io.millrace.feature.mirror.http.LinkUpdate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
            names = "--exclude-topics",
            paramLabel = "name",
            split = ",",
            description = "Replace the list of topics to exclude. Use '' to clear it.")
    private List<String> withoutTopics = new ArrayList<>();

    @Option(names = "--groups", paramLabel = "name", split = ",", description = "Replace the list of groups to mirror.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--exclude-groups",
            paramLabel = "name",
            split = ",",
            description = "Replace the list of groups to exclude. Use '' to clear it.")
    private List<String> withoutGroups = new ArrayList<>();

    @Option(names = "--with-acls", description = "Start mirroring ACLs.")
    private boolean withAcls;

    @Option(names = "--without-acls", description = "Stop mirroring ACLs. Existing ACLs are kept.")
    private boolean withoutAcls;

    @Option(
            names = "--throttle",
            paramLabel = "rate",
            converter = ByteCount.class,
            description = "Maximum bytes per second for the whole link, such as 20MB. 0 removes the throttle.")
    private Optional<Long> throttle = Optional.empty();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    MirrorUpdateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkUpdate changes = changes();
        LinkClient linkClient = new LinkClient(options.httpClient());
        LinkSettings link = linkClient.update(linkClient.name(name), changes, change.dryRun());
        change.stopIfDryRun(MirrorDescribeCommand.settings(link));
        MirrorDescribeCommand.settings(link).forEach(console::printErr);
        return ExitCode.OK;
    }

    private LinkUpdate changes() {
        if (withAcls && withoutAcls) {
            throw CommandFailure.usage("--with-acls and --without-acls are mutually exclusive.");
        }
        Map<String, @Nullable String> source = new HashMap<>();
        config.map(ClientOptions::load)
                .orElse(Map.of())
                .forEach((key, value) -> source.put(key, value.isEmpty() ? null : value));
        from.ifPresent(servers -> source.put("bootstrap.servers", servers));
        LinkUpdate changes = new LinkUpdate(
                source,
                patterns(topics),
                patterns(withoutTopics),
                patterns(groups),
                patterns(withoutGroups),
                (withAcls || withoutAcls) ? withAcls : null,
                null,
                throttle.orElse(null));
        if (changes.equals(LinkUpdate.NONE)) {
            throw CommandFailure.usage("Specify at least one option to change. See 'millrace mirror update --help'.");
        }
        return changes;
    }

    /** Returns null if the option was omitted. An empty value clears the list. */
    private static @Nullable List<String> patterns(List<String> values) {
        return values.isEmpty()
                ? null
                : values.stream().filter(value -> !value.isEmpty()).toList();
    }
}
