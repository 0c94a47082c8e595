package io.millrace.crowd;

import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Avro schemas of twenty fields, each different and under a subject of its own. */
final class ManySchemas implements Crowd {
    private static final String FIELDS = IntStream.range(0, 20)
            .mapToObj(index -> "{\"name\":\"field" + index + "\",\"type\":\"string\"}")
            .collect(Collectors.joining(","));

    private final int schemas;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.SCHEMAS);

    ManySchemas(int schemas, int floor) {
        this.schemas = schemas;
        this.floor = floor;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        List<HttpProbe> nodes =
                cluster.nodes().stream().map(node -> new HttpProbe(node.http())).toList();
        CrowdClient.forEach(cluster, schemas, admissions::isAtBound, (client, index) -> {
            String schema = "{\"type\":\"record\",\"name\":\"Event" + index + "\",\"fields\":[" + FIELDS + "]}";
            var response = nodes.get(index % nodes.size())
                    .post(
                            "/subjects/" + subject(index) + "/versions",
                            new JsonObject().put("schema", schema).encode());
            if (response.status() == 200) {
                admissions.accept(index);
            } else {
                admissions.reject("HTTP " + response.status(), response.body());
            }
        });
        return admissions.summary(floor, "schemas");
    }

    @Override
    public void verify(CrowdCluster cluster) {
        for (FatJarNode node : cluster.nodes()) {
            HttpProbe http = new HttpProbe(node.http());
            var response = Await.until(
                    "the registry is loaded",
                    Await.PATIENCE,
                    () -> http.get("/subjects"),
                    answer -> answer.status() == 200);
            admissions.assertAccepted(response.array().stream().map(String::valueOf), ManySchemas::subject);
        }
    }

    private static String subject(int index) {
        return "events-" + index + "-value";
    }
}
