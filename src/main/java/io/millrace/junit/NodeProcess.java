package io.millrace.junit;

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
import java.util.Optional;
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
public final class NodeProcess {
    private static final int END_PATIENCE_SECONDS = 60;
    private static final int POLL_INTERVAL_MS = 5;
    private static final int START_POLLS =
            2 * 60 * 1000 / POLL_INTERVAL_MS; // Two minutes, or longer on a slow machine.
    private static final int LOG_LIMIT_BYTES = 64 << 10;

    private static final Pattern READY_LINE = Pattern.compile("Millrace \\S+ ready in .*\\R");

    /** Options of the test JVM that would conflict with the broker's collector and heap, or bind the same ports. */
    private static final Pattern NOT_INHERITED = Pattern.compile(
            "(?<!\\S)(-XX:\\+Use\\w+GC|-(Xm[sn]|XX:(Initial|Min)HeapSize|agentlib:|javaagent:|Dcom\\.sun\\.management\\.jmxremote)(\"[^\"]*\"|\\S)*)");

    private final Path home;
    private final Map<String, String> defaults;
    private final Optional<Path> configFile;
    private final Map<String, String> settings;
    private final NodeJar jar;
    private volatile Process process;
    private volatile String ready;

    private NodeProcess(
            Path home, Map<String, String> defaults, Optional<Path> configFile, Map<String, String> settings)
            throws IOException, InterruptedException {
        this.home = home;
        this.settings = new TreeMap<>(settings);
        this.configFile = configFile;
        this.defaults = new TreeMap<>(defaults);
        this.defaults.put("log.dirs", home.resolve("data").toString());
        this.jar = NodeJar.find(home);
        launchUntilReady();
    }

    public static NodeProcess start(
            Map<String, String> defaults, Optional<Path> configFile, Map<String, String> settings) {
        try {
            Path home = Files.createTempDirectory("millrace-");
            try {
                return new NodeProcess(home, defaults, configFile, settings);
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

    /** The JVM crashes on a damaged CDS archive, so a start that fails with the archive is repeated without it. */
    private void launchUntilReady() throws IOException, InterruptedException {
        Optional<String> archiveOption = jar.archiveOption();
        process = launch(archiveOption);
        String line;
        try {
            line = awaitReady();
        } catch (IllegalStateException failed) {
            if (archiveOption.isEmpty()) {
                throw failed;
            }
            process = launch(Optional.empty());
            line = awaitReady();
            jar.deleteArchive();
        }
        ready = line;
    }

    private Process launch(Optional<String> archiveOption) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of("-Xmx256m", "-XX:MaxDirectMemorySize=128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-XX:-UsePerfData", "-Djava.io.tmpdir=" + home)); // Leave no files elsewhere.
        defaults.forEach((key, value) -> command.add("-Dmillrace.default." + key + "=" + value));
        archiveOption.ifPresent(command::add);
        command.addAll(List.of(
                "-Xlog:cds=off", "-Xlog:cds+dynamic=off", "-jar", jar.path().toString()));
        command.addAll(List.of("start", "--on-leash", home.toString()));
        configFile.ifPresent(file -> command.add("--config=" + file));
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectOutput(home.resolve("ready").toFile())
                .redirectError(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()));
        // These variables are meant for other brokers on this machine.
        builder.environment().keySet().removeIf(name -> name.startsWith("MILLRACE_"));
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            builder.environment()
                    .computeIfPresent(
                            variable,
                            (name, options) -> NOT_INHERITED.matcher(options).replaceAll(""));
        }
        return builder.start();
    }

    /**
     * Waits for the ready line, which lists the addresses. The JVM can write other lines to standard output, including
     * the reason why it cannot start.
     */
    private String awaitReady() throws IOException, InterruptedException {
        try {
            String output = "";
            boolean ended = false;
            for (int poll = 0; poll < START_POLLS && !ended; poll++) {
                ended = process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
                output = new String(Files.readAllBytes(home.resolve("ready")), StandardCharsets.UTF_8);
                Matcher line = READY_LINE.matcher(output);
                if (line.find()) {
                    return line.group();
                }
            }
            String what = ended ? "exited with code " + process.exitValue() : "was not ready within two minutes";
            process.destroyForcibly().waitFor();
            throw new IllegalStateException("Millrace " + what + ". Broker log:\n" + log() + output);
        } catch (IOException | InterruptedException given) {
            process.destroyForcibly();
            throw given;
        }
    }

    /** Returns the host and port that serve a protocol, comma-separated if there are several. */
    public String address(String protocol) {
        Matcher addresses = Pattern.compile("\\b" + protocol + " ([^ ,]+:\\d+)").matcher(ready);
        String all = String.join(
                ",", addresses.results().map(found -> found.group(1)).toList());
        if (all.isEmpty()) {
            throw new IllegalStateException("The broker has no " + protocol + " listener: " + ready);
        }
        return all;
    }

    public void restart() {
        defaults.putAll(pinned(defaults));
        settings.putAll(pinned(settings));
        try {
            // Send only the signal. Process.destroy would also close standard input, which deletes the directory.
            process.toHandle().destroy();
            process.waitFor();
            launchUntilReady();
        } catch (IOException failed) {
            throw new UncheckedIOException("Failed to restart Millrace: " + failed, failed);
        } catch (InterruptedException interrupted) {
            throw interrupted();
        }
    }

    /** Starts an empty broker on the same ports, or with the original defaults if another process has taken one. */
    public NodeProcess successor(Map<String, String> original) {
        try {
            return start(pinned(defaults), configFile, pinned(settings));
        } catch (IllegalStateException portTaken) {
            return start(original, configFile, settings);
        }
    }

    /** Returns the configs with each port 0 replaced by the port that the broker has bound. */
    private Map<String, String> pinned(Map<String, String> configs) {
        Map<String, String> pinned = new TreeMap<>(configs);
        pinned.computeIfPresent("listeners", (key, value) -> {
            String[] listeners = value.split(",", -1);
            List<String> ports = ports("kafka");
            for (int index = 0; index < Math.min(listeners.length, ports.size()); index++) {
                listeners[index] = listeners[index].replaceFirst(":0\\s*$", ":" + ports.get(index));
            }
            return String.join(",", listeners);
        });
        ports("https?").forEach(port -> pinned.replace("http.port", "0", port));
        return pinned;
    }

    private List<String> ports(String protocol) {
        return Pattern.compile("\\b" + protocol + " [^ ,]+:(\\d+)")
                .matcher(ready)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    public String log() {
        try (RandomAccessFile file = new RandomAccessFile(home.resolve("log").toFile(), "r")) {
            file.seek(Math.max(0, file.length() - LOG_LIMIT_BYTES));
            byte[] last = new byte[(int) (file.length() - file.getFilePointer())];
            file.readFully(last);
            return new String(last, StandardCharsets.UTF_8);
        } catch (IOException gone) {
            return "(log unavailable: " + gone.getMessage() + ")";
        }
    }

    public void close() {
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
