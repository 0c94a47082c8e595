package io.millrace.security.login;

import io.millrace.common.collection.PersistentMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The users of a cluster and their credentials, by name. Immutable. */
public final class Users {
    public static final Users NONE = new Users("", Map.of());

    private final String secret;
    private final PersistentMap<String, List<ScramCredential>> credentials;
    private final PersistentMap<String, OldPassword> oldPasswords;
    private final RevokedSessions revokedSessions;

    /** Created on first authentication: users change one at a time, and many instances are never queried. */
    private volatile @Nullable DecoyCredentials decoyCredentials;

    /**
     * Creates a set of users.
     *
     * @param secret the cluster secret, known only to the brokers; empty until the first user exists
     */
    public Users(String secret, Map<String, List<ScramCredential>> credentials) {
        this(secret, credentials, Map.of(), RevokedSessions.NONE);
    }

    private Users(
            String secret,
            Map<String, List<ScramCredential>> credentials,
            Map<String, OldPassword> oldPasswords,
            RevokedSessions revokedSessions) {
        this.secret = secret;
        this.credentials = PersistentMap.copyOf(credentials);
        this.oldPasswords = PersistentMap.copyOf(oldPasswords);
        this.revokedSessions = revokedSessions;
    }

    /** Returns a copy with one user's credentials replaced, which ends its old password. An empty list removes the user. */
    public Users with(String user, List<ScramCredential> changed) {
        return new Users(
                secret,
                changed.isEmpty() ? credentials.without(user) : credentials.with(user, List.copyOf(changed)),
                oldPasswords.without(user),
                revokedSessions);
    }

    public Users withOldPassword(String user, OldPassword old) {
        return reusingDecoys(new Users(secret, credentials, oldPasswords.with(user, old), revokedSessions));
    }

    public Users withSecret(String changed) {
        return reusingDecoys(new Users(changed, credentials, oldPasswords, revokedSessions));
    }

    public Users withRevokedSessions(RevokedSessions changed) {
        return reusingDecoys(new Users(secret, credentials, oldPasswords, changed));
    }

    /** Unchanged credentials have the same decoys. */
    private Users reusingDecoys(Users changed) {
        changed.decoyCredentials = decoyCredentials;
        return changed;
    }

    /** Returns the revoked browser sessions. */
    public RevokedSessions revokedSessions() {
        return revokedSessions;
    }

    /**
     * Returns the cluster secret from which keys are derived. Only the brokers know it. Empty until the first user
     * exists.
     */
    public String secret() {
        return secret;
    }

    /** Returns all credentials by user name. */
    public Map<String, List<ScramCredential>> credentials() {
        return credentials;
    }

    /** Returns a user's credentials, or an empty list if the user does not exist. */
    public List<ScramCredential> of(String user) {
        return credentials.getOrDefault(user, List.of());
    }

    /** Returns the old passwords by user name, including those that are no longer valid. */
    public Map<String, OldPassword> oldPasswords() {
        return oldPasswords;
    }

    /** Returns a user's old password, if it is still valid. */
    public Optional<OldPassword> oldPassword(String user, long nowMs) {
        return Optional.ofNullable(oldPasswords.get(user)).filter(old -> old.isValidAt(nowMs));
    }

    /** Returns the credentials of each valid password of a user: the current one, and then the old one. */
    public List<List<ScramCredential>> validPasswords(String user, long nowMs) {
        List<ScramCredential> current = of(user);
        return current.isEmpty()
                ? List.of()
                : oldPassword(user, nowMs)
                        .map(old -> List.of(current, old.credentials()))
                        .orElseGet(() -> List.of(current));
    }

    public Optional<ScramCredential> credential(String user, ScramMechanism mechanism) {
        return of(user).stream()
                .filter(credential -> credential.mechanism() == mechanism)
                .findFirst();
    }

    /**
     * See {@link UserDirectory#decoyCredential(String, ScramMechanism)}.
     *
     * @param ownSecret this broker's secret, used if the cluster has none
     */
    ScramCredential decoyCredential(String user, ScramMechanism mechanism, String ownSecret) {
        return decoys().credential(secretOr(ownSecret), user, mechanism, of(user));
    }

    /** See {@link UserDirectory#decoyCredential(String)}. */
    ScramCredential decoyCredential(String user, String ownSecret) {
        return decoys().plainCredential(secretOr(ownSecret), user);
    }

    private String secretOr(String ownSecret) {
        return secret.isEmpty() ? ownSecret : secret;
    }

    private DecoyCredentials decoys() {
        DecoyCredentials made = decoyCredentials;
        if (made == null) {
            made = new DecoyCredentials(credentials.values());
            decoyCredentials = made;
        }
        return made;
    }

    @Override
    public boolean equals(Object other) {
        return other == this
                || (other instanceof Users users
                        && secret.equals(users.secret)
                        && credentials.equals(users.credentials)
                        && oldPasswords.equals(users.oldPasswords)
                        && revokedSessions.equals(users.revokedSessions));
    }

    @Override
    public int hashCode() {
        return credentials.hashCode();
    }

    /** Shows the number of users, without secrets or names. */
    @Override
    public String toString() {
        return "Users[" + credentials.size() + "]";
    }
}
