package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each node sends only the first rows of its transactions, and the pages still add up to the whole list. */
class TransactionPagesTest {
    @Test
    void pagesOverThreeCoordinatorsListEveryIdOnce(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            List<String> ids =
                    IntStream.range(0, 10).mapToObj(number -> "id-" + number).toList();
            for (String id : ids) {
                Map<String, Object> settings = Map.of("bootstrap.servers", nodes.bootstrap(), "transactional.id", id);
                try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                    producer.initTransactions();
                }
            }

            List<String> listed = new ArrayList<>();
            for (int page = 1; page <= 5; page++) {
                JsonObject response = nodes.http(page)
                        .get("/admin/transactions?page_size=2&page=" + page)
                        .json();
                assertThat(response.getInteger("total")).isEqualTo(10);
                response.getJsonArray("transactions")
                        .forEach(row -> listed.add(((JsonObject) row).getString("transactional_id")));
            }

            assertThat(listed).isEqualTo(ids);
        }
    }
}
