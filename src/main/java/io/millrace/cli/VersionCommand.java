package io.millrace.cli;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;

/** Prints the versions that matter in a bug report. */
@Command(name = "version", description = "Print the Millrace and Java versions.")
final class VersionCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    private record Versions(String version, String javaVersion) {}

    VersionCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        json.print(
                console,
                new Versions(BuildVersion.text(), Runtime.version().toString()),
                found -> console.println(versions()));
        return ExitCode.OK;
    }

    private static String versions() {
        return "Millrace " + BuildVersion.text() + " on Java " + Runtime.version();
    }

    /** Provides the same line to Picocli for {@code --version}. */
    static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {versions()};
        }
    }
}
