package io.millrace.cli.transaction;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.errors.PolicyViolationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists transactional ids. */
@Command(name = "list", description = "List transactional IDs with their coordinator, producer ID and state.")
final class TransactionListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Option(
            names = "--state",
            paramLabel = "state",
            split = ",",
            description = "List only transactions in these states: empty, ongoing, prepare-commit, prepare-abort,"
                    + " complete-commit, complete-abort.")
    private Set<String> states = Set.of();

    @Option(
            names = "--longer-than",
            paramLabel = "duration",
            description = "List only transactions that started longer ago than this, such as 5m.")
    private Optional<Duration> longerThan = Optional.empty();

    @Option(
            names = "--pattern",
            paramLabel = "regex",
            description = "List only transactional IDs that fully match this regular expression.")
    private Optional<String> pattern = Optional.empty();

    @Mixin
    private JsonOption json = new JsonOption();

    private record Listed(String transactionalId, int coordinator, long producerId, String state) {}

    TransactionListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ListTransactionsOptions options = new ListTransactionsOptions()
                .filterStates(states.stream().map(TransactionListCommand::state).collect(Collectors.toSet()));
        longerThan.ifPresent(duration -> options.filterOnDuration(duration.toMillis()));
        pattern.ifPresent(options::filterOnTransactionalIdPattern);
        try (Admin admin = client.admin()) {
            Map<Integer, Collection<TransactionListing>> listed = new TreeMap<>(
                    admin.listTransactions(options).allByBrokerId().get());
            List<Listed> found = new ArrayList<>();
            listed.forEach((node, transactions) -> transactions.stream()
                    .sorted((one, other) -> one.transactionalId().compareTo(other.transactionalId()))
                    .forEach(each -> found.add(new Listed(
                            each.transactionalId(),
                            node,
                            each.producerId(),
                            each.state().toString()))));
            json.printList(console, "transactions", found, this::print);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof PolicyViolationException) {
                throw CommandFailure.failed(
                        "A broker has too many transactional IDs for one response. Select some with --state or --pattern.",
                        failed);
            }
            throw failed;
        }
        return ExitCode.OK;
    }

    private void print(List<Listed> transactions) {
        Table table = new Table("transactional id", "coordinator", "producer id", "state");
        transactions.forEach(
                each -> table.row(each.transactionalId(), each.coordinator(), each.producerId(), each.state()));
        table.print(console);
    }

    private static TransactionState state(String text) {
        String wanted = text.replace("-", "");
        return Arrays.stream(TransactionState.values())
                .filter(state -> state.toString().equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() ->
                        CommandFailure.usage("Unknown transaction state '" + text + "'. See --help for valid states."));
    }
}
