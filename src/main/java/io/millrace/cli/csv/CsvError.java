package io.millrace.cli.csv;

import io.millrace.cli.terminal.CommandFailure;

/** Creates the errors about CSV input, which start with the line. Stateless. */
final class CsvError {
    private static final int MAX_SHOWN_CHARS = 60;

    private CsvError() {}

    static CommandFailure at(long line, String problem) {
        return CommandFailure.failed("Line " + line + ": " + problem);
    }

    static String quote(String text) {
        return "'" + (text.length() <= MAX_SHOWN_CHARS ? text : text.substring(0, MAX_SHOWN_CHARS) + "...") + "'";
    }
}
