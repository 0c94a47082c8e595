package io.millrace.feature.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.RegistryProbe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema registry on three nodes: any of them does everything, and the loss of its leader is a pause. */
class HttpSchemasTest {
    private static String text(int number) {
        return RegistryProbe.record("field" + number, "\"int\"");
    }

    private static List<RegistryProbe> registries(ThreeHttpNodes nodes) {
        return Stream.of(0, 1, 2).map(nodes::http).map(RegistryProbe::new).toList();
    }

    private static int leader(ThreeHttpNodes nodes) {
        return nodes.http(0).get("/topics/_schemas/partitions/0").json().getInteger("leader");
    }

    @Test
    void everyNodeKnowsWhatAnyNodeHasRegistered(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            List<RegistryProbe> registries = registries(nodes);
            Set<Integer> ids = new HashSet<>();
            for (int number = 0; number < 12; number++) {
                int id = registries.get(number % 3).register("subject-" + number, text(number));
                RegistryProbe next = registries.get((number + 1) % 3);
                assertThat(next.get("/schemas/ids/" + id).json().getString("schema"))
                        .isEqualTo(text(number));
                assertThat(next.get("/subjects/subject-" + number + "/versions").body())
                        .isEqualTo("[1]");
                ids.add(id);
            }
            assertThat(ids).hasSize(12);

            int gone = leader(nodes);
            nodes.stop(gone);
            List<RegistryProbe> left = new ArrayList<>(registries);
            left.remove(gone - 1);

            assertThat(left.get(0).get("/schemas/ids/1").status())
                    .as("known without a leader")
                    .isEqualTo(200);
            assertThat(left.get(0).register("after", text(99))).isEqualTo(13);
            assertThat(left.get(1).get("/subjects/after/versions/latest").json().getInteger("id"))
                    .isEqualTo(13);
        }
    }
}
