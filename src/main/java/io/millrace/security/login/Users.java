package io.millrace.security.login;

import io.millrace.common.PersistentMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The users of a cluster and their credentials, by name. Immutable. */
public final class Users {
    public static final Users NONE = new Users("", Map.of());

    private final String secret;
    private final PersistentMap<String, List<ScramCredential>> credentials;
    private final EndedSessions ended;

    /** Made at the first login: users are changed one by one, and not every one of these is asked. */
    private volatile @Nullable Strangers strangers;

    /**
     * Puts them together.
     *
     * @param secret text that only the nodes know; empty until there is a user
     */
    public Users(String secret, Map<String, List<ScramCredential>> credentials) {
        this(secret, credentials, EndedSessions.NONE);
    }

    private Users(String secret, Map<String, List<ScramCredential>> credentials, EndedSessions ended) {
        this.secret = secret;
        this.credentials = PersistentMap.copyOf(credentials);
        this.ended = ended;
    }

    /** These with other credentials of one user; without any, the user is gone. */
    public Users with(String user, List<ScramCredential> changed) {
        return new Users(
                secret,
                changed.isEmpty() ? credentials.without(user) : credentials.with(user, List.copyOf(changed)),
                ended);
    }

    public Users withSecret(String changed) {
        return like(new Users(changed, credentials, ended));
    }

    public Users withEnded(EndedSessions changed) {
        return like(new Users(secret, credentials, changed));
    }

    /** With the same credentials, strangers are the same. */
    private Users like(Users changed) {
        changed.strangers = strangers;
        return changed;
    }

    /** Logins of browsers that are over before their time. */
    public EndedSessions ended() {
        return ended;
    }

    /** A text that only the nodes of the cluster know, to derive keys from; empty until there is a user. */
    public String secret() {
        return secret;
    }

    /** All credentials by user. */
    public Map<String, List<ScramCredential>> credentials() {
        return credentials;
    }

    /** All credentials of a user; none of somebody who does not exist. */
    public List<ScramCredential> of(String user) {
        return credentials.getOrDefault(user, List.of());
    }

    public Optional<ScramCredential> credential(String user, ScramMechanism mechanism) {
        return of(user).stream()
                .filter(credential -> credential.mechanism() == mechanism)
                .findFirst();
    }

    /**
     * See {@link UserDirectory#stranger(String, ScramMechanism)}.
     *
     * @param ownSecret of this node, where the cluster has none
     */
    ScramCredential stranger(String user, ScramMechanism mechanism, String ownSecret) {
        return strangers().credential(secretOr(ownSecret), user, mechanism, of(user));
    }

    /** See {@link UserDirectory#stranger(String)}. */
    ScramCredential stranger(String user, String ownSecret) {
        return strangers().checked(secretOr(ownSecret), user);
    }

    private String secretOr(String ownSecret) {
        return secret.isEmpty() ? ownSecret : secret;
    }

    private Strangers strangers() {
        Strangers made = strangers;
        if (made == null) {
            made = new Strangers(credentials.values());
            strangers = made;
        }
        return made;
    }

    @Override
    public boolean equals(Object other) {
        return other == this
                || (other instanceof Users users
                        && secret.equals(users.secret)
                        && credentials.equals(users.credentials)
                        && ended.equals(users.ended));
    }

    @Override
    public int hashCode() {
        return credentials.hashCode();
    }

    /** Counts them, and shows neither secrets nor names. */
    @Override
    public String toString() {
        return "Users[" + credentials.size() + "]";
    }
}
