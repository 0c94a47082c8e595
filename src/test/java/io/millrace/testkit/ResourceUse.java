package io.millrace.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures what a running broker process uses, for the leak checks. Needs Linux. Stateless. */
public final class ResourceUse {
    /**
     * Makes the whole heap and code cache resident from the start. Otherwise the first use of their pages looks like a native leak.
     */
    public static final List<String> JVM_OPTIONS =
            List.of("-Xms256m", "-XX:InitialCodeCacheSize=48m", "-XX:+AlwaysPreTouch");

    /**
     * Makes glibc return the free memory at the top of its arenas, which {@code System.trim_native_heap} leaves resident. By default, the
     * threshold rises to twice the largest freed block, and one arena after another then keeps megabytes. That looks like a native leak.
     */
    public static final Map<String, String> ENVIRONMENT = Map.of("MALLOC_TRIM_THRESHOLD_", "131072");

    private ResourceUse() {}

    /**
     * Runs a jcmd command that collects garbage, and returns its output. Also returns freed native memory to the OS, where the JVM
     * supports that.
     */
    public static String collectGarbage(long pid, String command) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process process = new ProcessBuilder(jcmd.toString(), Long.toString(pid), command + "\nSystem.trim_native_heap")
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Returns the value of the series that matches a regular expression, in the text of {@code /metrics}. */
    public static double metric(String metrics, String series) {
        Matcher found = Pattern.compile("(?m)^" + series + " (\\S+)$").matcher(metrics);
        if (!found.find()) {
            throw new AssertionError("no " + series + " in /metrics");
        }
        return Double.parseDouble(found.group(1));
    }

    public static double threads(long pid) throws IOException {
        return entries(Path.of("/proc/" + pid + "/task"));
    }

    public static double openFiles(long pid) throws IOException {
        return entries(Path.of("/proc/" + pid + "/fd"));
    }

    private static double entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return (double) entries.count();
        }
    }

    /** Returns the size of the files of a topic's partitions in one log directory. */
    public static long topicBytes(Path logDir, String topic) {
        return children(logDir.toFile())
                .filter(partition -> partition.getName().startsWith(topic + "-"))
                .flatMap(ResourceUse::tree)
                .filter(File::isFile)
                .mapToLong(File::length)
                .sum();
    }

    /** Returns a file or directory and everything below it. Unlike {@link Files#walk}, it tolerates concurrent deletions. */
    public static Stream<File> tree(File root) {
        return Stream.concat(Stream.of(root), children(root).flatMap(ResourceUse::tree));
    }

    private static Stream<File> children(File directory) {
        File[] children = directory.listFiles();
        return children == null ? Stream.empty() : Arrays.stream(children);
    }
}
