package io.millrace.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Apache Iceberg's own library in a process of its own, which is told nothing but the address of a node's catalog. Owned by one test thread.
 */
public final class TableReader implements AutoCloseable {
    private static final Path PROGRAM = Path.of("src", "test", "peers", "iceberg", "src", "ReadTable.java");

    private final ChildProcess program;
    /** The output that is not read yet. The process itself keeps only its last lines. */
    private final Queue<String> output = new ConcurrentLinkedQueue<>();

    private TableReader(List<String> command) throws IOException {
        this.program = ChildProcess.start("reader of tables", command, output::add);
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
        return new TableReader(command);
    }

    /** Continues with the tables of another node, which takes a fraction of the time of a start. */
    public void connect(String http) throws IOException {
        program.say("catalog " + http + "/iceberg");
    }

    /** All rows of a table as it is now, a column as {@code name=value} and bars in between. */
    public List<String> rows(String table) throws IOException, InterruptedException {
        program.say(table);
        Await.until(
                "the table " + table + " is read",
                Await.PATIENCE.multipliedBy(3), // The first read includes compiling the program.
                () -> output.stream().anyMatch(TableReader::isEnd) || !program.isAlive());
        List<String> rows = new ArrayList<>();
        String line = output.poll();
        for (; line != null && !isEnd(line); line = output.poll()) {
            if (line.startsWith("row ")) {
                rows.add(line.substring("row ".length()));
            }
        }
        if (line == null || !line.startsWith("end rows=" + rows.size() + " ")) {
            throw new AssertionError(program.story());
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

    private static boolean isEnd(String line) {
        return line.startsWith("end ") || line.startsWith("refused ");
    }

    @Override
    public void close() {
        program.close();
    }
}
