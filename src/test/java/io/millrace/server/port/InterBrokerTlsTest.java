package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.server.address.ClusterAddress;
import io.millrace.security.keys.ClusterCaFile;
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
        SSLContext first = cluster.members().contexts().get();

        assertThat(cluster.look()).isFalse();
        Files.writeString(file, authorities.next(Instant.now()).file().secretPem());
        assertThat(cluster.look()).isTrue();
        SSLContext second = cluster.members().contexts().get();
        Files.writeString(file, "no keys");
        assertThat(cluster.look()).isTrue();

        assertThat(second).isNotSameAs(first);
        assertThat(cluster.members().contexts().get()).isSameAs(second);
    }
}
