package io.millrace.cli.transaction;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the state of transactional IDs. */
@Command(
        name = "describe",
        description = {
            "Show the coordinator, producer, state, age and partitions of transactional IDs.",
            "With --http, also show the client ID and host that last used each transactional ID. The"
                    + " Kafka protocol does not expose them. They are not persisted, so they can be unknown after a"
                    + " restart."
        })
final class TransactionDescribeCommand implements Callable<Integer> {
    private static final List<String> COLUMNS =
            List.of("transactional id", "coordinator", "producer id", "epoch", "state", "timeout", "age", "partitions");

    private final Console console;
    private final Clock clock;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "1..*", paramLabel = "transactional-id", description = "Transactional ID.")
    private List<String> ids = List.of();

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description = "HTTP address of any broker, used to look up the client ID and host.")
    private Optional<String> http = Optional.empty();

    TransactionDescribeCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        Table table = new Table(Stream.concat(COLUMNS.stream(), http.isPresent() ? Stream.of("owner") : Stream.empty())
                .toArray(String[]::new));
        Optional<BrokerHttpClient> node = http.map(given -> client.http(http));
        try (Admin admin = client.admin()) {
            for (var described : KnownTransactions.describe(admin, ids).entrySet()) {
                addTo(table, described.getKey(), described.getValue(), node);
            }
        }
        table.print(console);
        return ExitCode.OK;
    }

    private static String owner(String id, Optional<BrokerHttpClient> node) throws InterruptedException {
        if (node.isEmpty()) {
            return "";
        }
        JsonObject known = node.get().get("/admin/transactions/" + BrokerHttpClient.urlEncode(id));
        String client = known.getString("client_id");
        return client == null ? "unknown" : client + " (" + known.getString("client_host", "-") + ")";
    }

    private void addTo(Table table, String id, TransactionDescription transaction, Optional<BrokerHttpClient> node)
            throws InterruptedException {
        String age = transaction.transactionStartTimeMs().isPresent()
                ? Amounts.duration(
                        clock.nowMs() - transaction.transactionStartTimeMs().getAsLong())
                : "-";
        String partitions = transaction.topicPartitions().stream()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .map(TopicPartition::toString)
                .collect(Collectors.joining(","));
        table.row(
                id,
                transaction.coordinatorId(),
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.state(),
                Amounts.duration(transaction.transactionTimeoutMs()),
                age,
                partitions.isEmpty() ? "-" : partitions,
                owner(id, node));
    }
}
