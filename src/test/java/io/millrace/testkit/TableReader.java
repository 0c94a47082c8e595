package io.millrace.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Apache Iceberg's own library in a process of its own, which is told nothing but the address of a node's catalog. Owned by one test thread.
 */
public final class TableReader implements AutoCloseable {
    private static final Path PROGRAM = Path.of("src", "test", "peers", "iceberg", "src", "ReadTable.java");

    private final ChildProcess program;
    private int answers;

    private TableReader(ChildProcess program) {
        this.program = program;
    }

    /** A reader of the tables of the node whose HTTP is at an address. */
    public static TableReader start(String http, String... settings) throws IOException {
        List<String> command = new ArrayList<>(ChildProcess.smallJvm(
                "-Xmx256m",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                PeerClasspath.of("iceberg").toString(),
                PROGRAM.toAbsolutePath().toString(),
                http + "/iceberg"));
        command.addAll(List.of(settings));
        return new TableReader(ChildProcess.start("reader of tables", command));
    }

    /** All rows of a table as it is now, a column as {@code name=value} and bars in between. */
    public List<String> rows(String table) throws IOException, InterruptedException {
        program.say(table);
        answers++;
        Await.until("the table " + table + " is read", () -> ends().size() >= answers || !program.isAlive());
        List<String> ends = ends();
        if (ends.size() < answers || !ends.get(answers - 1).startsWith("end ")) {
            throw new AssertionError(program.story());
        }
        List<String> rows = new ArrayList<>();
        int seen = 0;
        for (String line : program.stdout().lines().toList()) {
            if (isEnd(line)) {
                seen++;
            } else if (seen == answers - 1 && line.startsWith("row ")) {
                rows.add(line.substring("row ".length()));
            }
        }
        return rows;
    }

    /** The values of records in a table that has them as text, in order. */
    public List<String> values(String table) throws IOException, InterruptedException {
        return rows(table).stream()
                .map(row -> row.substring(row.indexOf("value=") + "value=".length()))
                .sorted()
                .toList();
    }

    private List<String> ends() {
        return program.stdout().lines().filter(TableReader::isEnd).toList();
    }

    private static boolean isEnd(String line) {
        return line.startsWith("end ") || line.startsWith("refused ");
    }

    @Override
    public void close() {
        program.close();
    }
}
