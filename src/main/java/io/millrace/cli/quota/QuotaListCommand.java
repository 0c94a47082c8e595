package io.millrace.cli.quota;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists all quotas. */
@Command(name = "list", description = "List all quotas.")
final class QuotaListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    /** A null name in {@code entity} is the default entity. */
    private record Quotas(Map<String, String> entity, Map<String, Double> quotas) {}

    QuotaListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        Map<String, Quotas> byOwner = new TreeMap<>();
        try (Admin admin = client.admin()) {
            Map<ClientQuotaEntity, Map<String, Double>> all = admin.describeClientQuotas(ClientQuotaFilter.all())
                    .entities()
                    .get();
            all.forEach((entity, quotas) -> byOwner.put(
                    QuotaEntityOptions.describe(entity),
                    new Quotas(new TreeMap<>(entity.entries()), new TreeMap<>(quotas))));
        }
        Table table = new Table("entity", "quota", "value");
        byOwner.forEach(
                (owner, quotas) -> quotas.quotas().forEach((name, rate) -> table.row(owner, name, plain(rate))));
        json.printList(console, "quotas", List.copyOf(byOwner.values()), all -> table.print(console));
        return ExitCode.OK;
    }

    private static String plain(double rate) {
        return new BigDecimal(Double.toString(rate)).stripTrailingZeros().toPlainString();
    }
}
