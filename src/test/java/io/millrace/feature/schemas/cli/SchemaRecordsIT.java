package io.millrace.feature.schemas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InProcessCommand;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records with schemas on the fat jar: written over HTTP, printed by our own command. */
@Tag("slow")
class SchemaRecordsIT {
    private static final String RECORDS =
            "{\"value_schema\":\"{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"Order\\\",\\\"fields\\\":["
                    + "{\\\"name\\\":\\\"id\\\",\\\"type\\\":\\\"long\\\"}]}\",\"records\":[{\"key\":\"k\",\"value\":{\"id\":7}}]}";

    @Test
    void consumeDecodesByTheRegistryOfTheNode(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            http.createTopic("orders", 1);
            Answer sent = http.postKafka("/topics/orders", "avro", RECORDS);
            assertThat(sent.status()).as(sent.body()).isEqualTo(200);

            String address = node.http().replace("http://", "");
            try (ChildProcess command = InProcessCommand.run(
                    "consume",
                    "orders",
                    "--decode",
                    "--print",
                    "key",
                    "--http",
                    address,
                    "--bootstrap-server",
                    node.bootstrap())) {
                assertThat(command.awaitExit(ClientSession.PATIENCE))
                        .as(command.story())
                        .isZero();
                assertThat(command.stdout().lines()).containsExactly("k\t{\"id\":7}");
            }
        }
    }
}
