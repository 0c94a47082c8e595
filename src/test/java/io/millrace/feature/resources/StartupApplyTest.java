package io.millrace.feature.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupApplyTest {
    @Test
    void anOlderFileDoesNotShortenRetention(@TempDir Path dir) throws Exception {
        try (HttpNode node = start(dir, """
                configs: {broker: {log.retention.ms: 3d}}
                topics: {own: {configs: {retention.ms: 30d}}, inheriting: {}}
                """)) {
            assertThat(retentionMs(node, "inheriting")).isEqualTo("259200000");
        }

        // Only the change of "inheriting" keeps the new default from shortening its retention.
        try (HttpNode node = start(dir, """
                configs: {broker: {log.retention.ms: 1d}}
                topics:
                  own: {configs: {retention.ms: 1d}}
                  inheriting: {configs: {retention.ms: 2d}}
                  added: {configs: {retention.ms: 1h}}
                """)) {
            assertThat(retentionMs(node, "own")).isEqualTo("2592000000");
            assertThat(retentionMs(node, "inheriting")).isEqualTo("259200000");
            assertThat(retentionMs(node, "added")).isEqualTo("3600000");
            Await.until(
                    "the broker reports the file",
                    () -> node.http().get("/admin/alerts").body().contains("resources_not_applied"));
        }
    }

    @Test
    void aSkippedChangeDoesNotHoldBackALongerDefaultRetention(@TempDir Path dir) throws Exception {
        try (HttpNode node = start(dir, "topics: {own: {configs: {retention.ms: 9d}}, inheriting: {}}")) {
            assertThat(retentionMs(node, "own")).isEqualTo("777600000");
        }

        try (HttpNode node = start(dir, """
                configs: {broker: {log.retention.ms: 30d}}
                topics: {own: {configs: {retention.ms: 8d}}, inheriting: {}}
                """)) {
            assertThat(retentionMs(node, "own")).isEqualTo("777600000");
            assertThat(retentionMs(node, "inheriting")).isEqualTo("2592000000");
        }
    }

    @Test
    void aRestartKeepsAPasswordThatHasBeenChanged(@TempDir Path dir) throws Exception {
        Files.writeString(dir.resolve("secret"), "the-first-password");
        Path file = Files.writeString(dir.resolve("resources.yaml"), "users: {shop: {password: {file: secret}}}");
        String[] configs = {"apply", file.toString(), "http.login", "true"};
        try (HttpNode node = HttpNode.start(dir.resolve("broker"), configs)) {
            assertThat(node.http()
                            .send(
                                    "POST",
                                    "/admin/users/shop/password",
                                    "application/json",
                                    "{\"password\":\"the-second-password\"}",
                                    login("the-first-password"))
                            .status())
                    .isEqualTo(200);
        }

        try (HttpNode node = HttpNode.start(dir.resolve("broker"), configs)) {
            Await.until(
                    "the broker reports the file",
                    () -> node.http()
                            .send("GET", "/admin/alerts", "", "", login("the-second-password"))
                            .body()
                            .contains("resources_not_applied"));
            assertThat(node.http()
                            .send("GET", "/admin/topics", "", "", login("the-first-password"))
                            .status())
                    .isEqualTo(401);

            Files.writeString(dir.resolve("secret"), "the-second-password");

            Await.until(
                    "the next attempt has read the corrected secret",
                    Await.PATIENCE,
                    () -> node.http()
                            .send("GET", "/admin/alerts", "", "", login("the-second-password"))
                            .body(),
                    alerts -> alerts.contains("\"alerts\"") && !alerts.contains("resources_not_applied"));
        }
    }

    private static String[] login(String password) {
        return new String[] {
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString(("shop:" + password).getBytes(StandardCharsets.UTF_8))
        };
    }

    private static HttpNode start(Path dir, String resources) throws IOException {
        Path file = Files.writeString(dir.resolve("resources.yaml"), resources);
        return HttpNode.start(dir.resolve("broker"), "apply", file.toString());
    }

    private static String retentionMs(HttpNode node, String topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Clients.admin(node.bootstrap())) {
            return Objects.requireNonNull(
                            admin.describeConfigs(List.of(resource)).values().get(resource))
                    .get()
                    .get("retention.ms")
                    .value();
        }
    }
}
