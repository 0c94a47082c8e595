package io.millrace.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RevokedSessionsTest {
    @Test
    void forgetsWhatWouldBeOverByItself() {
        RevokedSessions ended = RevokedSessions.NONE.with("ann", 100, 0).with("bob", 200, 0);

        assertThat(ended.revokedUntilMs("ann")).isEqualTo(100);
        assertThat(ended.with("ann", 50, 0).revokedUntilMs("ann"))
                .as("never less")
                .isEqualTo(100);
        assertThat(ended.with("eve", 300, 150).untilMs()).hasSize(2);
        assertThat(ended.revokedUntilMs("eve")).isZero();
    }

    @Test
    void isBoundedAndBringsNobodyBack() {
        RevokedSessions ended = RevokedSessions.NONE;
        for (int user = 1; user <= 5_000; user++) {
            ended = ended.with("user " + user, user, 0);
        }

        assertThat(ended.untilMs()).hasSizeLessThanOrEqualTo(1_000);
        for (int user = 1; user <= 5_000; user++) {
            assertThat(ended.revokedUntilMs("user " + user)).isGreaterThanOrEqualTo(user);
        }
        assertThat(ended.revokedUntilMs("another")).isLessThan(5_000);
    }
}
