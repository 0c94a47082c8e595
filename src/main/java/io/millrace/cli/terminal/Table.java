package io.millrace.cli.terminal;

import io.millrace.common.text.OneLine;
import java.util.ArrayList;
import java.util.List;

/** Formats rows of text in aligned columns. Not thread-safe. */
public final class Table {
    private static final String GAP = "  ";

    private final int columnCount;
    private final List<String[]> rows = new ArrayList<>();

    public Table(String... headings) {
        columnCount = headings.length;
        rows.add(headings);
    }

    /** Adds one row; {@code cells} has as many values as there are headings. */
    public void row(Object... cells) {
        String[] texts = new String[columnCount];
        for (int column = 0; column < columnCount; column++) {
            texts[column] = OneLine.of(String.valueOf(cells[column]));
        }
        rows.add(texts);
    }

    public void print(Console console) {
        lines().forEach(console::println);
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        int[] widths = new int[columnCount];
        for (String[] row : rows) {
            for (int column = 0; column < columnCount; column++) {
                widths[column] = Math.max(widths[column], row[column].length());
            }
        }
        for (String[] row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < columnCount; column++) {
                line.append(row[column])
                        .append(" ".repeat(widths[column] - row[column].length()))
                        .append(GAP);
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
