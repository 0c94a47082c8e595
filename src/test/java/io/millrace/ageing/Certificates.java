package io.millrace.ageing;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.testkit.Await;
import io.millrace.testkit.ResourceUse;
import io.millrace.testkit.WireClient;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The certificate of the TLS listeners. It is replaced on disk before it expires, or every second time after the brokers report that it
 * has. Owned by one activity.
 */
final class Certificates {
    private static final Duration LIFETIME = Duration.ofDays(20);
    private static final Duration RENEWAL_LEAD = Duration.ofDays(7);

    private final Path keystore;
    private final FastClock clock;
    private final CertificateAuthority authority;
    private X509Certificate current;
    private volatile int renewals;
    private volatile int expiries;

    Certificates(Path keystore, FastClock clock) throws IOException {
        this.keystore = keystore;
        this.clock = clock;
        this.authority = CertificateAuthority.create("ageing", clock.now(), Duration.ofDays(365L * 5_000));
        this.current = issue();
    }

    private X509Certificate issue() throws IOException {
        Identity identity = authority.issue("broker", List.of("127.0.0.1"), clock.now(), LIFETIME);
        Path next = Files.writeString(Path.of(keystore + ".new"), identity.certificatesPem() + identity.keyPem());
        Files.move(next, keystore, StandardCopyOption.ATOMIC_MOVE);
        return identity.certificate();
    }

    void round(AgeingCluster cluster) throws Exception {
        for (int broker : cluster.lastingIds()) {
            Await.slowlyUntil(
                    "broker " + broker + " presents the latest certificate",
                    Await.PATIENCE,
                    () -> presented(cluster.tlsPort(broker)).equals(current));
        }
        Instant end = current.getNotAfter().toInstant();
        boolean late = renewals % 2 == 1;
        if (clock.now().isAfter(late ? end.plus(Duration.ofHours(1)) : end.minus(RENEWAL_LEAD))) {
            if (late) {
                Await.slowlyUntil(
                        "the expiry is reported",
                        Await.PATIENCE,
                        () -> ResourceUse.metric(
                                        cluster.http(1, "GET", "/metrics", "").body(),
                                        "millrace_certificate_remaining_seconds\\{.*")
                                < 0);
                expiries = renewals / 2 + 1;
            }
            current = issue();
            renewals = Math.incrementExact(renewals);
        }
    }

    /** Makes a request over a new connection. The JDK would validate at the real time, so the caller compares the certificate instead. */
    private static X509Certificate presented(int port) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        try (WireClient wire = new WireClient(() -> socket)) {
            wire.ask(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData());
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    int renewals() {
        return renewals;
    }

    int expiries() {
        return expiries;
    }
}
