package io.millrace.server.config;

import io.millrace.common.file.PortableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a broker sees of its machine or container.
 *
 * @param isVolume tests whether a path exists and is on a mounted volume
 * @param warnings receives messages for the operator
 */
public record ProcessEnvironment(
        Map<String, String> variables,
        Properties systemProperties,
        Path root,
        Predicate<Path> isVolume,
        Consumer<String> warnings) {

    public static ProcessEnvironment ofThisProcess(Consumer<String> warnings) {
        Path root = Path.of("/");
        return new ProcessEnvironment(
                System.getenv(),
                System.getProperties(),
                root,
                path -> !PortableFiles.isWindows(path)
                        && Files.exists(path)
                        && !device(path).equals(device(root)),
                warnings);
    }

    private static Object device(Path path) {
        try {
            return Files.getAttribute(path, "unix:dev");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the value of a variable, or empty if it is unset or blank. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    String hostName() {
        return variable("HOSTNAME").orElseGet(ProcessEnvironment::localHostName);
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return "localhost";
        }
    }

    /** Returns the location of an absolute path of the image. */
    Path path(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    /** Omits the variables, which may include passwords. */
    @Override
    public String toString() {
        return "ProcessEnvironment " + hostName();
    }
}
