package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.schemas.http.SchemaJson.RegisteredSchema;
import io.millrace.feature.schemas.http.SchemaJson.SchemaCompatibility;
import io.millrace.feature.schemas.http.SchemaJson.SchemaSubmission;
import io.millrace.http.json.ApiJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Registers a schema under a subject. */
@Command(
        name = "register",
        description = {
            "Register a schema as the next version of a subject, unless it is already registered.",
            "  millrace schema register orders-value orders.avsc"
        })
final class SchemaRegisterCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private Registry registry = new Registry();

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private SchemaFile schema = new SchemaFile();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    SchemaRegisterCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        SchemaSubmission body = schema.body(console);
        String path = Registry.path(schema.subject()) + "/versions" + schema.query();
        if (change.dryRun()) {
            change.stopIfDryRun(plan(body));
        }
        json.print(
                console,
                registry.client().post(path, body, RegisteredSchema.class),
                registered -> console.printlnAndFlush("The schema is registered as version " + registered.version()
                        + " of " + schema.subject() + " with ID " + registered.id() + "."));
        return ExitCode.OK;
    }

    private String plan(SchemaSubmission body) throws InterruptedException {
        BrokerHttpClient node = registry.client();
        BrokerHttpClient.Response known =
                node.postHarmless(Registry.path(schema.subject()) + schema.query(), ApiJson.text(body));
        if (known.isOk()) {
            return "The schema is already version " + ((JsonObject) known.json()).getInteger("version") + " of "
                    + schema.subject() + ".";
        }
        SchemaCompatibility checked = registry.compatibility(schema, body);
        if (!checked.compatible()) {
            throw CommandFailure.failed("The schema is incompatible with " + schema.subject() + ". "
                    + String.join(" ", Objects.requireNonNullElse(checked.messages(), List.<String>of())));
        }
        return "Register the schema as the next version of " + schema.subject() + ".";
    }
}
