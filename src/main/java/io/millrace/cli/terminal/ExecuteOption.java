package io.millrace.cli.terminal;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a command that is a dry run by default, and never prompts. Confined to its command. */
public final class ExecuteOption {
    @Option(
            names = "--execute",
            description = "Apply the plan. Without this option or --yes, the command is a dry run.")
    private boolean execute;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    /** Returns whether to apply the plan. {@code --dry-run} overrides the other options. */
    public boolean enabled() {
        return (execute || change.yes()) && !change.dryRun();
    }

    /** Returns the last line of a dry run. */
    public String hint() {
        return hint("");
    }

    /** Also names the arguments that limit the change to the plan, each after a space. */
    public String hint(String bounds) {
        return change.dryRun()
                ? ChangeRunner.DRY_RUN_NOTE
                : "Nothing was changed. Add --execute" + bounds + " to apply this plan.";
    }
}
