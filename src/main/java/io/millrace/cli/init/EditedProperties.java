package io.millrace.cli.init;

import io.millrace.common.text.PropertiesFile;
import io.millrace.common.text.TextFile;
import io.millrace.security.keys.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A properties file of which single values change, while the user's other lines and comments stay. Confined to one thread. */
final class EditedProperties {
    private final Map<String, String> original;
    private String text;

    EditedProperties(Path file) throws IOException {
        this.original = PropertiesFile.read(file);
        this.text = TextFile.read(file);
    }

    /** Returns the value that the file had when it was read, or an empty string. */
    String get(String key) {
        return original.getOrDefault(key, "").strip();
    }

    /** @param value must need no escapes */
    EditedProperties set(String key, String value) {
        Matcher entry = entry(key);
        String line = key + "=" + value + "\n";
        text = entry.find() ? entry.replaceAll(Matcher.quoteReplacement(line)) : text.stripTrailing() + "\n" + line;
        return this;
    }

    EditedProperties remove(String key) {
        text = entry(key).replaceAll("");
        return this;
    }

    /** Matches an entry with its continuation lines and its line break. */
    private Matcher entry(String key) {
        return Pattern.compile("(?m)^\\h*" + Pattern.quote(key) + "(?![^=:\\s])(?:.*\\\\\\R)*.*\\R?")
                .matcher(text);
    }

    void writeTo(Path file) throws IOException {
        PrivateFiles.write(file, text);
    }
}
