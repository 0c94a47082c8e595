package io.millrace.cli.alert;

import io.millrace.cli.terminal.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Parent of the alert commands. */
@Command(name = "alert", synopsisSubcommandLabel = "COMMAND", description = "List the alerts of the cluster.")
public final class AlertCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    public static CommandLine withSubcommands(Console console) {
        return new CommandLine(new AlertCommand()).addSubcommand(new AlertListCommand(console));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing alert subcommand.");
    }
}
