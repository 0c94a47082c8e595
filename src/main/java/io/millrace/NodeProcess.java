package io.millrace;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The process and directory of a test broker. The process exits and deletes the directory when its standard input
 * closes, which happens when this JVM exits. Any thread may query it, but only its creator should restart or close it.
 */
@NullMarked
final class NodeProcess {
    private static final int END_PATIENCE_SECONDS = 60;
    private static final int POLL_INTERVAL_MS = 5;
    private static final int START_POLLS =
            2 * 60 * 1000 / POLL_INTERVAL_MS; // Two minutes, or longer on a slow machine.
    private static final int LOG_LIMIT_BYTES = 64 << 10;

    private final Path home;
    private final Map<String, String> settings;
    private final NodeJar jar;
    private volatile Process process;
    private volatile String ready;

    private NodeProcess(Path home, Map<String, String> settings) throws IOException, InterruptedException {
        this.home = home;
        this.settings = new TreeMap<>(settings);
        this.settings.putIfAbsent("log.dirs", home.resolve("data").toString());
        this.jar = NodeJar.find(home);
        this.process = launch();
        this.ready = awaitReady();
    }

    static NodeProcess start(Map<String, String> settings) {
        try {
            Path home = Files.createTempDirectory("millrace-");
            try {
                return new NodeProcess(home, settings);
            } catch (IOException | InterruptedException | RuntimeException failed) {
                remove(home);
                throw failed;
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Failed to start Millrace: " + failed, failed);
        } catch (InterruptedException interrupted) {
            throw interrupted();
        }
    }

    private Process launch() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of("-Xmx256m", "-XX:MaxDirectMemorySize=128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-XX:-UsePerfData", "-Djava.io.tmpdir=" + home)); // Leave no files elsewhere.
        command.addAll(jar.options());
        command.addAll(List.of("start", "--on-leash", home.toString()));
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectOutput(home.resolve("ready").toFile())
                .redirectError(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()));
        // These variables are meant for other brokers on this machine.
        builder.environment().keySet().removeIf(name -> name.startsWith("MILLRACE_"));
        return builder.start();
    }

    /**
     * Waits for the ready line, which is the only standard output and lists the addresses. If it never appears, the log
     * has the reason.
     */
    private String awaitReady() throws IOException, InterruptedException {
        try {
            String line = "";
            boolean ended = false;
            for (int poll = 0; poll < START_POLLS && !ended && !line.endsWith("\n"); poll++) {
                ended = process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
                line = Files.readString(home.resolve("ready"));
            }
            if (!line.endsWith("\n")) {
                String what = ended ? "exited with code " + process.exitValue() : "was not ready within two minutes";
                process.destroyForcibly().waitFor();
                throw new IllegalStateException("Millrace " + what + ". Broker log:\n" + log());
            }
            return line;
        } catch (IOException | InterruptedException given) {
            process.destroyForcibly();
            throw given;
        }
    }

    /** Returns the host and port that serve a protocol, comma-separated if there are several. */
    String address(String protocol) {
        Matcher addresses = Pattern.compile("\\b" + protocol + " ([^ ,]+:\\d+)").matcher(ready);
        String all = String.join(
                ",", addresses.results().map(found -> found.group(1)).toList());
        if (all.isEmpty()) {
            throw new IllegalStateException("The broker has no " + protocol + " listener: " + ready);
        }
        return all;
    }

    void restart() {
        settings.computeIfPresent("listeners", (key, value) -> pinned(value, "kafka"));
        settings.computeIfPresent("http.port", (key, value) -> value.equals("0") ? port("http") : value);
        try {
            // Send only the signal. Process.destroy would also close standard input, which deletes the directory.
            process.toHandle().destroy();
            process.waitFor();
            process = launch();
            ready = awaitReady();
        } catch (IOException failed) {
            throw new UncheckedIOException("Failed to restart Millrace: " + failed, failed);
        } catch (InterruptedException interrupted) {
            throw interrupted();
        }
    }

    private String pinned(String listener, String protocol) {
        return listener.endsWith(":0") ? listener.substring(0, listener.length() - 1) + port(protocol) : listener;
    }

    private String port(String protocol) {
        String address = address(protocol);
        return address.substring(address.lastIndexOf(':') + 1);
    }

    String log() {
        try (RandomAccessFile file = new RandomAccessFile(home.resolve("log").toFile(), "r")) {
            file.seek(Math.max(0, file.length() - LOG_LIMIT_BYTES));
            byte[] last = new byte[(int) (file.length() - file.getFilePointer())];
            file.readFully(last);
            return new String(last, StandardCharsets.UTF_8);
        } catch (IOException gone) {
            return "(log unavailable: " + gone.getMessage() + ")";
        }
    }

    void close() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(END_PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
            remove(home);
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "Failed to delete the Millrace broker directory " + home + ": " + failed, failed);
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            throw interrupted();
        }
    }

    private static IllegalStateException interrupted() {
        Thread.currentThread().interrupt();
        return new IllegalStateException("Interrupted while waiting for the Millrace broker");
    }

    private static void remove(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> found = Files.walk(directory)) {
                for (Path path : found.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            }
        }
    }
}
