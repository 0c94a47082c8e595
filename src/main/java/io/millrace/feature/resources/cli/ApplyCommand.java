package io.millrace.feature.resources.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.resources.file.LocalFile;
import io.millrace.feature.resources.file.ResourceFile;
import io.millrace.feature.resources.http.ApplyRequest;
import io.millrace.feature.resources.http.ApplyResponse;
import io.millrace.feature.resources.http.ApplyResponse.PlannedChange;
import io.millrace.feature.resources.yaml.InvalidFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the cluster match a resource file. Shows the plan, and asks for confirmation if anything would be lost. */
@Command(
        name = "apply",
        description = {
            "Create and update the topics, configs, users, ACLs, quotas and schemas of a YAML file.",
            "Shows the plan first, and prompts for confirmation if a change deletes anything or replaces a password.",
            "  millrace apply -f resources.yaml"
        })
public final class ApplyCommand implements Callable<Integer> {
    static final String PATH = "/admin/resources";
    private static final Map<String, String> SIGNS = Map.of("create", "+ ", "update", "~ ", "delete", "- ");

    private final Console console;

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "file",
            required = true,
            description = "Resource file, or - for standard input.")
    private Path file = Path.of("");

    @Option(names = "--prune", description = "Also delete what the sections of the file do not list.")
    private boolean prune;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    private int applied;

    @Mixin
    private JsonOption json = new JsonOption();

    public ApplyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ResourceFile resources = read();
        if (resources.text().isBlank()) { // Often the output of a failed command in a pipeline.
            throw CommandFailure.usage(resources.name() + " is empty. Expected a section such as 'topics:'.");
        }
        ApplyRequest request = request(resources);
        ApplyResponse plan = submit("?dry_run=true", request, 0);
        List<PlannedChange> changes = plan.changes();
        show(changes, json.messages(console));
        plan.notices().forEach(notice -> console.printErr("Warning: " + notice));
        if (changes.isEmpty()) {
            json.print(
                    console,
                    change.dryRun() ? plan : ApplyResponse.completed(0, changes, plan.notices()),
                    result -> console.println("No changes. The cluster matches " + resources.name() + "."));
            return ExitCode.OK;
        }
        if (change.dryRun()) {
            json.print(console, plan, result -> console.printErr("Nothing was changed, because of --dry-run."));
            return ExitCode.OK;
        }
        confirm(changes, request);
        ApplyRequest confirmed = request.confirming(List.copyOf(ids(changes)));
        if (submit("", confirmed, changes.size()).state().equals("unconfirmed")) {
            throw CommandFailure.failed("The cluster changed after the plan was shown, and the new plan needs"
                    + " confirmation. " + progress() + " Run the command again.");
        }
        json.print(
                console,
                ApplyResponse.completed(applied, changes, plan.notices()),
                result -> console.println("Applied " + DisplayFormat.count(applied, "change") + ". The cluster matches "
                        + resources.name() + "."));
        return ExitCode.OK;
    }

    private ResourceFile read() throws IOException {
        boolean isInput = file.toString().equals("-");
        String name = isInput ? "standard input" : file.toString();
        try {
            return (isInput
                            ? LocalFile.read(name, console.in(), Path.of(""), System.getenv())
                            : LocalFile.read(file, System.getenv()))
                    .file();
        } catch (InvalidFileException invalid) {
            throw CommandFailure.usage(invalid.messages(name));
        }
    }

    private ApplyRequest request(ResourceFile resources) throws InterruptedException {
        Map<String, @Nullable String> secrets = new HashMap<>();
        if (!resources.secrets().isEmpty()) {
            // The broker rejects secrets on an unencrypted connection. Find that out before sending any.
            ApplyRequest probe = new ApplyRequest("{}", "probe", Map.of("env:NONE", ""), Map.of(), false, List.of());
            post("?dry_run=true", probe, false);
            resources.secrets().forEach((reference, secret) -> secrets.put(reference, secret.reveal()));
        }
        return new ApplyRequest(resources.text(), resources.name(), secrets, resources.schemaFiles(), prune, List.of());
    }

    /** Repeats the request until the broker has finished with it. */
    private ApplyResponse submit(String query, ApplyRequest request, int planned) throws InterruptedException {
        while (true) {
            ApplyResponse reply = post(query, request, planned > 0);
            applied += reply.applied();
            String state = reply.state();
            if (state.equals("failed")) {
                throw failure(reply);
            }
            if (!state.equals("in_progress")) {
                return reply;
            }
            if (applied > 2 * planned) {
                throw CommandFailure.failed("Another client keeps reverting the changes. " + progress());
            }
            String message = reply.message();
            console.printErr(message.isEmpty() ? "Applied " + applied + " of " + planned + " changes." : message);
        }
    }

    private ApplyResponse post(String query, ApplyRequest request, boolean isApplying) throws InterruptedException {
        try {
            return http.httpClient().post(PATH + query, request, ApplyResponse.class);
        } catch (CommandFailure failure) {
            if (!isApplying) {
                throw failure;
            }
            throw CommandFailure.failed(
                    failure.message() + " Run the command again to see which changes remain.", failure);
        }
    }

    private CommandFailure failure(ApplyResponse reply) {
        List<String> errors = reply.errors();
        errors.forEach(console::printErr);
        int count = reply.errorCount();
        return CommandFailure.failed("The file cannot be applied because of " + DisplayFormat.count(count, "error")
                + (count > errors.size() ? ", of which " + errors.size() + " are shown. " : ". ") + progress());
    }

    private String progress() {
        return applied == 0
                ? "Nothing was changed."
                : "The cluster already has " + DisplayFormat.count(applied, "change") + " of the plan.";
    }

    private static void show(List<PlannedChange> changes, Console console) {
        Map<String, Integer> counts = new HashMap<>();
        for (PlannedChange change : changes) {
            counts.merge(change.action(), 1, Integer::sum);
            console.println(SIGNS.get(change.action()) + change.text());
            change.warnings().forEach(warning -> console.println("    ! " + warning));
        }
        if (!changes.isEmpty()) {
            console.printlnAndFlush("Plan: %s to create, %s to update, %s to delete."
                    .formatted(
                            counts.getOrDefault("create", 0),
                            counts.getOrDefault("update", 0),
                            counts.getOrDefault("delete", 0)));
        }
    }

    /** Repeats the distinct warnings next to the prompt, because a long plan scrolls out of view. */
    private void confirm(List<PlannedChange> changes, ApplyRequest request) throws IOException, InterruptedException {
        List<PlannedChange> dangerous =
                changes.stream().filter(PlannedChange::needsConfirmation).toList();
        if (dangerous.isEmpty()) {
            return;
        }
        List<String> summary = new ArrayList<>();
        summary.add("This plan has " + DisplayFormat.count(dangerous.size(), "destructive change") + ".");
        dangerous.stream()
                .flatMap(change -> change.warnings().stream())
                .distinct()
                .forEach(warning -> summary.add("  " + warning));
        change.confirm(console, summary);
        if (change.prompts()
                && !ids(changes)
                        .containsAll(ids(submit("?dry_run=true", request, 0).changes()))) {
            throw ChangeOptions.outdated("the cluster");
        }
    }

    private static Set<String> ids(List<PlannedChange> changes) {
        return changes.stream().map(PlannedChange::id).collect(Collectors.toSet());
    }
}
