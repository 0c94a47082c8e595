package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.server.address.ClusterAddress;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterBrokerTlsTest {
    @Test
    void newKeysAreTakenWhileTheNodeRunsAndBadOnesAreNot(@TempDir Path home) throws Exception {
        Path file = home.resolve("cluster-ca.pem");
        ClusterCaFile authorities = ClusterCaFile.create(Instant.now());
        Files.writeString(file, authorities.secretPem());
        InterBrokerTls cluster = InterBrokerTls.of(
                        BrokerConfig.defaults().with("cluster.ca", file.toString()),
                        ClusterAddress.of(InetAddress.getLoopbackAddress(), 0),
                        SystemClock.INSTANCE)
                .orElseThrow();
        SSLContext first = cluster.memberTls().contexts().get();

        assertThat(cluster.reloadIfChanged()).isFalse();
        Files.writeString(file, authorities.rotate(Instant.now()).file().secretPem());
        assertThat(cluster.reloadIfChanged()).isTrue();
        SSLContext second = cluster.memberTls().contexts().get();
        Files.writeString(file, "no keys");
        assertThat(cluster.reloadIfChanged()).isTrue();

        assertThat(second).isNotSameAs(first);
        assertThat(cluster.memberTls().contexts().get()).isSameAs(second);
    }
}
