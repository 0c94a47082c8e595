package io.millrace.feature.schemas.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.schemas.http.SchemaJson.RegisteredSchema;
import java.io.IOException;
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

    SchemaRegisterCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        String path = Registry.path(schema.subject()) + "/versions" + schema.query();
        json.print(
                console,
                registry.client().post(path, schema.body(console), RegisteredSchema.class),
                registered -> console.printlnAndFlush("The schema is registered as version " + registered.version()
                        + " of " + schema.subject() + " with ID " + registered.id() + "."));
        return ExitCode.OK;
    }
}
