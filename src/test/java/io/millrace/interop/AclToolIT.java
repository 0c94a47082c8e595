package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.KafkaTools;
import io.millrace.testkit.TestBroker;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own tool for access rules. */
@Tag("slow")
@Tag("long")
class AclToolIT {
    private static final String TOOL = "org.apache.kafka.tools.AclCommand";

    @Test
    void makesListsAndRemovesRules(@TempDir Path home) throws Exception {
        Map<String, String> settings = Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS");
        try (TestBroker broker = BrokerExtension.brokerIn(home, settings)) {
            broker.start();
            KafkaTools.Result added = run(
                    broker,
                    "--add",
                    "--allow-principal",
                    "User:eve",
                    "--consumer",
                    "--topic",
                    "tools",
                    "--group",
                    "tools-",
                    "--resource-pattern-type",
                    "prefixed");
            KafkaTools.Result listed = run(broker, "--list", "--principal", "User:eve");
            KafkaTools.Result removed =
                    run(broker, "--remove", "--force", "--topic", "tools", "--resource-pattern-type", "prefixed");
            KafkaTools.Result left = run(broker, "--list");

            assertThat(added.stdout()).as(added.stderr()).contains("Adding ACLs for resource");
            assertThat(listed.stdout()).contains("name=tools-, patternType=PREFIXED", "operation=READ");
            assertThat(removed.exitCode()).as(removed.stderr()).isZero();
            assertThat(left.stdout()).contains("name=tools-,").doesNotContain("name=tools,");
        }
    }

    private static KafkaTools.Result run(TestBroker broker, String... arguments) throws Exception {
        String[] all = new String[arguments.length + 2];
        all[0] = "--bootstrap-server";
        all[1] = broker.bootstrap();
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        return KafkaTools.run(TOOL, all);
    }
}
