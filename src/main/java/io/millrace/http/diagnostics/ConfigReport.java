package io.millrace.http.diagnostics;

import static java.util.stream.Collectors.joining;

import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.text.OneLine;
import io.millrace.common.text.Redaction;
import io.millrace.metadata.mirror.MirrorLink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Lists a broker's configs without secrets, and finds the secrets that must not appear anywhere else. Stateless. */
final class ConfigReport {
    /** The options of a JAAS config that are secret by themselves. */
    private static final Pattern JAAS_OPTION = Pattern.compile("([\\w.]+)\\s*=\\s*\"([^\"]*)\"");

    private static final Pattern URL_SECRETS = Pattern.compile("://[^\\s/:@]*:([^\\s/]+)@");

    private ConfigReport() {}

    static String describe(List<ConfigValue> configs, Redaction redaction) {
        return configs.stream()
                .filter(config -> config.value().isPresent() || !config.layers().isEmpty())
                .sorted(Comparator.comparing(config -> config.key().name()))
                .map(config -> OneLine.of(config.key().name() + "=" + value(config, redaction)) + "  # "
                        + config.source() + "\n")
                .collect(joining());
    }

    private static String value(ConfigValue config, Redaction redaction) {
        return isSecret(config.key())
                ? Redaction.HIDDEN
                : redaction.apply(Redaction.ofAddress(config.value().orElse("")));
    }

    private static boolean isSecret(ConfigKey key) {
        return key.sensitive()
                || key.type() == ConfigType.PASSWORD
                || (key.type() == ConfigType.STRING && Redaction.isSecretName(key.name()));
    }

    /** Returns the redaction of every secret in the configs, the mirror links and the process's own settings. */
    static Redaction redaction(
            List<ConfigValue> configs, Collection<MirrorLink> links, List<Map<String, String>> processSettings) {
        List<String> secrets = new ArrayList<>();
        for (ConfigValue config : configs) {
            config.value().ifPresent(value -> addSecrets(secrets, isSecret(config.key()), value));
            config.layers().forEach(layer -> addSecrets(secrets, isSecret(config.key()), layer.value()));
        }
        List<Map<String, String>> named = new ArrayList<>(processSettings);
        links.forEach(link -> named.add(link.source()));
        named.forEach(settings ->
                settings.forEach((name, value) -> addSecrets(secrets, Redaction.isSecretName(name), value)));
        return new Redaction(secrets);
    }

    private static void addSecrets(List<String> secrets, boolean isSecret, String value) {
        if (isSecret) {
            secrets.add(value);
        }
        if (isSecret && value.contains("://")) {
            secrets.addAll(List.of(value.split(",", -1))); // A list of webhooks.
        }
        JAAS_OPTION
                .matcher(value)
                .results()
                .filter(option -> Redaction.isSecretName(option.group(1))
                        || option.group(1).startsWith("user_"))
                .forEach(option -> secrets.add(option.group(2)));
        URL_SECRETS.matcher(value).results().forEach(url -> secrets.add(url.group(1)));
    }
}
