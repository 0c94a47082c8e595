package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.MemberKeys;
import io.millrace.security.tls.TlsSettings;
import io.millrace.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever is ever put into a log line or a message says nothing of passwords and keys. */
class ShownSecretsTest {
    private static final String MARK = "marked-secret-73";

    @Test
    void nothingThatHoldsASecretShowsIt() throws Exception {
        Instant now = Instant.EPOCH;
        Identity identity = CertificateAuthority.create("authority", now, Duration.ofDays(9))
                .issue("node", List.of(), now, Duration.ofDays(9));
        ScramCredential credential = ScramCredential.of(
                ScramMechanism.SHA_512, Secret.of(MARK), MARK.getBytes(UTF_8), ScramCredential.MIN_ITERATIONS);
        Users users = Users.NONE.withSecret(MARK).with("ann", List.of(credential));
        BrokerConfig config = BrokerConfig.defaults()
                .with("ssl.keystore.password", MARK)
                .with("ssl.keystore.key", identity.keyPem())
                .with("ssl.keystore.certificate.chain", identity.certificatesPem());
        Listener listener = new Listener("SSL", "127.0.0.1", 0);
        ListenerUserDirectory directory =
                new ListenerUserDirectory(() -> users, Map.of("bob", Secret.of(MARK)), new ManualClock(0));
        SessionTokens sessions = new SessionTokens(directory, new ManualClock(0));
        Optional<Secret> token =
                sessions.issue(new VerifiedPassword("ann", users.of("ann").get(0)));

        List<String> hidden = List.of(
                MARK,
                Base64.getEncoder().encodeToString(credential.storedKey()),
                HexFormat.of().formatHex(credential.storedKey()),
                identity.keyPem().lines().skip(1).findFirst().orElseThrow(),
                token.orElseThrow().reveal());
        Stream.of(
                        identity,
                        credential,
                        users,
                        config,
                        config.of(listener),
                        TlsSettings.of(config.of(listener), false),
                        new LoadedKeys(List.of(identity), List.of()),
                        new MemberKeys(identity, List.of()),
                        directory,
                        new PasswordCheck(directory, new ManualClock(0)),
                        sessions,
                        token,
                        new LoginStep.Success("ann", Set.of(), MARK),
                        new LoginStep.Challenge(MARK),
                        new UserChange("ann", ScramMechanism.SHA_512, Optional.of(credential)),
                        new MetadataChange.SharedSecretSet(Secret.of(MARK)))
                .map(String::valueOf)
                .forEach(shown -> assertThat(hidden).noneMatch(shown::contains));
    }
}
