package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a subject or one of its versions, after showing the plan and asking for confirmation. */
@Command(
        name = "delete",
        description = {
            "Delete a subject or one of its versions. Prompts for confirmation.",
            "By default this is a soft delete: the schema can still be looked up by ID until it is"
                    + " deleted with --permanent."
        })
final class SchemaDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private Registry registry = new Registry();

    @Parameters(paramLabel = "subject", description = "Name of the subject.")
    private String subject = "";

    @Option(names = "--version", paramLabel = "version", description = "Delete only this version.")
    private Optional<Integer> version = Optional.empty();

    @Option(
            names = "--permanent",
            description =
                    "Delete permanently (hard delete). Records that use the schema can no longer be deserialized.")
    private boolean permanent;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    SchemaDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        List<Integer> seen = registry.versions(subject, false);
        List<Integer> all = registry.versions(subject, true);
        List<Integer> concerned = (permanent ? all : seen)
                .stream()
                        .filter(number -> version.isEmpty() || version.get().equals(number))
                        .toList();
        if (concerned.isEmpty()) {
            throw CommandFailure.failed("Nothing to delete: " + subject + " has no matching version"
                    + (all.isEmpty()
                            ? "."
                            : " that is still active. Use --permanent to remove soft-deleted versions."));
        }
        String path = Registry.path(subject)
                + version.map(number -> "/versions/" + number).orElse("");
        boolean active = concerned.stream().anyMatch(seen::contains);
        // Another vendor's registry would ignore the parameter, and delete.
        if (change.dryRun()
                && registry.client().send("GET", "/admin/cluster", "").isOk()) {
            delete(path + "?dry_run=true&permanent=" + !active);
        }
        change.confirm(console, plan(concerned), "subject " + subject, this::schemaIds);
        if (active) {
            delete(path);
        }
        if (permanent) {
            delete(path + "?permanent=true");
        }
        console.printlnAndFlush("Deleted " + DisplayFormat.count(concerned.size(), "version") + " of " + subject + ".");
        return ExitCode.OK;
    }

    /** Returns the schema ID of each version that the command selects. A subject that is created again repeats its version numbers. */
    private Map<Integer, Integer> schemaIds() throws InterruptedException {
        Map<Integer, Integer> ids = new HashMap<>();
        for (int number : registry.versions(subject, permanent)) {
            if (version.orElse(number) == number) {
                ids.put(
                        number,
                        registry.client()
                                .get(Registry.path(subject) + "/versions/" + number + "?deleted=true")
                                .getInteger("id"));
            }
        }
        return ids;
    }

    private void delete(String path) throws InterruptedException {
        BrokerHttpClient node = registry.client();
        node.requireSuccess(node.send("DELETE", path, ""));
    }

    private List<String> plan(List<Integer> versions) {
        List<String> plan = new ArrayList<>();
        plan.add(
                permanent
                        ? "These versions will be permanently deleted. Records that use them can no longer be deserialized:"
                        : "These versions will be soft-deleted. Records that use them can still be deserialized:");
        plan.add("  " + subject + ": " + DisplayFormat.count(versions.size(), "version") + " ("
                + formatVersions(versions) + ")");
        return plan;
    }

    private static String formatVersions(List<Integer> versions) {
        return versions.size() <= 10
                ? String.join(", ", versions.stream().map(String::valueOf).toList())
                : versions.get(0) + " to " + versions.get(versions.size() - 1);
    }
}
