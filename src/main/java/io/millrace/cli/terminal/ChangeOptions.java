package io.millrace.cli.terminal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Option;

/**
 * The options of every command that changes something. Before its first change, such a command passes its plan to
 * {@link #confirm} or {@link #stopIfDryRun}. In a dry run, neither returns: {@link ChangeRunner} prints the plan. A command
 * therefore validates as much as it can before that call. Confined to its command.
 */
public final class ChangeOptions {
    @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Make the change without asking for confirmation.")
    private boolean yes;

    private final List<String> plan = new ArrayList<>();

    /** Reads a value that is equal for as long as a plan is about the same objects. */
    @FunctionalInterface
    public interface Identities {
        Object read() throws InterruptedException, ExecutionException;
    }

    /** Ends a dry run, successfully. */
    static final class DryRunComplete extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    public boolean dryRun() {
        return dryRun;
    }

    /** Returns the query parameter with which the HTTP API only validates a change in a dry run. */
    public String dryRunParameter() {
        return "dry_run=" + dryRun;
    }

    /** Declares a change that needs no confirmation. */
    public void stopIfDryRun(List<String> lines) {
        plan.addAll(lines);
        if (dryRun) {
            throw new DryRunComplete();
        }
    }

    public void stopIfDryRun(String line) {
        stopIfDryRun(List.of(line));
    }

    /**
     * Shows the plan of an irreversible change, and returns if the user confirms it.
     *
     * @throws CommandFailure if the user does not; the caller must then change nothing
     */
    public void confirm(Console console, List<String> lines) throws IOException {
        stopIfDryRun(lines);
        Confirmation.require(console, lines, yes);
    }

    /**
     * As {@link #confirm(Console, List)}, for a change whose request can only name its objects. Fails if their identities after the
     * prompt are not those before it.
     *
     * @param subject names the objects for the error message
     */
    public void confirm(Console console, List<String> lines, String subject, Identities identities)
            throws IOException, InterruptedException, ExecutionException {
        Optional<Object> planned = prompts() ? Optional.of(identities.read()) : Optional.empty();
        confirm(console, lines);
        if (planned.isPresent() && !planned.get().equals(identities.read())) {
            throw outdated(subject);
        }
    }

    /**
     * Asks once more for a confirmed deletion, because records have arrived that its plan did not count. This confirmation includes later
     * records, so that a busy topic can be deleted.
     */
    public void confirmLaterRecords(Console console, List<String> current) throws IOException {
        console.printErr(
                "Nothing was deleted yet, because the records have changed since that plan. This is the current plan.");
        List<String> lines = new ArrayList<>(current);
        lines.add("Records that arrive from now on will be deleted too.");
        Confirmation.require(console, lines, yes);
    }

    /** Returns whether a confirmation waits for the user. */
    public boolean prompts() {
        return !yes && !dryRun;
    }

    /** Returns the error for a confirmed plan that no longer applies. */
    public static CommandFailure outdated(String subject) {
        return CommandFailure.failed("Nothing was changed, because " + subject
                + " changed after the plan was shown. Run the command again to review the current plan.");
    }

    /** Adds lines that only a dry run and {@code --json} show, before those of the next call. */
    public void addToPlan(List<String> lines) {
        plan.addAll(lines);
    }

    public boolean yes() {
        return yes;
    }

    List<String> plan() {
        return List.copyOf(plan);
    }
}
