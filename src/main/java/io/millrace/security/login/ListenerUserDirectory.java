package io.millrace.security.login;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The cluster's users combined with those in a listener's config. Thread-safe.
 *
 * @param cluster supplies the cluster's current users; called on every use
 * @param passwords the passwords from the config, by user name
 */
public record ListenerUserDirectory(Supplier<Users> cluster, Map<String, Secret> passwords, Clock clock)
        implements UserDirectory {
    private static final String OWN_SECRET = new BigInteger(256, new SecureRandom()).toString();

    public ListenerUserDirectory {
        passwords = Map.copyOf(passwords);
    }

    @Override
    public List<ScramCredential> credentials(String user, ScramMechanism mechanism) {
        return cluster.get().validPasswords(user, clock.nowMs()).stream()
                .flatMap(List::stream)
                .filter(credential -> credential.mechanism() == mechanism)
                .toList();
    }

    @Override
    public List<ScramCredential> plainCredentials(String user) {
        return cluster.get().validPasswords(user, clock.nowMs()).stream()
                .map(ListenerUserDirectory::forPlaintext)
                .toList();
    }

    /** Returns the one of a password's credentials that its plaintext is verified against: SHA-512 if there is one. */
    static ScramCredential forPlaintext(List<ScramCredential> credentials) {
        return Collections.max(credentials, Comparator.comparing(ScramCredential::mechanism));
    }

    @Override
    public Optional<Secret> password(String user) {
        return Optional.ofNullable(passwords.get(user));
    }

    @Override
    public ScramCredential decoyCredential(String user, ScramMechanism mechanism) {
        return cluster.get().decoyCredential(user, mechanism, OWN_SECRET);
    }

    @Override
    public ScramCredential decoyCredential(String user) {
        return cluster.get().decoyCredential(user, OWN_SECRET);
    }
}
