package io.millrace.cli.quota;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Sets quotas. */
@Command(
        name = "set",
        description = {
            "Set quotas for a user, client ID or IP address.",
            "producer_byte_rate and consumer_byte_rate are in bytes per second. request_percentage is a"
                    + " percentage of one thread's time. controller_mutation_rate is in partitions created or"
                    + " deleted per second. connection_creation_rate (--ip only) is in connections per second.",
            "  millrace quota set --user ann producer_byte_rate=1MB"
        })
final class QuotaSetCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private QuotaEntityOptions owner = new QuotaEntityOptions();

    @Parameters(arity = "1..*", paramLabel = "QUOTA=RATE", description = "Quota name and its limit.")
    private List<String> limits = new ArrayList<>();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    QuotaSetCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ClientQuotaEntity entity = owner.entity();
        entity.entries().values().stream()
                .filter(Objects::nonNull) // The default has no name.
                .flatMap(name -> Whitespace.validationError(name).stream())
                .findFirst()
                .ifPresent(why -> {
                    throw CommandFailure.usage(why);
                });
        List<ClientQuotaAlteration.Op> changes =
                limits.stream().map(QuotaSetCommand::change).toList();
        try (Admin admin = client.admin()) {
            admin.alterClientQuotas(
                            List.of(new ClientQuotaAlteration(entity, changes)),
                            new AlterClientQuotasOptions().validateOnly(change.dryRun()))
                    .all()
                    .get();
        }
        change.stopIfDryRun(
                "Set the quotas of " + QuotaEntityOptions.describe(entity) + ": " + String.join(", ", limits));
        console.printErr(
                "Updated the quotas of " + QuotaEntityOptions.describe(entity) + ": " + String.join(", ", limits));
        return ExitCode.OK;
    }

    private static ClientQuotaAlteration.Op change(String limit) {
        int equals = limit.indexOf('=');
        String quota = limit.substring(0, Math.max(0, equals)).strip();
        try {
            return new ClientQuotaAlteration.Op(
                    quota,
                    Double.valueOf(Quantity.normalize(
                            quota, limit.substring(equals + 1).strip())));
        } catch (NumberFormatException notNumber) {
            throw CommandFailure.usage(
                    "Invalid quota '" + limit + "'. Expected QUOTA=RATE, such as producer_byte_rate=1MB.");
        }
    }
}
