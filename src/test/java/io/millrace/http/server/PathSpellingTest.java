package io.millrace.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.KnownRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A path has many spellings, and everything that looks at one has to take it for the same. */
@Tag("slow")
class PathSpellingTest {
    /** What everybody may ask on a node that wants a login; a way into them must be no way around it. */
    private static final List<String> OPEN =
            List.of("/console/assets/1", "/console/login", "/iceberg/files/1", "/metrics", "/ready");

    private static final String NOBODY = "40101";
    /** The same in the words of the catalog of tables. */
    private static final String NO_ENGINE = "NotAuthorizedException";
    /** What files of tables say, whose requests are signed. */
    private static final String NO_KEY = "<Code>AccessDenied</Code>";

    /** To change them, whoever asks: it tells nothing that the manual does not. */
    private static final String ONLY_READ = "<Code>MethodNotAllowed</Code>";

    private static final String NOTHING_THERE = "No route matches ";
    private static final int AT_ONCE = 200;
    private static final int REFUSED = 400;

    @ParameterizedTest
    @CsvSource({
        "/console/assets/../../admin/topics, /admin/topics",
        "/console/assets/%2e%2E/.%2e/admin/topics, /admin/topics",
        "//admin///topics//, /admin/topics",
        "/admin/./topics/., /admin/topics",
        "/%61dmin/t%6Fpics, /admin/topics",
        "/../../admin/topics, /admin/topics",
        "/.., /",
        "//, /",
        "/topics/a%2Fb, /topics/a%2Fb",
        "/topics/%252e%252e/x, /topics/%252e%252e/x",
        "/topics/..;a=b/x, /topics/..;a=b/x",
        "/Admin/Topics, /Admin/Topics"
    })
    void hasOnePlainForm(String path, String plain) {
        assertThat(NormalizedRequest.normalize(path)).isEqualTo(plain);
        assertThat(NormalizedRequest.normalize(plain)).isEqualTo(plain);
    }

    @Test
    void noSpellingOfARouteGoesAroundTheLogin(@TempDir Path dir) throws Exception {
        Vertx vertx = Vertx.vertx();
        HttpClient client = vertx.createHttpClient();
        List<String> letIn = new ArrayList<>();
        try (HttpNode node = HttpNode.start(dir, "http.login", "true", "http.metrics.open", "true")) {
            URI base = node.http().uri();
            List<Future<String>> asked = new ArrayList<>();
            for (String line : routes()) {
                String[] pathAndMethod = line.replaceAll(":.*", "").split(" ", 2);
                for (String spelling : spellings(pathAndMethod[0].replaceAll("\\{[a-z_]+}", "1"), base)) {
                    asked.add(answer(client, base, pathAndMethod[1], spelling));
                    if (asked.size() == AT_ONCE) {
                        letIn.addAll(letIn(asked));
                    }
                }
            }
            letIn.addAll(letIn(asked));
        } finally {
            client.close().await(); // Also keeps it from being garbage collected, which would close its connections.
            vertx.close().await();
        }

        assertThat(letIn).isEmpty();
    }

    private static List<String> letIn(List<Future<String>> asked) {
        List<String> answers = asked.stream()
                .map(answer -> answer.await())
                .filter(answer -> Stream.of(NOBODY, NO_ENGINE, NOTHING_THERE, NO_KEY, ONLY_READ)
                        .noneMatch(answer::contains))
                .toList();
        asked.clear();
        return answers;
    }

    private static Future<String> answer(HttpClient client, URI base, String method, String target) {
        // One step inside the other: a body that arrived before anybody asked for it is gone.
        return client.request(HttpMethod.valueOf(method), base.getPort(), base.getHost(), target)
                .compose(request -> request.send()
                        .compose(response -> response.statusCode() < REFUSED
                                ? Future.succeededFuture(method + " " + target + " is answered")
                                : response.body().map(body -> method + " " + target + ": " + body)));
    }

    private static List<String> spellings(String path, URI base) {
        String escaped = path.length() == 1
                ? path
                : String.format(Locale.ROOT, "/%%%02x%s", (int) path.charAt(1), path.substring(2));
        List<String> spellings = new ArrayList<>(List.of(
                path,
                path + "/",
                path + "//.",
                "/" + path,
                "/." + path,
                "/.." + path,
                escaped,
                path + ";a=b",
                path.toUpperCase(Locale.ROOT),
                base + path));
        for (String open : OPEN) {
            int depth = open.split("/", -1).length - 1;
            for (String up : List.of("/..", "/%2e%2E", "/./..", "/..;a=b")) {
                spellings.add(open + up.repeat(depth) + path);
            }
            spellings.add(base + open + "/..".repeat(depth) + path);
        }
        return spellings;
    }

    /** Every route there is, but those for everybody, and those that are asked without a body: GET is asked of them too. */
    private static List<String> routes() throws IOException {
        return KnownRoutes.lines().stream()
                .filter(line -> !line.startsWith("/metrics ") && !line.startsWith("/iceberg/files/"))
                .filter(line -> !line.contains(" HEAD:"))
                .toList();
    }
}
