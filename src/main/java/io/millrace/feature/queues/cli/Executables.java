package io.millrace.feature.queues.cli;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out whether a program can be started, before any job depends on it. Stateless. */
final class Executables {
    private static final int MAX_SHEBANG_BYTES = 256;
    private static final String DEFAULT_PATH = "/bin:/usr/bin";

    private Executables() {}

    /** Returns why a program, or the interpreter in its first line, cannot be started. */
    static Optional<String> problem(String program, @Nullable String searchPath) {
        Optional<File> file = find(program, searchPath);
        if (file.isEmpty() && !isCheckable(program, searchPath)) {
            return Optional.empty();
        }
        if (file.isEmpty()) {
            return Optional.of(
                    new File(program).isFile()
                            ? program.contains("/")
                                    ? "it is not executable. Run: chmod +x " + program
                                    : "it is not on the PATH. Write ./" + program + "."
                            : "no such program. Give the program and each argument as separate words after --.");
        }
        return interpreters(file.get()).stream()
                .filter(interpreter -> find(interpreter, searchPath).isEmpty() && isCheckable(interpreter, searchPath))
                .findFirst()
                .map(missing -> missing.endsWith("\r")
                        ? "its first line has a Windows line ending. Convert the file with dos2unix."
                        : "its interpreter " + missing + " is not installed.");
    }

    /** Without a locale, Java cannot open a path that is not ASCII, although the program can be started. */
    private static boolean isCheckable(String program, @Nullable String searchPath) {
        return Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8)
                .newEncoder()
                .canEncode(program.contains("/") ? program : program + searchPath);
    }

    private static Optional<File> find(String program, @Nullable String searchPath) {
        Stream<File> candidates = program.contains("/")
                ? Stream.of(new File(program))
                : Stream.of(Objects.requireNonNullElse(searchPath, DEFAULT_PATH).split(":", -1))
                        .map(directory -> new File(directory.isEmpty() ? "." : directory, program));
        return candidates.filter(file -> file.isFile() && file.canExecute()).findFirst();
    }

    /** Returns the program in a script's first line, and the one that it starts if it is {@code env}. */
    private static List<String> interpreters(File script) {
        String start;
        try (InputStream in = new FileInputStream(script)) {
            start = new String(in.readNBytes(MAX_SHEBANG_BYTES), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return List.of(); // A binary needs no permission to read.
        }
        if (!start.startsWith("#!")) {
            return List.of();
        }
        List<String> words = Stream.of(start.substring(2).split("\n", 2)[0].split("[ \t]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        boolean viaEnv = words.size() == 2
                && words.get(0).endsWith("/env")
                && !words.get(1).startsWith("-");
        return words.stream().limit(viaEnv ? 2 : 1).toList();
    }
}
