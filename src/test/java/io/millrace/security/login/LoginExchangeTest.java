package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Secret;
import io.millrace.testkit.ManualClock;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Our side of each mechanism against the clients that people have: Kafka's own, and the JDK's. */
class LoginExchangeTest {
    private static final Secret PASSWORD = Secret.of("pä,ss=word");
    private static final String NAME = "an,n=é";

    private final ManualClock clock = new ManualClock(0);
    private Users users = Users.NONE.withSecret("shared");

    private UserDirectory directory() {
        return new ListenerUserDirectory(() -> users, Map.of("config", Secret.of("in config")), clock);
    }

    private void know(String user, ScramMechanism mechanism, int rounds) {
        byte[] salt = new byte[20];
        new SecureRandom().nextBytes(salt);
        users = users.with(user, List.of(ScramCredential.of(mechanism, PASSWORD, salt, rounds)));
    }

    private static CallbackHandler answers(String name, Secret password) {
        return callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback asked) {
                    asked.setName(name);
                } else if (callback instanceof PasswordCallback asked) {
                    asked.setPassword(password.reveal().toCharArray());
                } else if (callback instanceof ScramExtensionsCallback asked) {
                    asked.extensions(Map.of());
                }
            }
        };
    }

    private static SaslClient scramClient(ScramMechanism mechanism, String name, Secret password) throws Exception {
        return new ScramSaslClient(
                org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                        mechanism.mechanismName()),
                answers(name, password));
    }

    /** Carries messages to and fro until one side ends. */
    private static LoginStep converse(SaslClient client, LoginExchange server) throws SaslException {
        LoginStep step = new LoginStep.Challenge("");
        while (step instanceof LoginStep.Challenge challenge) {
            byte[] message = client.evaluateChallenge(challenge.message().getBytes(UTF_8));
            step = server.evaluateResponse(new String(message, UTF_8));
        }
        if (step instanceof LoginStep.Success done && !client.isComplete()) {
            client.evaluateChallenge(done.message().getBytes(UTF_8));
        }
        return step;
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void kafkasScramClientLogsIn(ScramMechanism mechanism) throws Exception {
        know(NAME, mechanism, 4_096);
        SaslClient client = scramClient(mechanism, NAME, PASSWORD);

        LoginStep end =
                converse(client, new ScramExchange(mechanism, directory(), TokenDirectory.NONE, new SecureRandom()));

        assertThat(end)
                .isInstanceOfSatisfying(
                        LoginStep.Success.class, done -> assertThat(done.user()).isEqualTo(NAME));
        assertThat(client.isComplete()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void strangersFailAtTheSameMomentAsWrongPasswords(ScramMechanism mechanism) throws Exception {
        know("ann", mechanism, 5_000);
        for (String name : List.of("ann", "nobody")) {
            SaslClient client = scramClient(mechanism, name, Secret.of("wrong"));
            ScramExchange server = new ScramExchange(mechanism, directory(), TokenDirectory.NONE, new SecureRandom());

            LoginStep first = server.evaluateResponse(new String(client.evaluateChallenge(new byte[0]), UTF_8));
            String challenge = ((LoginStep.Challenge) first).message();
            LoginStep second =
                    server.evaluateResponse(new String(client.evaluateChallenge(challenge.getBytes(UTF_8)), UTF_8));

            assertThat(challenge).endsWith(",i=5000");
            assertThat(second).isEqualTo(new LoginStep.Failure(name, "invalid user name or password"));
        }
        assertThat(directory().decoyCredential("nobody", mechanism))
                .isEqualTo(directory().decoyCredential("nobody", mechanism));
        assertThat(directory().decoyCredential("nobody", mechanism).salt())
                .hasSize(20)
                .isNotEqualTo(directory().decoyCredential("other", mechanism).salt());
    }

    @Test
    void theJdksPlainClientLogsIn() throws Exception {
        know(NAME, ScramMechanism.SHA_256, 4_096);
        PasswordCheck check = new PasswordCheck(directory(), clock);

        assertThat(plain(check, NAME, PASSWORD))
                .isEqualTo(new LoginStep.Success(
                        new VerifiedPassword(NAME, users.of(NAME).get(0)), ""));
        assertThat(plain(check, "config", Secret.of("in config")))
                .isEqualTo(new LoginStep.Success("config", Set.of(), ""));
        assertThat(plain(check, "config", PASSWORD)).isInstanceOf(LoginStep.Failure.class);
        assertThat(plain(check, NAME, Secret.of("wrong"))).isInstanceOf(LoginStep.Failure.class);
        assertThat(plain(check, "nobody", PASSWORD)).isInstanceOf(LoginStep.Failure.class);
    }

    private static LoginStep plain(PasswordCheck check, String name, Secret password) throws Exception {
        SaslClient client =
                Sasl.createSaslClient(new String[] {"PLAIN"}, null, "kafka", "node", Map.of(), answers(name, password));
        return converse(client, new PlainExchange(check));
    }

    @Test
    void expiredPasswordsLeaveTheCache() {
        know("ann", ScramMechanism.SHA_256, 4_096);
        know("bob", ScramMechanism.SHA_256, 4_096);
        PasswordCheck check = new PasswordCheck(directory(), clock);
        assertThat(check.verify("ann", PASSWORD)).isPresent();
        clock.advanceMs(300_000);

        assertThat(check.verify("bob", PASSWORD)).isPresent();

        assertThat(check.cachedCount()).isOne();
    }

    @Test
    void aPasswordIsRememberedUntilItChanges() {
        know("ann", ScramMechanism.SHA_512, 4_096);
        PasswordCheck check = new PasswordCheck(directory(), clock);
        assertThat(check.verifyFromCache("ann", PASSWORD)).isEmpty();

        assertThat(check.verify("ann", PASSWORD)).isPresent();

        assertThat(check.verifyFromCache("ann", PASSWORD)).isPresent();
        assertThat(check.verifyFromCache("ann", Secret.of("other"))).isEmpty();
        know("ann", ScramMechanism.SHA_512, 4_097);
        assertThat(check.verifyFromCache("ann", PASSWORD)).isEmpty();
    }

    @Test
    void messagesThatAreNoneAreRefused() {
        know("ann", ScramMechanism.SHA_256, 4_096);
        for (String first :
                List.of("", "n,,", "p=tls-unique,,n=ann,r=x", "n,a=bob,n=ann,r=x", "n,,n=ann,r=x,tokenauth=true")) {
            ScramExchange server =
                    new ScramExchange(ScramMechanism.SHA_256, directory(), TokenDirectory.NONE, new SecureRandom());
            assertThat(server.evaluateResponse(first)).as(first).isInstanceOf(LoginStep.Failure.class);
        }
        for (String last : List.of("", "c=biws,r=other,p=AAAA", "c=biws,r=x,p=%%")) {
            ScramExchange server =
                    new ScramExchange(ScramMechanism.SHA_256, directory(), TokenDirectory.NONE, new SecureRandom());
            server.evaluateResponse("n,,n=ann,r=x");
            assertThat(server.evaluateResponse(last)).as(last).isInstanceOf(LoginStep.Failure.class);
        }
    }

    @Test
    void readsUsersOfKafkasConfig() {
        Secret text = Secret.of("org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\""
                + " password=\"admin-secret\" user_admin=\"admin-secret\" user_ann=\"a \\\"b\\\";c\" ;");

        assertThat(JaasUsers.of(text))
                .isEqualTo(Map.of("admin", Secret.of("admin-secret"), "ann", Secret.of("a \"b\";c")));
        assertThat(JaasUsers.of(Secret.NONE)).isEmpty();
        assertThat(JaasUsers.of(Secret.of("x.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"a\";")))
                .as("for whom an issuer vouches")
                .isEmpty();
        for (String wrong : List.of(
                "marked", "com.sun.Krb5LoginModule required;", "x.PlainLoginModule required user_a=\"marked;")) {
            assertThatThrownBy(() -> JaasUsers.of(Secret.of(wrong)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageNotContaining("marked");
        }
    }

    @Test
    void showsNoSecrets() {
        know("ann", ScramMechanism.SHA_256, 4_096);

        assertThat(users + " " + users.credentials() + new LoginStep.Challenge("marked")
                        + new LoginStep.Success("ann", Set.of(), "marked"))
                .doesNotContain("marked", "shared");
    }
}
