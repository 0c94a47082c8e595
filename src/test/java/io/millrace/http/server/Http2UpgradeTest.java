package io.millrace.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Http2Probe;
import io.millrace.testkit.HttpNode;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Http2UpgradeTest {
    @Test
    void ignoresTheUpgradeButAcceptsPriorKnowledge(@TempDir Path data) throws Exception {
        try (HttpNode node = HttpNode.start(data);
                Http2Probe direct = new Http2Probe(node.http().uri().toString())) {
            HttpRequest request = HttpRequest.newBuilder(node.http().uri().resolve("/openapi.json"))
                    .build();

            HttpResponse<String> offered =
                    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(offered.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
            assertThat(direct.send(HttpMethod.GET, "/openapi.json", "").await())
                    .isEqualTo(new Http2Probe.Response(HttpVersion.HTTP_2, 200, offered.body()));
        }
    }
}
