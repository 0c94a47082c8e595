package io.millrace.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.security.login.OidcSessions.OidcUser;
import io.millrace.testkit.ManualClock;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OidcSessionsTest {
    private final ManualClock clock = new ManualClock(1_000);
    private Users users = Users.NONE.withSecret("secret");
    private final OidcSessions sessions = new OidcSessions(() -> users, clock);

    @Test
    void everyNodeWithTheSecretTakesThemUntilTheyEnd() {
        OidcUser guest = new OidcUser("ann~.é", Set.of("ops", "a b", "~"), 5_000);
        Secret token = sessions.issue(guest).orElseThrow();
        OidcSessions other = new OidcSessions(() -> Users.NONE.withSecret("secret"), clock);

        assertThat(token.reveal()).matches("[\\w.~-]+");
        assertThat(other.sessionUser(token)).contains(guest);
        assertThat(other.isValid(guest)).isTrue();
        clock.advanceMs(4_000);
        assertThat(other.sessionUser(token)).isEmpty();
        assertThat(other.isValid(guest)).isFalse();
    }

    @Test
    void nobodyElseMakesOrChangesThem() {
        String token = sessions.issue(new OidcUser("ann", Set.of(), 5_000))
                .orElseThrow()
                .reveal();

        assertThat(sessions.sessionUser(Secret.of(token.replace(".5000.", ".9000."))))
                .isEmpty();
        assertThat(sessions.sessionUser(Secret.of(token.replaceFirst("^~", "~~"))))
                .isEmpty();
        assertThat(sessions.sessionUser(Secret.of("~YW5u.5000." + "0".repeat(64))))
                .isEmpty();
        assertThat(new SessionTokens(new ListenerUserDirectory(() -> users, Map.of(), clock), clock)
                        .session(Secret.of(token)))
                .isEmpty();
        users = Users.NONE;
        assertThat(sessions.sessionUser(Secret.of(token)))
                .as("without a secret")
                .isEmpty();
    }

    @Test
    void aLoginLastsAsLongAsItsTokenOrAsIsSet() {
        assertThat(sessions.sessionUser("ann", Set.of(), 5_000, 0).expiryMs()).isEqualTo(5_000);
        assertThat(sessions.sessionUser("ann", Set.of(), 5_000, 60_000).expiryMs())
                .isEqualTo(61_000);
    }

    @Test
    void groupsThatNoCookieHoldsAreRefused() {
        Set<String> groups = IntStream.range(0, 500).mapToObj(i -> "group-" + i).collect(Collectors.toSet());

        assertThat(sessions.issue(new OidcUser("ann", groups, 5_000))).isEmpty();
    }
}
