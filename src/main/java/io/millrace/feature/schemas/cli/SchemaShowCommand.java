package io.millrace.feature.schemas.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.schemas.http.SchemaJson.StoredSchema;
import io.millrace.feature.schemas.http.SchemaJson.VersionedSchema;
import io.millrace.http.json.ApiJson;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import java.util.Objects;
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

    @Mixin
    private JsonOption json = new JsonOption();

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
        if (id.isPresent()) {
            json.print(
                    console,
                    registry.client().get("/schemas/ids/" + id.get(), StoredSchema.class),
                    found -> print("ID " + id.get(), found));
        } else {
            json.print(
                    console,
                    registry.client().get(Registry.path(subject.get()) + "/versions/" + version, VersionedSchema.class),
                    found -> print(
                            "Version " + found.version() + " of " + found.subject() + ", ID " + found.id(),
                            found.content()));
        }
        return ExitCode.OK;
    }

    private void print(String title, StoredSchema schema) {
        console.printErr(title + ", " + Objects.requireNonNullElse(schema.schemaType(), "AVRO"));
        schema.references().forEach(reference -> console.printErr("  references " + ApiJson.text(reference)));
        console.records().println(text(schema.schema()));
    }

    private String text(String stored) {
        try {
            return raw ? stored : Json.encodePrettily(Json.decodeValue(stored));
        } catch (DecodeException noJson) {
            return stored; // Protobuf schemas are not JSON.
        }
    }
}
