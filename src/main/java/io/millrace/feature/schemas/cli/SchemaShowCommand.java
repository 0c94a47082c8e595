package io.millrace.feature.schemas.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Shows a schema. Its metadata goes to standard error and its text to standard output, so that it can be redirected to
 * a file.
 */
@Command(
        name = "show",
        description = {
            "Print a schema by subject or by ID.",
            "  millrace schema show orders-value > orders.avsc",
            "  millrace schema show --id 17"
        })
final class SchemaShowCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private Registry registry = new Registry();

    @Parameters(arity = "0..1", paramLabel = "subject", description = "Name of the subject.")
    private Optional<String> subject = Optional.empty();

    @Option(
            names = "--version",
            paramLabel = "version",
            defaultValue = "latest",
            description = "Version of the subject. Default: latest.")
    private String version = "latest";

    @Option(names = "--id", paramLabel = "id", description = "Look up the schema by its ID instead of by subject.")
    private Optional<Integer> id = Optional.empty();

    @Option(names = "--raw", description = "Print the schema as stored, without pretty-printing.")
    private boolean raw;

    SchemaShowCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (subject.isPresent() == id.isPresent()) {
            throw CommandFailure.usage("Specify either a subject or --id.");
        }
        JsonObject schema = id.isPresent()
                ? registry.get("/schemas/ids/" + id.get())
                : registry.get(Registry.path(subject.get()) + "/versions/" + version);
        console.printErr(title(schema));
        schema.getJsonArray("references", new JsonArray())
                .forEach(reference -> console.printErr("  references " + reference));
        console.records().println(text(schema.getString("schema")));
        return ExitCode.OK;
    }

    private String title(JsonObject schema) {
        String type = schema.getString("schemaType", "AVRO");
        return id.isPresent()
                ? "ID " + id.get() + ", " + type
                : "Version " + schema.getInteger("version") + " of " + schema.getString("subject") + ", ID "
                        + schema.getInteger("id") + ", " + type;
    }

    private String text(String stored) {
        try {
            return raw ? stored : Json.encodePrettily(Json.decodeValue(stored));
        } catch (DecodeException noJson) {
            return stored; // Protobuf schemas are not JSON.
        }
    }
}
