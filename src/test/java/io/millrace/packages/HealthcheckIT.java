package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The container's health check, run as a process against a broker. */
@Tag("slow")
@Tag("long")
class HealthcheckIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void passesOnlyWhileTheBrokerResponds(boolean https, @TempDir Path home) throws Exception {
        Instant now = Instant.now();
        Duration year = Duration.ofDays(365);
        Identity identity =
                CertificateAuthority.create("ca", now, year).issue("broker", List.of("127.0.0.1"), now, year);
        Path keystore = Files.writeString(home.resolve("broker.pem"), identity.certificatesPem() + identity.keyPem());
        Map<String, String> settings =
                https ? Map.of("http.tls", "true", "ssl.keystore.location", keystore.toString()) : Map.of();
        try (FatJarNode node = new FatJarNode(home, settings)) {
            node.start();

            Await.until("the check passes", () -> check(node, home) == 0);
            node.process().signal("STOP");
            assertThat(check(node, home)).as("frozen").isOne();
            node.kill();
            assertThat(check(node, home)).as("dead").isOne();
        }
    }

    private static int check(FatJarNode node, Path home) throws Exception {
        Map<String, String> environment = Map.of(
                "MILLRACE_HTTP_PORT",
                node.setting("http.port"),
                "MILLRACE_LISTENERS",
                node.setting("listeners"),
                "TMPDIR",
                home.toString());
        List<String> command =
                List.of(Path.of("docker/healthcheck").toAbsolutePath().toString());
        try (ChildProcess check = ChildProcess.start("healthcheck", command, home, environment)) {
            return check.awaitExit(Await.PATIENCE);
        }
    }
}
