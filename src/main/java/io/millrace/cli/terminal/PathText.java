package io.millrace.cli.terminal;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.TypeConversionException;

/** How a person writes the name of a file. */
public final class PathText {
    private PathText() {}

    /** Java can name no file with characters that the locale does not have; without a locale those are all but ASCII. */
    public static Path parse(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException unnameable) {
            throw new TypeConversionException(
                    "'" + text + "' is not a valid file name in this locale. Run the command with LC_ALL=C.UTF-8");
        }
    }
}
