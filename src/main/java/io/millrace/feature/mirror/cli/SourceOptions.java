package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.ByteCount;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.mirror.http.NewLink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that select the source cluster and its topics. Confined to its command. */
final class SourceOptions {
    private static final String SERVERS = "bootstrap.servers";

    @Option(
            names = "--from",
            paramLabel = "host:port",
            description = "Comma-separated bootstrap servers of the source cluster. They must be reachable from the"
                    + " brokers of this cluster. Default: bootstrap.servers in --source-config.")
    private Optional<String> from = Optional.empty();

    @Option(
            names = "--source-config",
            paramLabel = "file",
            description = "Properties file with the Kafka client configuration for the source cluster, such as TLS and"
                    + " SASL settings. Files that it refers to must exist on every broker of this cluster.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "name",
            split = ",",
            description = "Topics to mirror. * matches any characters. Default: all, including topics that are created"
                    + " later.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--exclude-topics", paramLabel = "name", split = ",", description = "Topics to exclude.")
    private List<String> withoutTopics = new ArrayList<>();

    @Option(
            names = "--groups",
            paramLabel = "name",
            split = ",",
            description = "Groups whose committed offsets are mirrored. Default: all.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--exclude-groups", paramLabel = "name", split = ",", description = "Groups to exclude.")
    private List<String> withoutGroups = new ArrayList<>();

    @Option(
            names = "--with-acls",
            description = "Mirror ACLs until the cut-over. ACLs that are revoked at the source are also revoked on this"
                    + " cluster.")
    private boolean rules;

    @Option(names = "--with-quotas", description = "Copy client quotas once.")
    private boolean quotas;

    @Option(
            names = "--throttle",
            paramLabel = "rate",
            converter = ByteCount.class,
            description = "Maximum bytes per second for the whole link, such as 20MB. Default: no limit.")
    private Optional<Long> throttle = Optional.empty();

    boolean isGiven() {
        return from.isPresent() || config.isPresent();
    }

    /** Builds the request body for the link. */
    NewLink link(String name, boolean existing) {
        Map<String, String> source =
                new LinkedHashMap<>(config.map(ClientOptions::load).orElse(Map.of()));
        from.ifPresent(servers -> source.put(SERVERS, servers));
        if (!source.containsKey(SERVERS)) {
            throw CommandFailure.usage("Specify the source cluster with --from host:port.");
        }
        return new NewLink(
                name,
                source,
                topics,
                withoutTopics,
                groups,
                withoutGroups,
                existing,
                rules,
                quotas,
                throttle.orElse(null));
    }
}
