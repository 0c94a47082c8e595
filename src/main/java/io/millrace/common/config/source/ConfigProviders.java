package io.millrace.common.config.source;

import com.google.re2j.PatternSyntaxException;
import io.millrace.common.text.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces <code>${provider:[path:]key}</code> as Kafka's environment, file and directory providers do. Unlike in Kafka,
 * a placeholder without a value is an error. Confined to the startup thread.
 */
public final class ConfigProviders {
    public static final String KEY = "config.providers";

    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}:]+):(?:([^}]*?):)?([^}]*)}");
    private static final Set<String> PARAMETERS = Set.of("allowlist.pattern", "allowed.paths");

    private final Map<String, String> configs;
    private final Map<String, String> variables;

    /** @param configs the configs for which {@link #isProviderKey} holds */
    public ConfigProviders(Map<String, String> configs, Map<String, String> variables) {
        this.configs = configs;
        this.variables = variables;
    }

    /** Whether the key declares or configures providers. */
    public static boolean isProviderKey(String name) {
        return name.equals(KEY) || name.startsWith(KEY + ".");
    }

    public static boolean hasPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).find();
    }

    /**
     * Replaces all placeholders, unless no provider is declared. The replacements are not searched again.
     *
     * @param reader reads a file for the directory provider
     * @throws IOException with a clause that names the cause and no secret
     */
    public String resolve(String value, SecretReader reader) throws IOException {
        if (list(KEY).isEmpty()) {
            return value;
        }
        StringBuilder resolved = new StringBuilder();
        Matcher found = PLACEHOLDER.matcher(value);
        while (found.find()) {
            String text =
                    lookUp(found.group(1), Objects.requireNonNullElse(found.group(2), ""), found.group(3), reader);
            found.appendReplacement(resolved, Matcher.quoteReplacement(text));
        }
        return found.appendTail(resolved).toString();
    }

    /** Reads a file that holds one value. */
    @FunctionalInterface
    public interface SecretReader {
        String read(Path file) throws IOException;
    }

    private String lookUp(String provider, String path, String key, SecretReader reader) throws IOException {
        if (!list(KEY).contains(provider)) {
            throw new IOException(KEY + " does not list the provider " + provider);
        }
        String prefix = KEY + "." + provider + ".";
        return switch (configs.getOrDefault(prefix + "class", "")) {
            case PACKAGE + "EnvVarConfigProvider" -> variable(prefix, path, key);
            case PACKAGE + "FileConfigProvider" ->
                Optional.ofNullable(PropertiesFile.read(allowed(prefix, path)).get(key))
                        .orElseThrow(() -> new IOException("the file " + path + " has no key " + key));
            case PACKAGE + "DirectoryConfigProvider" -> {
                if (key.contains("/")) {
                    throw new IOException(key + " is not the name of a file in " + path);
                }
                yield reader.read(allowed(prefix, path).resolve(key));
            }
            default ->
                throw new IOException(prefix + "class must be " + PACKAGE
                        + "EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider");
        };
    }

    private String variable(String prefix, String path, String name) throws IOException {
        requireKnownParameters(prefix);
        if (!path.isEmpty()) {
            throw new IOException("the environment provider takes neither a path nor a default value");
        }
        String allowlist = prefix + "param.allowlist.pattern";
        try {
            if (!name.matches(configs.getOrDefault(allowlist, ".*"))) {
                throw new IOException(allowlist + " does not allow " + name);
            }
        } catch (PatternSyntaxException invalid) {
            throw new IOException(allowlist + " is not a regular expression", invalid);
        }
        return Optional.ofNullable(variables.get(name))
                .orElseThrow(() -> new IOException("the environment variable " + name + " is not set"));
    }

    private Path allowed(String prefix, String given) throws IOException {
        requireKnownParameters(prefix);
        if (given.isEmpty()) {
            throw new IOException("it must have the form ${provider:path:key}");
        }
        String key = prefix + "param.allowed.paths";
        Path path = Path.of(given).toRealPath();
        for (String root : list(key)) {
            if (Files.exists(Path.of(root)) && path.startsWith(Path.of(root).toRealPath())) {
                return path;
            }
        }
        if (!list(key).isEmpty()) {
            throw new IOException(key + " does not allow " + given);
        }
        return path;
    }

    /** Both parameters are restrictions, which a typo would lift. */
    private void requireKnownParameters(String prefix) throws IOException {
        for (String name : configs.keySet()) {
            if (name.startsWith(prefix)
                    && !name.equals(prefix + "class")
                    && PARAMETERS.stream().noneMatch(known -> name.equals(prefix + "param." + known))) {
                throw new IOException(name + " is unknown. Use param.allowlist.pattern or param.allowed.paths");
            }
        }
    }

    private List<String> list(String key) {
        return Arrays.stream(configs.getOrDefault(key, "").split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }
}
