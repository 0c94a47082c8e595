package io.millrace.cli.csv;

import io.millrace.common.text.Whitespace;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The delimiter of an input, and where its rows begin. Immutable.
 *
 * @param assumed whether the first row has no delimiter, so that the input seems to have one column
 * @param linesConsumed the number of lines above the first row
 */
record CsvDialect(char delimiter, boolean assumed, long linesConsumed) {
    static final String USUAL_DELIMITERS = ",;\t|";

    private static final int MAX_LOOKAHEAD_CHARS = 1 << 20;

    /** Excel's hint, which it pads with delimiters when it saves the file again. */
    private static final Pattern SEP_LINE = Pattern.compile("(?i)\"?sep=([^\"\\r\\n])\"?[,;\\s]*");

    /** Consumes the lines above the first row: those to skip, blank ones and a {@code sep=} line. */
    static CsvDialect read(BufferedReader text, CsvOptions options) throws IOException {
        Optional<Character> delimiter = options.givenDelimiter();
        long lines = 0;
        while (true) {
            String line = peekRow(text, lines >= options.skipLines);
            Matcher hint = SEP_LINE.matcher(line);
            if (hint.matches()) {
                delimiter = delimiter.or(() -> Optional.of(hint.group(1).charAt(0)));
            } else if (lines >= options.skipLines && !Whitespace.strip(line).isEmpty()) {
                long lineNumber = lines + 1;
                Optional<Character> found = delimiter.or(() -> detect(line, lineNumber));
                return new CsvDialect(found.orElse(','), found.isEmpty(), lines);
            }
            if (!skipLine(text)) {
                return new CsvDialect(',', true, lines);
            }
            lines++;
        }
    }

    /** Returns the next line without consuming it; with {@code quoting}, line breaks inside quotes do not end it. */
    private static String peekRow(BufferedReader text, boolean quoting) throws IOException {
        text.mark(MAX_LOOKAHEAD_CHARS + 1);
        StringBuilder row = new StringBuilder();
        boolean inQuotes = false;
        for (int next = text.read(); next >= 0 && row.length() < MAX_LOOKAHEAD_CHARS; next = text.read()) {
            if (!inQuotes && (next == '\n' || next == '\r')) {
                break;
            }
            inQuotes ^= quoting && isQuoting(next, row, inQuotes);
            row.append((char) next);
        }
        text.reset();
        return row.toString();
    }

    /** A quotation mark in the middle of an unquoted cell, as in {@code 5" disk}, is an ordinary character. */
    private static boolean isQuoting(int next, CharSequence before, boolean inQuotes) {
        return next == '"'
                && (inQuotes
                        || before.isEmpty()
                        || (USUAL_DELIMITERS + '"').indexOf(before.charAt(before.length() - 1)) >= 0);
    }

    /** Returns false at the end of the input. */
    private static boolean skipLine(BufferedReader text) throws IOException {
        int next = text.read();
        while (next >= 0 && next != '\n' && next != '\r') {
            next = text.read();
        }
        if (next == '\r') {
            text.mark(1);
            if (text.read() != '\n') {
                text.reset();
            }
        }
        return next >= 0;
    }

    private static Optional<Character> detect(String row, long line) {
        Set<Character> found = new LinkedHashSet<>();
        StringBuilder before = new StringBuilder();
        boolean inQuotes = false;
        for (int at = 0; at < row.length(); at++) {
            char next = row.charAt(at);
            inQuotes ^= isQuoting(next, before, inQuotes);
            before.append(next);
            if (!inQuotes && USUAL_DELIMITERS.indexOf(next) >= 0) {
                found.add(next);
            }
        }
        if (found.size() > 1 && row.indexOf('\0') < 0) {
            throw CsvError.at(
                    line,
                    "The delimiter could be "
                            + found.stream().map(CsvDialect::describe).collect(Collectors.joining(" or "))
                            + ". Specify it with --delimiter.");
        }
        return found.stream().findFirst();
    }

    static String describe(char delimiter) {
        return delimiter == '\t' ? "tab" : "'" + delimiter + "'";
    }
}
