package io.millrace.cli.transaction;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Aborts transactions by transactional ID, which fences the producer, or aborts a hanging transaction on a partition.
 */
@Command(
        name = "abort",
        description = {
            "Abort the ongoing transactions of the given transactional IDs and fence their producers.",
            "With --hanging and --producer-id, abort a hanging transaction reported by 'find-hanging'."
        })
final class TransactionAbortCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "0..*", paramLabel = "transactional-id", description = "Transactional ID.")
    private List<String> ids = List.of();

    @Option(
            names = "--hanging",
            paramLabel = "topic-partition",
            description = "Partition with the hanging transaction, such as orders-3.")
    private Optional<String> hanging = Optional.empty();

    @Option(names = "--producer-id", paramLabel = "id", description = "Producer ID of the hanging transaction.")
    private Optional<Long> producerId = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TransactionAbortCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        boolean one = hanging.isPresent() && producerId.isPresent();
        if (one == !ids.isEmpty() || hanging.isPresent() != producerId.isPresent()) {
            throw CommandFailure.usage(
                    "Specify either transactional IDs, or both --hanging and --producer-id for a hanging transaction.");
        }
        try (Admin admin = client.admin()) {
            if (one) {
                abortHanging(admin, partition(hanging.get()), producerId.get());
            } else {
                abort(admin);
            }
        }
        return ExitCode.OK;
    }

    private void abort(Admin admin) throws InterruptedException, ExecutionException, IOException {
        List<String> plan = new ArrayList<>(List.of("These transactions will be aborted and their producers fenced:"));
        for (var described :
                KnownTransactions.describe(admin, client.outages(), ids).entrySet()) {
            plan.add("  " + described.getKey() + ": " + described.getValue().state() + ", "
                    + DisplayFormat.count(described.getValue().topicPartitions().size(), "partition"));
        }
        change.confirm(console, plan, "a transaction of the plan", () -> identities(admin));
        admin.fenceProducers(ids).all().get();
        ids.forEach(id -> console.printlnAndFlush("Aborted any ongoing transaction of " + id + "."));
    }

    /** Fencing also aborts a transaction that began after the plan, or that a new producer began. */
    private Map<String, List<Object>> identities(Admin admin) throws InterruptedException, ExecutionException {
        Map<String, List<Object>> found = new HashMap<>();
        KnownTransactions.describe(admin, client.outages(), ids)
                .forEach((id, transaction) -> found.put(
                        id,
                        List.of(
                                transaction.producerId(),
                                transaction.producerEpoch(),
                                transaction.transactionStartTimeMs())));
        return found;
    }

    private void abortHanging(Admin admin, TopicPartition partition, long producer)
            throws InterruptedException, ExecutionException, IOException {
        OpenTransactions transactions = new OpenTransactions(admin, client.outages());
        OpenTransaction open = transactions.find(List.of(partition)).stream()
                .filter(each -> each.producer().producerId() == producer)
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed(
                        "Producer ID " + producer + " has no open transaction on " + partition + "."));
        transactions.requireVisibleCoordinators();
        requireHanging(transactions, open);
        change.confirm(
                console,
                List.of(
                        "The transaction of producer ID " + producer + " on " + partition + ", open since offset "
                                + open.startOffset() + ", will be aborted.",
                        "No coordinator tracks it."));
        requireHanging(transactions, open); // The prompt may have been open for a long time.
        admin.abortTransaction(open.abortSpec()).all().get();
        console.printlnAndFlush("Aborted the transaction of producer ID " + producer + " on " + partition + ".");
    }

    private static void requireHanging(OpenTransactions transactions, OpenTransaction open)
            throws InterruptedException, ExecutionException {
        String subject = "The transaction of producer ID " + open.producer().producerId() + " on " + open.partition();
        String id = transactions.transactionalIds(List.of(open)).get(open);
        if (id != null) {
            throw CommandFailure.failed(subject + " is not hanging: its coordinator tracks it as '" + id
                    + "'. If it were aborted on one partition, it could still commit on the others."
                    + " To abort all of it, run: millrace transaction abort " + id);
        }
        if (transactions.stillOpen(List.of(open)).isEmpty()) {
            throw CommandFailure.failed(subject + " has completed in the meantime. Nothing was aborted.");
        }
    }

    private static TopicPartition partition(String text) {
        int dash = text.lastIndexOf('-');
        if (dash <= 0 || !text.substring(dash + 1).matches("\\d{1,9}")) {
            throw CommandFailure.usage("Invalid partition '" + text + "'. Expected topic-partition, such as orders-3.");
        }
        return new TopicPartition(text.substring(0, dash), Integer.parseInt(text.substring(dash + 1)));
    }
}
