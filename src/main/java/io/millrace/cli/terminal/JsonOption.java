package io.millrace.cli.terminal;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/**
 * The {@code --json} option of every command that prints data. With it, standard output is one JSON document on one
 * line. Confined to the thread that runs the command.
 */
public final class JsonOption {
    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean enabled;

    public boolean enabled() {
        return enabled;
    }

    /** Prints the result as JSON if the option is set, and otherwise passes it to {@code asText}. */
    public <T> void print(Console console, T result, Consumer<? super T> asText) {
        if (enabled) {
            console.printJson(result);
        } else {
            asText.accept(result);
        }
    }

    /** Like {@link #print}, for a list. The JSON is an object with one field, so that others can be added. */
    public <T> void printList(Console console, String field, List<T> items, Consumer<List<T>> asText) {
        print(console, Map.of(field, items), result -> asText.accept(items));
    }

    /** Returns the console for progress and advice. With the option, it prints everything to standard error. */
    public Console messages(Console console) {
        return enabled ? console.diagnosticsOnly() : console;
    }
}
