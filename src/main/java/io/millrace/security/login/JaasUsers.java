package io.millrace.security.login;

import io.millrace.common.Secret;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the users in a Kafka {@code sasl.jaas.config}: {@code …PlainLoginModule required user_ann="password";}. No
 * class is loaded by name, so other login modules have no meaning here. Stateless.
 */
public final class JaasUsers {
    private static final Pattern MODULE =
            Pattern.compile("\\s*([\\w.]+)\\s+(?i:required|requisite|sufficient|optional)\\b(.*);\\s*", Pattern.DOTALL);
    private static final Pattern OPTION = Pattern.compile(
            "\\s*([\\w.-]+|\"[^\"]+\")\\s*=\\s*(?:\"((?:\\\\.|[^\"\\\\])*)\"|([^\\s;\"]+))", Pattern.DOTALL);
    private static final String USER = "user_";

    private JaasUsers() {}

    /**
     * Returns the passwords by user name.
     *
     * @throws IllegalArgumentException if the text is malformed; the message contains no password
     */
    public static Map<String, Secret> of(Secret text) {
        if (text.isEmpty()) {
            return Map.of();
        }
        Matcher module = MODULE.matcher(text.reveal());
        if (!module.matches()) {
            throw new IllegalArgumentException(
                    "expected the form: org.apache.kafka.common.security.plain.PlainLoginModule required"
                            + " user_NAME=\"PASSWORD\";");
        }
        String name = module.group(1);
        if (name.endsWith(".OAuthBearerLoginModule")) {
            return Map.of(); // No passwords here: the identity provider authenticates the bearers of its tokens.
        }
        if (!name.endsWith(".PlainLoginModule") && !name.endsWith(".ScramLoginModule")) {
            throw new IllegalArgumentException("login module " + name
                    + " is not supported; use PlainLoginModule, ScramLoginModule or OAuthBearerLoginModule");
        }
        return users(module.group(2));
    }

    private static Map<String, Secret> users(String options) {
        Map<String, Secret> users = new HashMap<>();
        Matcher option = OPTION.matcher(options);
        int from = 0;
        while (option.region(from, options.length()).lookingAt()) {
            String key = option.group(1).replace("\"", "");
            String value =
                    option.group(2) == null ? option.group(3) : option.group(2).replaceAll("\\\\(.)", "$1");
            if (key.startsWith(USER)) {
                users.put(key.substring(USER.length()), Secret.of(value));
            }
            from = option.end();
        }
        if (!options.substring(from).isBlank()) {
            throw new IllegalArgumentException(
                    "the text after option " + users.size() + " is not of the form name=\"value\"");
        }
        return users;
    }
}
