package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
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
    private SchemaFile schema = new SchemaFile();

    SchemaCheckCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        BrokerHttpClient node = registry.client();
        String path =
                "/compatibility" + Registry.path(schema.subject()) + "/versions" + schema.query() + "&verbose=true";
        JsonObject checked = (JsonObject) node.requireSuccess(node.send("POST", path, schema.body(console)));
        String level = node.get("/config/" + BrokerHttpClient.urlEncode(schema.subject()) + "?defaultToGlobal=true")
                .getString("compatibilityLevel");
        if (checked.getBoolean("is_compatible")) {
            console.printlnAndFlush(
                    "The schema is compatible with " + schema.subject() + " (compatibility level " + level + ").");
            return ExitCode.OK;
        }
        console.printlnAndFlush(
                "The schema is incompatible with " + schema.subject() + " (compatibility level " + level + "):");
        checked.getJsonArray("messages", new JsonArray()).forEach(message -> console.printlnAndFlush("  " + message));
        return ExitCode.FAILED;
    }
}
