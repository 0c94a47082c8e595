package io.millrace.common.config.reference;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Generates {@code conf/millrace.properties}: every key with its description, type and default, commented out. */
public final class ConfigFile {
    private static final int WIDTH = 100;

    private static final String HEADER = """
            # Millrace broker configuration. Every config is listed with its default. Uncomment a line to change it.
            #
            # Precedence, highest first: --set key=value, environment variables (MILLRACE_LOG_SEGMENT_BYTES for log.segment.bytes), this file.
            # Configs marked "dynamic" can also be changed at runtime with Kafka's admin tools, for one broker or for the whole cluster.
            """;

    private ConfigFile() {}

    /** Renders the whole file from the table of keys. */
    public static String render() {
        StringBuilder text = new StringBuilder(HEADER);
        for (ConfigKey key : ConfigTable.BROKER.keys()) {
            if (!key.hidden()) {
                append(text, key);
            }
        }
        return text.toString();
    }

    private static void append(StringBuilder text, ConfigKey key) {
        text.append('\n');
        wrap(key.documentation()).forEach(line -> text.append("# ").append(line).append('\n'));
        text.append("# (").append(key.type().name().toLowerCase(Locale.ROOT));
        if (!key.rule().validValues().isEmpty()) {
            text.append(", ").append(key.rule().validValues());
        }
        if (key.isDynamic()) {
            text.append(", dynamic");
        }
        text.append(")\n#")
                .append(key.name())
                .append('=')
                .append(key.defaultValue().orElse(""))
                .append('\n');
    }

    private static List<String> wrap(String sentence) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : sentence.split(" ", -1)) {
            if (line.length() + word.length() >= WIDTH) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
