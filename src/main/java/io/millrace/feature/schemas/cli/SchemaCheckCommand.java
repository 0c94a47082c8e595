package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.schemas.http.SchemaJson.SchemaCompatibility;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks whether a schema could be registered, for example in a build before a release. */
@Command(
        name = "check",
        description = {
            "Check whether a schema is compatible with a subject, without registering it. Exits with code"
                    + " 1 if it is incompatible.",
            "  millrace schema check orders-value orders.avsc"
        })
final class SchemaCheckCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private Registry registry = new Registry();

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private SchemaFile schema = new SchemaFile();

    SchemaCheckCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        BrokerHttpClient node = registry.client();
        SchemaCompatibility checked = registry.compatibility(schema, schema.body(console));
        String level = node.get("/config/" + BrokerHttpClient.urlEncode(schema.subject()) + "?defaultToGlobal=true")
                .getString("compatibilityLevel");
        json.print(console, checked, result -> {
            console.printlnAndFlush("The schema is %s with %s (compatibility level %s)%s"
                    .formatted(
                            result.compatible() ? "compatible" : "incompatible",
                            schema.subject(),
                            level,
                            result.compatible() ? "." : ":"));
            Objects.requireNonNullElse(result.messages(), List.<String>of())
                    .forEach(message -> console.printlnAndFlush("  " + message));
        });
        return checked.compatible() ? ExitCode.OK : ExitCode.FAILED;
    }
}
