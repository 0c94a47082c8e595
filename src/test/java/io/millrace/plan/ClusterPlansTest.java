package io.millrace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the plans that move replicas and leaders with their outcome, on three brokers. */
@Tag("slow")
class ClusterPlansTest {
    private final ThreeHttpNodes nodes;
    private final HttpProbe http;
    private final Plans plans;

    ClusterPlansTest(@TempDir Path dir) throws Exception {
        nodes = new ThreeHttpNodes(dir);
        http = nodes.http(0);
        plans = new Plans(http);
        nodes.createTopic("orders", 1, 3);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void replicationFactor() {
        plans.send("PATCH /admin/topics/orders/configs", "{'configs':{'min.insync.replicas':2}}");

        String plan = plans.verify(
                "POST /admin/reassignments/replication-factor",
                "{'topics':['orders'],'replicas':2}",
                this::replicas,
                "started_partitions");

        assertThat(plan).contains("min.insync.replicas");
        assertThat(replicas())
                .isEqualTo(new JsonObject(plan)
                        .getJsonArray("moves")
                        .getJsonObject(0)
                        .getJsonArray("to")
                        .getList());
    }

    @Test
    void election() {
        List<?> before = replicas();
        List<?> rotated = List.of(before.get(1), before.get(2), before.get(0));
        plans.send(
                "POST /admin/reassignments",
                "{'partitions':[{'topic':'orders','partition':0,'replicas':" + rotated + "}]}");

        plans.verify(
                "POST /admin/elections",
                "{'partitions':[{'topic':'orders','partition':0}]}",
                () -> partition().getInteger("leader"));
    }

    @Test
    void shrinkAndRemove() {
        plans.send("POST /admin/brokers/3/drain", "");
        plans.verify(
                "DELETE /admin/brokers/3/drain",
                "",
                () -> http.get("/admin/brokers/3/drain").json().getBoolean("draining"));
        plans.verify(
                "POST /admin/cluster/shrink",
                "{'brokers':[3],'reduce_replicas':true}",
                this::replicas,
                "started_partitions");
        nodes.stop(3);
        Await.until(
                "the broker can be removed",
                () -> http.delete("/admin/brokers/3?dry_run=true").status() == 200);

        plans.verify("DELETE /admin/brokers/3", "", this::brokers);
    }

    private int brokers() {
        return http.get("/admin/cluster").json().getJsonArray("brokers").size();
    }

    private List<?> replicas() {
        return partition().getJsonArray("replicas").getList();
    }

    private JsonObject partition() {
        return http.get("/admin/topics/orders")
                .json()
                .getJsonArray("partitions")
                .getJsonObject(0);
    }
}
