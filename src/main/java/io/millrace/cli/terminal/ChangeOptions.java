package io.millrace.cli.terminal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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

    /** Adds lines that only a dry run and {@code --json} show, before those of the next call. */
    public void addToPlan(List<String> lines) {
        plan.addAll(lines);
    }

    boolean yes() {
        return yes;
    }

    List<String> plan() {
        return List.copyOf(plan);
    }
}
