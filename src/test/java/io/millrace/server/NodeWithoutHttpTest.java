package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RegistryProbe;
import io.millrace.testkit.RequiresFeature;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of three nodes has a port for HTTP: what comes in there and is about the others is answered as if they had one, too. Names are
 * many, so that each node has to do with some of them.
 */
@TestInstance(Lifecycle.PER_CLASS)
class NodeWithoutHttpTest {
    private static final int NAMES = 6;

    private final Path dir;
    private ThreeHttpNodes nodes;
    private HttpProbe http;

    NodeWithoutHttpTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        nodes = ThreeHttpNodes.onePort(dir);
        http = nodes.http(0);
    }

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Test
    @RequiresFeature("schemas")
    void registersSchemasWhoeverLeadsTheRegistry() {
        RegistryProbe registry = new RegistryProbe(http);

        assertThat(registry.register("orders-value", RegistryProbe.record("id", "\"int\"")))
                .isEqualTo(1);
        assertThat(http.get("/topics/_schemas/partitions/0").json().getInteger("leader"))
                .as("the case that is meant")
                .isNotEqualTo(1);
    }

    @Test
    void takesAndGivesRecordsWhoeverLeadsTheirPartition() {
        nodes.createTopic("orders", NAMES, 1);

        http.produceNumbers("orders", 0, 60);

        int found = 0;
        for (int partition = 0; partition < NAMES; partition++) {
            found += http.get("/topics/orders/partitions/" + partition + "/records?max_bytes=1000000")
                    .array()
                    .size();
        }
        assertThat(found).isEqualTo(60);
    }

    @Test
    void hasConsumersWhoeverCoordinatesTheirGroup() {
        for (int group = 0; group < NAMES; group++) {
            Answer created = http.postKafka("/consumers/group-" + group, "", "{\"name\":\"c\",\"format\":\"json\"}");
            assertThat(created.status()).as(created.body()).isEqualTo(200);
            assertThat(http.delete("/consumers/group-" + group + "/instances/c").status())
                    .isEqualTo(204);
        }
    }

    @Test
    void showsEveryNode() {
        for (int node = 1; node <= 3; node++) {
            Answer dirs = http.get("/admin/brokers/" + node + "/log-dirs");
            assertThat(dirs.status()).as(dirs.body()).isEqualTo(200);
        }
    }
}
