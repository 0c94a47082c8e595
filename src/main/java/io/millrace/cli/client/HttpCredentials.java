package io.millrace.cli.client;

import static java.util.function.Predicate.not;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Secret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SaslConfigs;
import org.jspecify.annotations.Nullable;

/**
 * The user name and password, or the API token, for a broker's HTTP API. Immutable.
 *
 * @param userInfo the user name and password, separated by a colon, or the token
 * @param origin the source of the credentials, for messages
 */
record HttpCredentials(Secret userInfo, String origin, boolean isToken) {
    /** Every local user can read a command line, but only the owner and root can read the environment. */
    static final String ENV_VARIABLE = "MILLRACE_LOGIN";

    static final String TOKEN_VARIABLE = "MILLRACE_TOKEN";

    /** The name used by Confluent's schema registry clients. */
    private static final String USER_INFO = "basic.auth.user.info";

    HttpCredentials(Secret userInfo, String origin) {
        this(userInfo, origin, false);
    }

    /** Returns the value of the {@code Authorization} header. */
    String authorization() {
        return isToken
                ? "Bearer " + userInfo.reveal()
                : "Basic "
                        + Base64.getEncoder().encodeToString(userInfo.reveal().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Finds the credentials for an address: in the URL, else in the environment, else in the Kafka client file. If the
     * URL has only a user name, the other sources apply only if they are for that user.
     *
     * @param settings the settings from the file
     * @param ask prompts for a user's password; returns empty if prompting is not possible
     */
    static Optional<HttpCredentials> find(
            URI node,
            Map<String, String> environment,
            Map<String, String> settings,
            Function<String, Optional<String>> ask) {
        String named = node.getUserInfo();
        if (named != null && named.indexOf(':') >= 0) {
            return Optional.of(new HttpCredentials(Secret.of(named), "--http"));
        }
        List<HttpCredentials> known = Stream.of(
                        given(environment.get(ENV_VARIABLE), "the environment variable " + ENV_VARIABLE),
                        token(environment.get(TOKEN_VARIABLE)),
                        given(settings.get(USER_INFO), USER_INFO),
                        isPrivate(node) ? fromSasl(settings) : Optional.<HttpCredentials>empty())
                .flatMap(Optional::stream)
                .toList();
        if (named == null) {
            return known.stream().findFirst();
        }
        return known.stream()
                .filter(login -> login.userInfo().reveal().startsWith(named + ":"))
                .findFirst()
                .or(() -> Optional.of(prompt(named, ask)));
    }

    private static HttpCredentials prompt(String name, Function<String, Optional<String>> ask) {
        String password = ask.apply(name)
                .orElseThrow(() ->
                        CommandFailure.usage("Cannot prompt for the password of " + name + " without a terminal. Set "
                                + ENV_VARIABLE + "=" + name + ":PASSWORD, or use --command-config."));
        return new HttpCredentials(Secret.of(name + ":" + password), "the password prompt");
    }

    private static Optional<HttpCredentials> token(@Nullable String text) {
        String origin = "the environment variable " + TOKEN_VARIABLE;
        return Optional.ofNullable(text)
                .map(String::strip)
                .filter(not(String::isEmpty))
                .map(token -> {
                    if (!token.matches("\\p{Graph}+")) {
                        throw CommandFailure.usage(
                                "Invalid token in " + origin + ". Set it to the output of 'millrace token create'.");
                    }
                    return new HttpCredentials(Secret.of(token), origin, true);
                });
    }

    private static Optional<HttpCredentials> given(@Nullable String userInfo, String origin) {
        Optional<String> found = Optional.ofNullable(userInfo).filter(not(String::isBlank));
        found.filter(text -> text.indexOf(':') < 1).ifPresent(wrong -> {
            throw CommandFailure.usage(
                    "Invalid credentials in " + origin + ". Expected NAME:PASSWORD.",
                    new InvalidSetting(origin, "Expected NAME:PASSWORD."));
        });
        return found.map(text -> new HttpCredentials(Secret.of(text), origin));
    }

    /**
     * Returns the Kafka SASL credentials, which belong to the same user. They must not be sent where they could be
     * intercepted.
     */
    static Optional<HttpCredentials> fromSasl(Map<String, String> settings) {
        String module = settings.get(SaslConfigs.SASL_JAAS_CONFIG);
        if (module == null) {
            return Optional.empty();
        }
        try {
            Map<String, ?> options = SecuritySettings.loginModule(module).getOptions();
            return options.get("username") instanceof String name && options.get("password") instanceof String password
                    ? Optional.of(new HttpCredentials(Secret.of(name + ":" + password), SaslConfigs.SASL_JAAS_CONFIG))
                    : Optional.empty();
        } catch (InvalidSetting unreadable) {
            throw CommandFailure.usage(
                    "Cannot parse " + SaslConfigs.SASL_JAAS_CONFIG + ": " + unreadable.getMessage(), unreadable);
        }
    }

    private static boolean isPrivate(URI node) {
        String host = String.valueOf(node.getHost());
        return "https".equalsIgnoreCase(node.getScheme())
                || host.equalsIgnoreCase("localhost")
                || host.matches("127(\\.\\d+){3}")
                || host.equals("[::1]");
    }
}
