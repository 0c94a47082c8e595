package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Session tokens that a browser sends instead of a password, in the format {@code user.end.signature}. They are signed
 * with the cluster secret, so every broker accepts them. They end with a logout, or with the password that was used to log in. Thread-safe
 * because the user store is.
 */
public final class SessionTokens {
    public static final Duration LIFETIME = Duration.ofHours(12);

    private static final Pattern FORM = Pattern.compile("([\\w-]{1,2000})\\.([0-9]{1,18})\\.([0-9a-f]{64})");
    private static final int TAG_CHARS = 8;

    /**
     * A valid session. Immutable.
     *
     * @param owner the owner key under which {@link RevokedSessions} revokes this session
     */
    public record Session(VerifiedPassword password, String owner, long expiryMs) {
        public String user() {
            return password.user();
        }
    }

    private final ListenerUserDirectory directory;
    private final Clock clock;

    public SessionTokens(ListenerUserDirectory directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * Returns a string that is identical on all brokers and unique to the cluster. It is needed because cookies are not
     * scoped by port.
     */
    public String clusterTag() {
        return signature(directory.cluster().get().secret(), "mark").reveal().substring(0, TAG_CHARS);
    }

    /** Issues a session token, or returns empty if the password is no longer valid or the cluster has no secret yet. */
    public Optional<Secret> issue(VerifiedPassword password) {
        String user = password.user();
        Users now = directory.cluster().get();
        Optional<List<ScramCredential>> used = passwords(now, user).stream()
                .filter(credentials ->
                        password.credential().map(credentials::contains).orElse(true))
                .findFirst();
        if (now.secret().isEmpty() || used.isEmpty()) {
            return Optional.empty();
        }
        String name = Base64.getUrlEncoder().withoutPadding().encodeToString(user.getBytes(UTF_8));
        // Expire after the revocation cutoff, even if another broker's clock was ahead.
        long endMs = Math.max(
                clock.nowMs() + LIFETIME.toMillis(), now.revokedSessions().revokedUntilMs(owner(user)) + 1);
        return Optional.of(Secret.of(name + "." + endMs + "."
                + signature(now, user, used.get(), endMs).reveal()));
    }

    /** Returns the credentials of each valid password. A user who is only in the config has one password without any. */
    private List<List<ScramCredential>> passwords(Users now, String user) {
        List<List<ScramCredential>> stored = now.validPasswords(user, clock.nowMs());
        return stored.isEmpty() && directory.password(user).isPresent() ? List.of(List.of()) : stored;
    }

    /** Returns the current time of the clock used for session expiry. */
    public long nowMs() {
        return clock.nowMs();
    }

    private static String owner(String user) {
        return "user " + user;
    }

    /** Returns the session of a token, or empty if the token is invalid. */
    public Optional<Session> session(Secret token) {
        Matcher parts = FORM.matcher(token.reveal());
        if (!parts.matches()) {
            return Optional.empty();
        }
        String user;
        try {
            user = new String(Base64.getUrlDecoder().decode(parts.group(1)), UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
        Users now = directory.cluster().get();
        long endMs = Long.parseLong(parts.group(2));
        if (now.secret().isEmpty()
                || clock.nowMs() >= endMs
                || endMs <= now.revokedSessions().revokedUntilMs(owner(user))) {
            return Optional.empty();
        }
        Secret signature = Secret.of(parts.group(3));
        return passwords(now, user).stream()
                .filter(credentials -> signature(now, user, credentials, endMs).equals(signature))
                .findFirst()
                .map(credentials -> credentials.isEmpty()
                        ? new VerifiedPassword(user, Optional.empty())
                        : new VerifiedPassword(user, ListenerUserDirectory.forPlaintext(credentials)))
                .map(password -> new Session(password, owner(user), endMs));
    }

    private Secret signature(Users users, String user, List<ScramCredential> credentials, long endMs) {
        StringBuilder signed = new StringBuilder("session\n").append(endMs).append('\n');
        credentials.forEach(credential ->
                signed.append(HexFormat.of().formatHex(credential.storedKey())).append('\n'));
        directory
                .password(user)
                .ifPresent(password -> signed.append(signature(users.secret(), "password " + password.reveal())
                                .reveal())
                        .append('\n'));
        return signature(users.secret(), signed.append(user).toString());
    }

    private static Secret signature(String secret, String signed) {
        byte[] key = ("sessions of browsers " + secret).getBytes(UTF_8);
        return Secret.of(HexFormat.of().formatHex(ScramMechanism.SHA_256.mac(key, signed.getBytes(UTF_8))));
    }
}
