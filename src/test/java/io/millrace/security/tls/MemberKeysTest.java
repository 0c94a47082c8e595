package io.millrace.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.UnusableKeysException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates between nodes that somebody has made. */
class MemberKeysTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private final Instant now = Instant.now();

    private final CertificateAuthority authority = CertificateAuthority.create("ours", now, YEAR);
    private final CertificateAuthority stranger = CertificateAuthority.create("theirs", now, YEAR);

    @TempDir
    private Path home;

    @BeforeEach
    void write() throws Exception {
        write("node.pem", authority.issue("node", List.of(), now, YEAR));
        write("expired.pem", authority.issue("old", List.of(), now.minus(YEAR), Duration.ofDays(1)));
        Files.writeString(home.resolve("ca.pem"), Identity.pem(authority.certificate()));
        Files.writeString(home.resolve("stranger.pem"), Identity.pem(stranger.certificate()));
    }

    private void write(String name, Identity identity) throws Exception {
        Files.writeString(home.resolve(name), identity.certificatesPem() + identity.keyPem());
    }

    private MemberKeys read(String keys, String trust) throws UnusableKeysException {
        BrokerConfig config = BrokerConfig.defaults()
                .with("cluster.tls.keystore.location", home.resolve(keys).toString());
        return MemberKeys.read((trust.isEmpty()
                        ? config
                        : config.with(
                                "cluster.tls.truststore.location",
                                home.resolve(trust).toString()))
                .cluster()
                .tls()
                .orElseThrow());
    }

    @Test
    void areTakenFromFiles() throws Exception {
        MemberKeys keys = read("node.pem", "ca.pem");

        assertThat(Identity.subject(keys.identity().certificate())).isEqualTo("CN=node");
        assertThat(keys.trustedCertificates()).containsExactly(authority.certificate());
    }

    @Test
    void nameTheSettingWhoseFileCannotBeRead() throws Exception {
        Path empty = Files.writeString(home.resolve("empty.pem"), "nothing");

        assertThatThrownBy(() -> MemberKeys.read(empty, 1, now))
                .hasMessageContaining("the file " + empty + " (cluster.ca) ");
    }

    @Test
    void areRefusedWhenOtherNodesWouldRefuseThem() {
        assertThatThrownBy(() -> read("node.pem", "stranger.pem"))
                .isInstanceOf(UnusableKeysException.class)
                .hasMessageContaining(
                        "Other brokers would reject the certificate in the file " + home.resolve("node.pem"))
                .hasMessageContaining("signed by a CA in the file " + home.resolve("stranger.pem"));
        assertThatThrownBy(() -> read("expired.pem", "ca.pem")).hasMessageContaining("Other brokers would reject");
        assertThatThrownBy(() -> read("node.pem", "")).hasMessageContaining("cluster.tls.truststore.location");
    }
}
