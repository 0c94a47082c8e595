package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** HTTP consumers that are created, subscribe in groups of ten, and never poll. */
final class HttpConsumers implements Crowd {
    private static final String TOPIC = "http-consumers";
    private static final int GROUP_SIZE = 10;

    private final int consumers;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.HTTP);

    HttpConsumers(int consumers, int floor) {
        this.consumers = consumers;
        this.floor = floor;
    }

    /** Lifts the limit on their number, so that only the heap account protects the broker. */
    @Override
    public Map<String, String> settings() {
        return Map.of("http.consumers.max", "100000");
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, GROUP_SIZE, Map.of());
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        http.produceNumbers(TOPIC, 0, 1);
        CrowdClient.forEach(cluster, consumers, admissions::isAtBound, (client, index) -> {
            HttpProbe.Answer response = subscribe(http, "http-" + index / GROUP_SIZE, "consumer-" + index);
            if (response.status() < 300) {
                admissions.accept(index);
            } else {
                admissions.reject("HTTP " + response.status(), response.body());
            }
        });
        return admissions.summary(floor, "HTTP consumers");
    }

    private static HttpProbe.Answer subscribe(HttpProbe http, String group, String name) {
        JsonObject configs =
                new JsonObject().put("name", name).put("format", "json").put("auto.offset.reset", "earliest");
        HttpProbe.Answer created = http.postKafka("/consumers/" + group, "", configs.encode());
        if (created.status() >= 300) {
            return created;
        }
        JsonObject topics = new JsonObject().put("topics", List.of(TOPIC));
        return http.postKafka("/consumers/" + group + "/instances/" + name + "/subscription", "", topics.encode());
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(TOPIC)).isOne();
    }
}
