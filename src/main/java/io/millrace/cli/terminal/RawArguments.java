package io.millrace.cli.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Recovers the original command-line arguments. Without a locale, as in containers and cron jobs, Java decodes them as
 * ASCII and replaces every other byte, but Linux still has the raw bytes. Stateless.
 */
public final class RawArguments {
    private static final Path PROC_CMDLINE = Path.of("/proc/self/cmdline");
    private static final String REPLACEMENT = "\uFFFD";

    private RawArguments() {}

    /** Returns the arguments with lost characters restored, if the OS provides them. */
    public static String[] of(String... arguments) {
        if (Arrays.stream(arguments).noneMatch(argument -> argument.contains(REPLACEMENT))) {
            return arguments;
        }
        try {
            return of(Files.readAllBytes(PROC_CMDLINE), arguments);
        } catch (IOException otherSystem) {
            return arguments;
        }
    }

    /** The process command line is a sequence of NUL-terminated words that ends with the program's arguments. */
    static String[] of(byte[] commandLine, String... arguments) {
        String[] words = new String(commandLine, StandardCharsets.UTF_8).split("\0", -1);
        int end = words.length - 1;
        return end < arguments.length ? arguments : Arrays.copyOfRange(words, end - arguments.length, end);
    }
}
