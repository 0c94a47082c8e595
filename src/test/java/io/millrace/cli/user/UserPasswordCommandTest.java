package io.millrace.cli.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.own.GeneratedSecrets;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserPasswordCommandTest {
    @Test
    void changesThePasswordOfTheCaller(@TempDir Path keys, @TempDir Path data) throws Exception {
        GeneratedSecrets secrets = new GeneratedSecrets(keys);
        secrets.createShared(secrets, "127.0.0.1:1", Instant.now());
        try (HttpNode broker = HttpNode.start(
                        data, "listeners", "SASL_PLAINTEXT://127.0.0.1:0", "security.secrets.dir", keys.toString());
                ChildProcess change = InProcessCommand.run(
                        "user",
                        "password",
                        "admin",
                        "-b",
                        broker.bootstrap().split(" ", -1)[0],
                        "--command-config",
                        secrets.clientConfigFile().toString(),
                        "-X",
                        "security.protocol=SASL_PLAINTEXT",
                        "--timeout",
                        "60")) {
            assertThat(change.awaitExit(Await.PATIENCE)).as(change::story).isZero();
        }
    }
}
