package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are small as JSON and large once parsed, on a 256 MB heap. */
@Tag("long")
class AppProduceHeapIT {
    @Test
    void manyBatchesOfTinyHeadersDoNotExhaustTheHeap(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            http.createTopic("t", 1);
            String body = "{\"records\":[{\"value\":1,\"headers\":{\"a\":[" + "1,".repeat(99_999) + "1]}}]}";
            HttpRequest request = HttpRequest.newBuilder(http.uri().resolve("/api/v1/topics/t/batch"))
                    .headers("Content-Type", "application/json", "Idempotency-Key", "k")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            HttpClient client = HttpClient.newHttpClient();

            var responses = Stream.generate(() -> client.sendAsync(request, HttpResponse.BodyHandlers.discarding()))
                    .limit(40)
                    .toList();

            assertThat(responses)
                    .map(response -> response.get().statusCode())
                    .contains(200)
                    .isSubsetOf(200, 503);
            assertThat(CommittedReader.read(node.bootstrap(), "t", 1)).containsExactly("1");
        }
    }
}
