package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.CommandRunner;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletionRightTest {
    @Test
    void whoMayOnlyDeleteATopicCanWithOurCommand(@TempDir Path home) throws Exception {
        try (HttpNode broker = HttpNode.start(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true")) {
            run(broker, "topic", "create", "orders");
            run(broker, "acl", "grant", "ANONYMOUS", "delete", "topic", "orders");

            assertThat(run(broker, "topic", "describe", "orders")).doesNotContain("Topic orders, ID");
            assertThat(run(broker, "topic", "delete", "orders", "--yes")).contains("Deleted topic orders.");
        }
    }

    private static String run(HttpNode broker, String... line) {
        CapturedConsole captured = new CapturedConsole("");
        CommandRunner runner = captured.runner();
        runner.run(Stream.concat(Stream.of(line), Stream.of("-b", broker.bootstrap()))
                .toArray(String[]::new));
        return captured.out() + captured.err();
    }
}
