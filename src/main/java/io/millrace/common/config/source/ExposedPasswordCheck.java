package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.text.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;

/** Detects passwords in a world-readable config file. Stateless. */
public final class ExposedPasswordCheck {
    private ExposedPasswordCheck() {}

    /** Returns a warning with the affected keys and the fix, or empty if there are none. */
    public static Optional<String> warning(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null || !view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)) {
            return Optional.empty();
        }
        List<String> names = PropertiesFile.read(file).entrySet().stream()
                .filter(entry -> !entry.getValue().isBlank() && !ConfigProviders.hasPlaceholder(entry.getValue()))
                .map(entry -> entry.getKey())
                .filter(name -> ConfigTable.BROKER
                        .find(name)
                        .filter(key -> key.type() == ConfigType.PASSWORD)
                        .isPresent())
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("The config file " + file + " is world-readable and contains secrets ("
                        + String.join(", ", names) + "). Restrict access with chmod o-r " + file + ".");
    }
}
