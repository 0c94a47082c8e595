package io.millrace.feature.tiering.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows how much of a topic is in remote storage and how much is on local disks. */
@Command(
        name = "storage",
        aliases = "store",
        description = "Show a topic's tiered storage status: local and remote size, cost, and the next upload.")
public final class TopicStoreCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "topic", description = "Name of the topic.")
    private String topic = "";

    public TopicStoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject stored = node.httpClient().get("/admin/topics/" + BrokerHttpClient.urlEncode(topic) + "/store");
        if (!stored.getBoolean("enabled") && stored.getLong("store_objects") == 0) {
            console.printlnAndFlush("Topic " + topic
                    + " is stored only on local disks. Set remote.storage.enable=true to enable tiered storage.");
            showRequests(stored);
            return ExitCode.OK;
        }
        console.println(String.format(
                Locale.ROOT,
                "Topic %s has %s in remote storage (%s), at a cost of %.2f per month"
                        + " (remote.store.price.gb.month), and %s on its leaders' local disks.",
                topic,
                bytes(stored, "store_bytes"),
                DisplayFormat.count(stored.getLong("store_objects"), "object"),
                stored.getDouble("cost_per_month"),
                bytes(stored, "disk_bytes")));
        showRequests(stored);
        for (JsonObject away : entries(stored, "away")) {
            console.println("Broker %d has been unable to access remote storage for %s. %s"
                    .formatted(
                            away.getInteger("broker"),
                            Amounts.duration(away.getLong("seconds") * 1_000),
                            Objects.toString(away.getString("reason"), "See its log for the cause.")));
        }
        stored.getJsonArray("unanswered")
                .forEach(silent ->
                        console.printErr("Broker " + silent + " did not respond, so its local data is not included."));
        partitions(stored).print(console);
        return ExitCode.OK;
    }

    private void showRequests(JsonObject stored) {
        JsonObject requests = stored.getJsonObject("cluster_requests");
        if (requests == null) {
            return;
        }
        console.println(String.format(
                Locale.ROOT,
                "At the rate of the last %s, the cluster sends %,d write, %,d list and %,d read requests per"
                        + " month for all topics and backups, at a cost of %.2f (remote.store.price.1000.*).",
                Amounts.duration(requests.getLong("window_ms")),
                requests.getLong("writes_per_month"),
                requests.getLong("lists_per_month"),
                requests.getLong("reads_per_month"),
                requests.getDouble("cost_per_month")));
        requests.getJsonArray("unanswered")
                .forEach(node ->
                        console.printErr("Broker " + node + " did not respond, so its requests are not included."));
    }

    private static Table partitions(JsonObject stored) {
        Table table = new Table(
                "partition", "start", "remote end", "remote size", "local start", "local size", "next upload");
        for (JsonObject partition : entries(stored, "partitions")) {
            table.row(
                    partition.getInteger("partition"),
                    Objects.toString(partition.getLong("start_offset"), "-"),
                    Objects.toString(partition.getLong("store_end_offset"), "-"),
                    bytes(partition, "store_bytes"),
                    Objects.toString(partition.getLong("disk_start_offset"), "-"),
                    bytes(partition, "disk_bytes"),
                    nextUpload(partition));
        }
        return table;
    }

    private static String nextUpload(JsonObject partition) {
        Long dueInMs = partition.getLong("next_copy_in_ms");
        if (dueInMs == null) {
            return "-";
        }
        if (partition.getLong("waiting_bytes") > 0) {
            return bytes(partition, "waiting_bytes") + " pending";
        }
        return dueInMs == 0
                ? "after the next write"
                : "in " + Amounts.duration(dueInMs) + ", or when the segment is full";
    }

    private static String bytes(JsonObject of, String field) {
        Long bytes = of.getLong(field);
        return bytes == null ? "-" : DisplayFormat.bytes(bytes.doubleValue());
    }

    private static List<JsonObject> entries(JsonObject stored, String field) {
        return stored.getJsonArray(field).stream().map(JsonObject.class::cast).toList();
    }
}
