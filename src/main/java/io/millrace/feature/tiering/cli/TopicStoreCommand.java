package io.millrace.feature.tiering.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.millrace.feature.tiering.http.TopicStorage;
import io.millrace.feature.tiering.http.TopicStorage.Outage;
import io.millrace.feature.tiering.http.TopicStorage.Partition;
import io.millrace.feature.tiering.http.TopicStorage.Requests;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows how much of a topic is in remote storage and how much is on local disks. */
@Command(
        name = "storage",
        description = "Show a topic's tiered storage status: local and remote size, cost, and the next upload.")
public final class TopicStoreCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "topic", description = "Name of the topic.")
    private String topic = "";

    @Mixin
    private JsonOption json = new JsonOption();

    public TopicStoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        TopicStorage stored = node.httpClient()
                .get("/admin/topics/" + BrokerHttpClient.urlEncode(topic) + "/store", TopicStorage.class);
        json.print(console, stored, this::print);
        CommandFailure.requireAllResponded(stored.unresponsiveBrokers());
        if (stored.clusterRequests() != null) {
            CommandFailure.requireAllResponded(stored.clusterRequests().unresponsiveBrokers());
        }
        return ExitCode.OK;
    }

    private void print(TopicStorage stored) {
        if (!stored.enabled() && stored.storeObjects() == 0) {
            console.printlnAndFlush("Topic " + topic
                    + " is stored only on local disks. Set remote.storage.enable=true to enable tiered storage.");
            showRequests(stored);
            return;
        }
        console.println(String.format(
                Locale.ROOT,
                "Topic %s has %s in remote storage (%s), at a cost of %.2f per month"
                        + " (remote.store.price.gb.month), and %s on its leaders' local disks.",
                topic,
                bytes(stored.remoteBytes()),
                DisplayFormat.count(stored.storeObjects(), "object"),
                stored.costPerMonth(),
                bytes(stored.diskBytes())));
        showRequests(stored);
        for (Outage outage : stored.remoteErrors()) {
            console.println("Broker %s has been unable to access remote storage for %s. %s"
                    .formatted(
                            outage.broker(),
                            Amounts.duration(outage.seconds() * 1_000),
                            Objects.toString(outage.reason(), "See its log for the cause.")));
        }
        partitions(stored).print(console);
    }

    private void showRequests(TopicStorage stored) {
        Requests requests = stored.clusterRequests();
        if (requests == null) {
            return;
        }
        console.println(String.format(
                Locale.ROOT,
                "At the rate of the last %s, the cluster sends %,d write, %,d list and %,d read requests per"
                        + " month for all topics and backups, at a cost of %.2f (remote.store.price.1000.*).",
                Amounts.duration(requests.windowMs()),
                requests.writesPerMonth(),
                requests.listsPerMonth(),
                requests.readsPerMonth(),
                requests.costPerMonth()));
    }

    private static Table partitions(TopicStorage stored) {
        Table table = new Table(
                "partition", "start", "remote end", "remote size", "local start", "local size", "next upload");
        for (Partition partition : stored.partitions()) {
            table.row(
                    partition.partition(),
                    Objects.toString(partition.startOffset(), "-"),
                    Objects.toString(partition.storeEndOffset(), "-"),
                    bytes(partition.remoteBytes()),
                    Objects.toString(partition.diskStartOffset(), "-"),
                    bytes(partition.diskBytes()),
                    nextUpload(partition));
        }
        return table;
    }

    private static String nextUpload(Partition partition) {
        Long dueInMs = partition.nextCopyInMs();
        if (dueInMs == null) {
            return "-";
        }
        if (partition.waitingBytes() != null && partition.waitingBytes() > 0) {
            return bytes(partition.waitingBytes()) + " pending";
        }
        return dueInMs == 0
                ? "after the next write"
                : "in " + Amounts.duration(dueInMs) + ", or when the segment is full";
    }

    private static String bytes(@Nullable Long bytes) {
        return bytes == null ? "-" : DisplayFormat.bytes(bytes.doubleValue());
    }
}
