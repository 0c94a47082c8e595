package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Browser sessions of users authenticated by an identity provider rather than by the cluster. The cookie format is
 * {@code ~name~group~group.end.signature}. It is signed with the cluster secret, so every broker accepts it.
 * Thread-safe because the user store is.
 */
public final class OidcSessions {
    /** Browsers discard cookies larger than 4,096 bytes. */
    private static final int MAX_CHARS = 3_800;

    private static final Pattern FORM = Pattern.compile("(~[\\w~-]{1,4000})\\.([0-9]{1,18})\\.([0-9a-f]{64})");

    private final Supplier<Users> users;
    private final Clock clock;

    /** A user authenticated by the identity provider. */
    public record OidcUser(String name, Set<String> groups, long expiryMs) {
        public OidcUser {
            groups = Set.copyOf(groups);
        }

        /** Returns the owner key under which {@link RevokedSessions} revokes this session. */
        public String owner() {
            return "guest " + name;
        }
    }

    public OidcSessions(Supplier<Users> users, Clock clock) {
        this.users = users;
        this.clock = clock;
    }

    /**
     * Creates the session of a user who has just authenticated.
     *
     * @param tokenEndMs the expiry time of the provider's token
     * @param sessionMs the session lifetime; 0 to expire with the token
     */
    public OidcUser sessionUser(String name, Set<String> groups, long tokenEndMs, long sessionMs) {
        OidcUser guest = new OidcUser(name, groups, sessionMs == 0 ? tokenEndMs : clock.nowMs() + sessionMs);
        long endedMs = users.get().revokedSessions().revokedUntilMs(guest.owner());
        return guest.expiryMs() > endedMs ? guest : new OidcUser(name, groups, endedMs + 1);
    }

    /** Returns how long the browser may keep the session cookie. */
    public long remainingSeconds(OidcUser sessionUser) {
        return Math.max(1, (sessionUser.expiryMs() - clock.nowMs()) / 1000);
    }

    /** Issues a session token, or returns empty if the groups do not fit in it. */
    public Optional<Secret> issue(OidcUser sessionUser) {
        List<String> names = new ArrayList<>(List.of(sessionUser.name()));
        names.addAll(new TreeSet<>(sessionUser.groups()));
        StringBuilder told = new StringBuilder();
        names.forEach(name ->
                told.append('~').append(Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(UTF_8))));
        String signed = told + "." + sessionUser.expiryMs();
        return signed.length() > MAX_CHARS
                ? Optional.empty()
                : Optional.of(Secret.of(signed + "." + signature(signed).reveal()));
    }

    /** Returns the user of a session token, or empty if the token is invalid. */
    public Optional<OidcUser> sessionUser(Secret token) {
        Matcher parts = FORM.matcher(token.reveal());
        if (!parts.matches() || users.get().secret().isEmpty()) {
            return Optional.empty();
        }
        long endMs = Long.parseLong(parts.group(2));
        boolean counts =
                clock.nowMs() < endMs && signature(parts.group(1) + "." + endMs).equals(Secret.of(parts.group(3)));
        if (!counts) {
            return Optional.empty();
        }
        List<String> names = Pattern.compile("~")
                .splitAsStream(parts.group(1).substring(1))
                .map(name -> new String(Base64.getUrlDecoder().decode(name), UTF_8))
                .toList();
        return Optional.of(new OidcUser(names.get(0), Set.copyOf(names.subList(1, names.size())), endMs))
                .filter(this::isValid);
    }

    /** Returns whether the session is still valid. */
    public boolean isValid(OidcUser sessionUser) {
        return clock.nowMs() < sessionUser.expiryMs()
                && sessionUser.expiryMs() > users.get().revokedSessions().revokedUntilMs(sessionUser.owner());
    }

    private Secret signature(String signed) {
        byte[] key = ("sessions of guests " + users.get().secret()).getBytes(UTF_8);
        return Secret.of(HexFormat.of().formatHex(ScramMechanism.SHA_256.mac(key, signed.getBytes(UTF_8))));
    }
}
