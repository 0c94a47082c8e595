package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsrMapViewsTest {
    private static final List<String> VIEWS = List.of(
            "/admin/topics/orders/replicas?", "/admin/topics?search=orders&", "/admin/disks?", "/admin/health?");
    private static final String FROM_MAP = "max_age_ms=600000";

    /** Fields that change between two requests on an idle cluster. */
    private static final Set<String> UNSTEADY = Set.of("usable_bytes", "hours_left", "detail");

    @Test
    void viewsFromTheMapEqualThoseFromQueriesAndNewTopicsAreQueried(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            HttpProbe http = nodes.http(0);
            nodes.createTopic("orders", 3, 2);
            http.produceNumbers("orders", 0, 30);

            Await.slowlyUntil(
                    "the map has the replicas and their records",
                    Duration.ofSeconds(90),
                    () -> VIEWS.stream().allMatch(view -> {
                        List<Long> reportAges = new ArrayList<>();
                        List<Long> queryAges = new ArrayList<>();
                        Object reported = steady(http.get(view + FROM_MAP).json(), reportAges);
                        Object queried = steady(http.get(view).json(), queryAges);
                        assertThat(queryAges).isNotEmpty().containsOnly(0L);
                        return reported.equals(queried) && !reportAges.contains(0L);
                    }));

            nodes.createTopic("clicks", 3, 2);
            JsonArray partitions =
                    http.get("/admin/topics/clicks/replicas?" + FROM_MAP).json().getJsonArray("partitions");
            assertThat(partitions)
                    .hasSize(3)
                    .allMatch(
                            each -> ((JsonObject) each).getJsonArray("replicas").size() == 2);
            assertThat(http.get("/admin/disks?max_age_ms=-1").status()).isEqualTo(400);
        }
    }

    /** Returns the JSON without rates and other unsteady fields, and collects its ages. */
    private static Object steady(Object json, List<Long> ages) {
        if (json instanceof JsonArray array) {
            return array.stream().map(element -> steady(element, ages)).toList();
        }
        if (!(json instanceof JsonObject object)) {
            return String.valueOf(json);
        }
        JsonObject kept = new JsonObject();
        for (String field : object.fieldNames()) {
            if (field.equals("age_ms")) {
                ages.add(object.getLong(field));
            } else {
                boolean isSteady = !UNSTEADY.contains(field) && !field.endsWith("_per_s");
                kept.put(field, isSteady ? steady(object.getValue(field), ages) : "");
            }
        }
        return kept.getMap();
    }
}
