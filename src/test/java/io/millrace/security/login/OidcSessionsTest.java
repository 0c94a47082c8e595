package io.millrace.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.security.login.OidcSessions.Guest;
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
        Guest guest = new Guest("ann~.é", Set.of("ops", "a b", "~"), 5_000);
        Secret token = sessions.issue(guest).orElseThrow();
        OidcSessions other = new OidcSessions(() -> Users.NONE.withSecret("secret"), clock);

        assertThat(token.reveal()).matches("[\\w.~-]+");
        assertThat(other.guest(token)).contains(guest);
        assertThat(other.stands(guest)).isTrue();
        clock.advanceMs(4_000);
        assertThat(other.guest(token)).isEmpty();
        assertThat(other.stands(guest)).isFalse();
    }

    @Test
    void nobodyElseMakesOrChangesThem() {
        String token =
                sessions.issue(new Guest("ann", Set.of(), 5_000)).orElseThrow().reveal();

        assertThat(sessions.guest(Secret.of(token.replace(".5000.", ".9000.")))).isEmpty();
        assertThat(sessions.guest(Secret.of(token.replaceFirst("^~", "~~")))).isEmpty();
        assertThat(sessions.guest(Secret.of("~YW5u.5000." + "0".repeat(64)))).isEmpty();
        assertThat(new SessionTokens(new ListenerUserDirectory(() -> users, Map.of()), clock).session(Secret.of(token)))
                .isEmpty();
        users = Users.NONE;
        assertThat(sessions.guest(Secret.of(token))).as("without a secret").isEmpty();
    }

    @Test
    void aLoginLastsAsLongAsItsTokenOrAsIsSet() {
        assertThat(sessions.guest("ann", Set.of(), 5_000, 0).endMs()).isEqualTo(5_000);
        assertThat(sessions.guest("ann", Set.of(), 5_000, 60_000).endMs()).isEqualTo(61_000);
    }

    @Test
    void groupsThatNoCookieHoldsAreRefused() {
        Set<String> groups = IntStream.range(0, 500).mapToObj(i -> "group-" + i).collect(Collectors.toSet());

        assertThat(sessions.issue(new Guest("ann", groups, 5_000))).isEmpty();
    }
}
