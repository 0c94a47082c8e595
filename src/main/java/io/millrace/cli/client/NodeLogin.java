package io.millrace.cli.client;

import static java.util.function.Predicate.not;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Secret;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SaslConfigs;
import org.jspecify.annotations.Nullable;

/**
 * Name and password for the HTTP port of a node. Immutable.
 *
 * @param login both with a colon between them
 * @param origin where they come from, for messages
 */
record NodeLogin(Secret login, String origin) {
    /** What everybody on a machine can read is the command line; this only the user and root. */
    static final String VARIABLE = "MILLRACE_LOGIN";

    /** What clients of Confluent's registry call it. */
    private static final String USER_INFO = "basic.auth.user.info";

    /**
     * The login for an address: the one that stands in it, else that of the environment, else that of a file for a Kafka client. Where the
     * address has only a name, theirs counts if it is for that name.
     *
     * @param settings of the file
     * @param ask for the password of a name; empty where nobody can answer
     */
    static Optional<NodeLogin> find(
            URI node,
            Map<String, String> environment,
            Map<String, String> settings,
            Function<String, Optional<String>> ask) {
        String named = node.getUserInfo();
        if (named != null && named.indexOf(':') >= 0) {
            return Optional.of(new NodeLogin(Secret.of(named), "--http"));
        }
        List<NodeLogin> known = Stream.of(
                        given(environment.get(VARIABLE), "the environment variable " + VARIABLE),
                        given(settings.get(USER_INFO), USER_INFO),
                        isPrivate(node) ? ofKafka(settings) : Optional.<NodeLogin>empty())
                .flatMap(Optional::stream)
                .toList();
        if (named == null) {
            return known.stream().findFirst();
        }
        return known.stream()
                .filter(login -> login.login().reveal().startsWith(named + ":"))
                .findFirst()
                .or(() -> Optional.of(asked(named, ask)));
    }

    private static NodeLogin asked(String name, Function<String, Optional<String>> ask) {
        String password = ask.apply(name)
                .orElseThrow(() -> CommandFailure.usage("Cannot prompt for the password of " + name
                        + " without a terminal. Set " + VARIABLE + "=" + name + ":PASSWORD, or use --command-config."));
        return new NodeLogin(Secret.of(name + ":" + password), "the password prompt");
    }

    private static Optional<NodeLogin> given(@Nullable String login, String origin) {
        Optional<String> found = Optional.ofNullable(login).filter(not(String::isBlank));
        found.filter(text -> text.indexOf(':') < 1).ifPresent(wrong -> {
            throw CommandFailure.usage(
                    "Invalid credentials in " + origin + ". Expected NAME:PASSWORD.",
                    new InvalidSetting(origin, "Expected NAME:PASSWORD."));
        });
        return found.map(text -> new NodeLogin(Secret.of(text), origin));
    }

    /** The login for the port of Kafka clients is the same user's, and not for everybody on the way. */
    private static Optional<NodeLogin> ofKafka(Map<String, String> settings) {
        String module = settings.get(SaslConfigs.SASL_JAAS_CONFIG);
        if (module == null) {
            return Optional.empty();
        }
        try {
            Map<String, ?> options = SecuritySettings.loginModule(module).getOptions();
            return options.get("username") instanceof String name && options.get("password") instanceof String password
                    ? Optional.of(new NodeLogin(Secret.of(name + ":" + password), SaslConfigs.SASL_JAAS_CONFIG))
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
