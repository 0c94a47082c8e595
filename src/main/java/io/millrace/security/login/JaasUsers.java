package io.millrace.security.login;

import io.millrace.common.Secret;
import io.millrace.common.text.Placeholders;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the users in a Kafka {@code sasl.jaas.config}: {@code …PlainLoginModule required user_ann="password";}. No
 * class is loaded by name, so other login modules have no meaning here. Stateless.
 */
public final class JaasUsers {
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
        JaasModule module = parse(text);
        String name = module.className();
        if (name.endsWith(".OAuthBearerLoginModule") || module.isKerberos()) {
            return Map.of(); // No passwords here: the identity provider or the KDC authenticates these users.
        }
        if (!name.endsWith(".PlainLoginModule") && !name.endsWith(".ScramLoginModule")) {
            throw new IllegalArgumentException("login module " + name + " is not supported; use PlainLoginModule,"
                    + " ScramLoginModule, OAuthBearerLoginModule or " + JaasModule.KERBEROS);
        }
        return of(module);
    }

    /** Returns the passwords in the options of a login module, by user name. */
    public static Map<String, Secret> of(JaasModule module) {
        Map<String, Secret> users = new HashMap<>();
        module.options().forEach((name, value) -> {
            if (name.startsWith(USER)) {
                if (Placeholders.isUnresolved(value)) {
                    throw new IllegalArgumentException(
                            "the password in the JAAS option " + name + " is an unresolved ${...} placeholder");
                }
                users.put(name.substring(USER.length()), Secret.of(value));
            }
        });
        return users;
    }

    private static JaasModule parse(Secret text) {
        try {
            return JaasParser.module(text.reveal());
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    malformed.getMessage() + "; expected the form:"
                            + " org.apache.kafka.common.security.plain.PlainLoginModule required user_NAME=\"PASSWORD\";",
                    malformed);
        }
    }
}
