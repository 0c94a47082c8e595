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
 * with the cluster secret, so every broker accepts them. A password change or logout invalidates them. Thread-safe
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
    public record Session(String user, String owner, long expiryMs) {}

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

    /** Issues a session token, or returns empty if the user does not exist or the cluster has no secret yet. */
    public Optional<Secret> issue(String user) {
        Users now = directory.cluster().get();
        if (now.secret().isEmpty() || !exists(now, user)) {
            return Optional.empty();
        }
        String name = Base64.getUrlEncoder().withoutPadding().encodeToString(user.getBytes(UTF_8));
        // Expire after the revocation cutoff, even if another broker's clock was ahead.
        long endMs = Math.max(
                clock.nowMs() + LIFETIME.toMillis(), now.revokedSessions().revokedUntilMs(owner(user)) + 1);
        return Optional.of(
                Secret.of(name + "." + endMs + "." + signature(now, user, endMs).reveal()));
    }

    private boolean exists(Users now, String user) {
        return !now.of(user).isEmpty() || directory.password(user).isPresent();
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
        boolean counts = !now.secret().isEmpty()
                && exists(now, user)
                && clock.nowMs() < endMs
                && endMs > now.revokedSessions().revokedUntilMs(owner(user))
                && signature(now, user, endMs).equals(Secret.of(parts.group(3)));
        return counts ? Optional.of(new Session(user, owner(user), endMs)) : Optional.empty();
    }

    private Secret signature(Users users, String user, long endMs) {
        StringBuilder signed = new StringBuilder("session\n").append(endMs).append('\n');
        List<ScramCredential> credentials = users.of(user);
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
