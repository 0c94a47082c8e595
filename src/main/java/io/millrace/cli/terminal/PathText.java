package io.millrace.cli.terminal;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.TypeConversionException;

/** Parses file paths from the command line. */
public final class PathText {
    private PathText() {}

    /**
     * Java cannot represent a path with characters outside the locale's charset, which is ASCII if no locale is set.
     */
    public static Path parse(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException unnameable) {
            throw new TypeConversionException(
                    "'" + text + "' is not a valid file name in this locale. Run the command with LC_ALL=C.UTF-8");
        }
    }
}
