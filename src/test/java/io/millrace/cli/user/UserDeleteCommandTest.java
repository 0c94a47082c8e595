package io.millrace.cli.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.key.AccessKeys;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserDeleteCommandTest {
    @Test
    void doesNotLeaveTheAclsOfTheCallerBehind(@TempDir Path keys, @TempDir Path data) throws Exception {
        GeneratedSecrets secrets = new GeneratedSecrets(keys);
        secrets.createShared(secrets, "127.0.0.1:1", Instant.now());
        try (HttpNode broker = HttpNode.start(
                data,
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "security.secrets.dir",
                keys.toString(),
                "authorizer.class.name",
                AccessKeys.STANDARD_AUTHORIZER,
                "super.users",
                "User:admin")) {
            List<String> asAdmin = List.of(
                    "-b",
                    broker.bootstrap().split(" ", -1)[0],
                    "--command-config",
                    secrets.clientConfigFile().toString(),
                    "-X",
                    "security.protocol=SASL_PLAINTEXT");
            run(0, "acl grant admin read topic orders", asAdmin);

            assertThat(run(1, "user delete admin", asAdmin)).contains("as another user");

            assertThat(run(0, "user list", asAdmin)).contains("admin");
        }
    }

    private static String run(int exitCode, String command, List<String> options) throws Exception {
        try (ChildProcess process =
                InProcessCommand.run(Stream.concat(Stream.of(command.split(" ", -1)), options.stream())
                        .toArray(String[]::new))) {
            assertThat(process.awaitExit(Await.PATIENCE)).as(process::story).isEqualTo(exitCode);
            return process.story();
        }
    }
}
