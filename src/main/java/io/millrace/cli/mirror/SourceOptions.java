package io.millrace.cli.mirror;

import io.millrace.cli.client.ByteCount;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which cluster topics come from, and which of them. Confined to its command. */
final class SourceOptions {
    private static final String SERVERS = "bootstrap.servers";

    @Option(
            names = "--from",
            paramLabel = "host:port",
            description = "Broker of the other cluster, as the nodes of this one reach it; several with commas."
                    + " Default: bootstrap.servers of --source-config.")
    private Optional<String> from = Optional.empty();

    @Option(
            names = "--source-config",
            paramLabel = "file",
            description = "Properties file of a Kafka client with the login and the TLS settings for the other cluster."
                    + " Files that it names must be on each node of this one.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "name",
            split = ",",
            description = "Topics to copy; * stands for any characters. Default: all, also those made later.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--without-topics", paramLabel = "name", split = ",", description = "Topics to leave out.")
    private List<String> withoutTopics = new ArrayList<>();

    @Option(
            names = "--groups",
            paramLabel = "name",
            split = ",",
            description = "Groups whose positions come along. Default: all.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--without-groups", paramLabel = "name", split = ",", description = "Groups to leave out.")
    private List<String> withoutGroups = new ArrayList<>();

    @Option(
            names = "--with-rules",
            description =
                    "Mirror ACLs until the cut-over: create those of the source, and delete those that are revoked there.")
    private boolean rules;

    @Option(names = "--with-quotas", description = "Take over the quotas of clients once.")
    private boolean quotas;

    @Option(
            names = "--throttle",
            paramLabel = "rate",
            converter = ByteCount.class,
            description = "Bytes per second for the whole link, such as 20MB. Default: no limit.")
    private Optional<Long> throttle = Optional.empty();

    boolean isGiven() {
        return from.isPresent() || config.isPresent();
    }

    /** What a node is asked for. */
    JsonObject link(String name) {
        Map<String, String> source =
                new LinkedHashMap<>(config.map(ClientOptions::load).orElse(Map.of()));
        from.ifPresent(servers -> source.put(SERVERS, servers));
        if (!source.containsKey(SERVERS)) {
            throw CommandFailure.usage("Say where the other cluster is: --from host:port.");
        }
        JsonObject link = new JsonObject()
                .put("name", name)
                .put("source", new JsonObject(Map.copyOf(source)))
                .put("topics", new JsonArray(topics))
                .put("without_topics", new JsonArray(withoutTopics))
                .put("groups", new JsonArray(groups))
                .put("without_groups", new JsonArray(withoutGroups))
                .put("rules", rules)
                .put("quotas", quotas);
        throttle.ifPresent(rate -> link.put("max_bytes_per_second", rate));
        return link;
    }
}
