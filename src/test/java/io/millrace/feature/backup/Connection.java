package io.millrace.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How an application reaches a broker or a cluster, and its credentials. */
record Connection(
        String bootstrap, Map<String, Object> security, String http, HttpClient client, Map<String, String> headers) {
    static Connection plain(String bootstrap, String http) {
        return new Connection(bootstrap, Map.of(), http, HttpClient.newHttpClient(), Map.of());
    }

    Map<String, Object> with(Map<String, Object> overrides) {
        Map<String, Object> config = new HashMap<>(security);
        config.putAll(overrides);
        return config;
    }

    Admin admin() {
        return Admin.create(with(Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", 300_000)));
    }

    KafkaProducer<String, String> producer(Map<String, Object> overrides) {
        return Clients.producer(bootstrap, with(overrides));
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> overrides) {
        return Clients.consumer(bootstrap, with(overrides));
    }

    JsonObject get(String path) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(http + path))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Await.PATIENCE);
        headers.forEach(request::header);
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }
}
