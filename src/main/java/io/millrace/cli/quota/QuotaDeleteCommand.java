package io.millrace.cli.quota;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deletes all quotas of an entity. */
@Command(name = "delete", description = "Delete all quotas of a user, client ID or IP address.")
final class QuotaDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private QuotaEntityOptions owner = new QuotaEntityOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    QuotaDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ClientQuotaEntity entity = owner.entity();
        try (Admin admin = client.admin()) {
            Map<String, Double> quotas = admin.describeClientQuotas(ClientQuotaFilter.all())
                    .entities()
                    .get()
                    .getOrDefault(entity, Map.of());
            if (quotas.isEmpty()) {
                throw CommandFailure.failed("No quotas found for " + QuotaEntityOptions.describe(entity)
                        + ". Run 'millrace quota list' to list all quotas.");
            }
            List<ClientQuotaAlteration.Op> changes = quotas.keySet().stream()
                    .map(name -> new ClientQuotaAlteration.Op(name, null))
                    .toList();
            admin.alterClientQuotas(
                            List.of(new ClientQuotaAlteration(entity, changes)),
                            new AlterClientQuotasOptions().validateOnly(change.dryRun()))
                    .all()
                    .get();
            change.stopIfDryRun("Delete the quotas of " + QuotaEntityOptions.describe(entity) + ": "
                    + String.join(", ", new TreeSet<>(quotas.keySet())));
        }
        console.printErr("Deleted the quotas of " + QuotaEntityOptions.describe(entity) + ".");
        return ExitCode.OK;
    }
}
