package io.millrace.feature.resources.file;

import io.millrace.common.Secret;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.text.WireStrings;
import io.millrace.feature.resources.yaml.Fields;
import io.millrace.feature.resources.yaml.YamlNode;
import io.millrace.feature.resources.yaml.YamlNode.Entry;
import io.millrace.feature.resources.yaml.YamlNode.Mapping;
import io.millrace.feature.resources.yaml.YamlNode.Scalar;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads config values, secrets and the files that a resource file refers to. Confined to the reader of one file. */
final class ValueReader {
    private static final List<String> SECRET_SOURCES = List.of("file", "env");
    private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0[0-9]+");

    /** How Helm writes a large integer. */
    private static final Pattern EXPONENT = Pattern.compile("[0-9](\\.[0-9]{1,15})?e\\+[01][0-9]");

    private final Inputs inputs;
    private final List<String> warnings = new ArrayList<>();

    ValueReader(Inputs inputs) {
        this.inputs = inputs;
    }

    /** Returns valid config overrides, in file order. */
    Map<String, String> configs(YamlNode node, ConfigScope scope) {
        Map<String, String> configs = new LinkedHashMap<>();
        for (Entry entry : node.entries("The configs")) {
            String name = entry.key().text();
            ConfigKey key = scope.find(name)
                    .orElseThrow(() -> entry.key()
                            .error(scope.table().unknownKeyMessage(name.replaceFirst("(?s)([:=]).+", "$1..."))));
            if (!key.isDynamic()) {
                throw entry.key()
                        .error(name + " cannot be updated dynamically. Set it in the configuration of each broker.");
            }
            configs.put(name, value(key, entry.value()));
            if (entry.value() instanceof Scalar scalar) {
                Quantity.warning(name, scalar.text())
                        .ifPresent(warning -> warnings.add("Line " + scalar.line() + ": " + warning));
            }
        }
        return configs;
    }

    /** Returns warnings about the configs that were read. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private String value(ConfigKey key, YamlNode node) {
        String value = key.sensitive()
                ? secret(node, key.name()).reveal()
                : node.oneOrMore().stream()
                        .map(item -> quantity(key.name(), item))
                        .collect(Collectors.joining(","));
        key.validationError(value)
                .map(why -> key.sensitive() ? "The secret is not a valid value for " + key.name() + "." : why)
                .or(() -> WireStrings.lengthError("The value of " + key.name(), value))
                .ifPresent(why -> {
                    throw node.error(why);
                });
        return value;
    }

    /** Returns a value, with a duration or size such as {@code 7d} converted to the key's unit. */
    static String quantity(String key, YamlNode node) {
        String text = node.text("The value of " + key);
        if (node instanceof Scalar scalar
                && scalar.plain()
                && LEADING_ZERO.matcher(text).matches()) {
            throw node.error("The value " + text + " of " + key
                    + " is an octal number in some YAML tools. Remove the leading zero, or put it in quotes.");
        }
        return EXPONENT.matcher(text).matches()
                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                : Quantity.normalize(key, text);
    }

    Secret secret(YamlNode node, String what) {
        if (!(node instanceof Mapping)) {
            throw node.error(what + " cannot be written in this file. Use {file: PATH} or {env: NAME}.");
        }
        Fields fields = new Fields(node, "a secret", SECRET_SOURCES);
        String source = fields.exactlyOne(SECRET_SOURCES);
        String name = fields.require(source).text(source);
        try {
            Secret secret = inputs.secret(source + ":" + name);
            if (secret.isEmpty()) {
                throw node.error("The secret in " + name + " is empty.");
            }
            return secret;
        } catch (IOException unreadable) {
            throw node.error(String.valueOf(unreadable.getMessage()));
        }
    }

    String schemaFile(YamlNode path) {
        try {
            return inputs.schemaFile(path.text("file"));
        } catch (IOException unreadable) {
            throw path.error(String.valueOf(unreadable.getMessage()));
        }
    }
}
