package io.millrace.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chromium uses the console and streams through nginx, with the configurations of the manual. */
@Tag("browser")
@Tag("programs")
@Tag("long")
@RequiresFeature("search")
class ProxyIT {
    private static final String PASSWORD = "behind-the-proxy";

    /** Opens streams in the current page, with no code to reopen an EventSource. Each keeps the values that it receives. */
    private static final String OPEN_STREAMS = """
            const topic = '/millrace/api/v1/topics/orders';
            window.seen = { plain: [], group: [], socket: [] };
            new EventSource(`${topic}/stream?from=earliest`).onmessage = ({ data }) => seen.plain.push(JSON.parse(data).value);
            new EventSource(`${topic}/stream?group=billing`).onmessage = ({ data, lastEventId: id }) => {
              seen.group.push(JSON.parse(data).value);
              fetch(`${topic}/groups/billing/commit`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ id }) });
            };
            const connect = (id) => {
              const socket = new WebSocket(`ws://${location.host}${topic}/stream?from=earliest${id && `&last_event_id=${encodeURIComponent(id)}`}`);
              socket.onmessage = ({ data }) => {
                const message = JSON.parse(data);
                if (message.record) seen.socket.push(message.record.value);
                id = message.id ?? id;
              };
              socket.onclose = () => setTimeout(() => connect(id), 500);
            };
            connect('');
            return true;""";

    @Test
    void consoleWorksWithNothingButProxyPass(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            String location = Nginx.recipe(0).replace("http://127.0.0.1:8080", node.http());
            try (Nginx nginx = Nginx.start(
                            home, "server { listen 80; " + location + location.replace("/millrace/", "/") + "}");
                    BrowserSession browser = new BrowserSession(nginx.site(), home.resolve("browser"))) {
                for (String prefix : List.of("/millrace", "")) {
                    String topic = "orders" + prefix.length();
                    browser.open(prefix + "/");
                    browser.await(".connection.live");
                    browser.press("Topics");
                    createTopic(browser, topic);
                    browser.open(prefix + "/console/messages/" + topic + "/?mode=live");
                    browser.await(".state", "Waiting for messages");

                    new HttpProbe(nginx.address() + prefix).produceNumbers(topic, 4711, 4712);

                    browser.await("tbody td", "4711");
                    assertThat(browser.all("a[href^='/']"))
                            .isNotEmpty()
                            .allMatch(link -> link.getDomAttribute("href").startsWith(prefix + "/"));
                }
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    @Test
    void consoleAndTheManualsExampleSurviveA502(@TempDir Path home) throws Exception {
        String example = Pattern.compile("(?s)## Streams.*?```js\n(.*?)```")
                .matcher(Files.readString(Path.of("docs/guides/api.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            String location = Nginx.recipe(0).replace("http://127.0.0.1:8080", node.http());
            try (Nginx nginx = Nginx.start(home, "server { listen 80; " + location + "}");
                    BrowserSession browser = new BrowserSession(nginx.site(), home.resolve("browser"))) {
                HttpProbe http = HttpProbe.unvalidated(nginx.address() + "/millrace");
                http.createTopic("orders", 1);
                browser.open("/millrace/console/messages/orders?mode=live");
                browser.await(".state", "Waiting for messages");
                browser.script("""
                        window.seen = { plain: [], group: [], sources: [] };
                        const handle = (record) => seen.group.push(record.value);
                        const EventSource = class extends window.EventSource {
                          constructor(url) { super(url); seen.sources.push(this); }
                        };
                        """ + example.replace("'/api/v1", "'/millrace/api/v1")
                        + "listen('from=earliest', (record) => seen.plain.push(record.value)); return true;");
                produce(http, 0, "X-Client-Id", "shop");
                Await.until(
                        "the stream has a record", () -> !seen(browser, "plain").isEmpty());

                node.process().terminate(Await.PATIENCE);
                Await.until(
                        "the browser has given up both streams",
                        () -> browser.script(
                                        "return seen.sources.slice(0, 2).every((source) => source.readyState === 2)")
                                .equals(true));
                node.start();
                produce(http, 1, "X-Client-Id", "shop");

                Await.untilAsserted("the streams have all records", () -> {
                    assertThat(seen(browser, "plain")).containsExactly("order-0", "order-1");
                    assertThat(seen(browser, "group")).containsOnly("order-0", "order-1");
                });
                browser.await(".connection.live");
                browser.await("tbody td", "order-1");
            }
        }
    }

    @Test
    void streamsResumeAfterNoBrokerWasReachable(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of("http.allowed.hosts", Nginx.HOST))) {
            node.start();
            try (Nginx nginx = Nginx.start(home, clusterRecipe(List.of(node, node, node)));
                    BrowserSession browser = new BrowserSession(nginx.site(), home.resolve("browser"))) {
                HttpProbe http = HttpProbe.unvalidated(nginx.address() + "/millrace");
                http.createTopic("orders", 1);
                browser.open("/millrace/console/messages/orders?mode=live");
                browser.await(".state", "Waiting for messages");
                browser.script(OPEN_STREAMS);

                node.process().terminate(Await.PATIENCE);
                browser.await(".connection", "connection lost");
                assertThat(http.get("/admin/topics").status()).isEqualTo(502);
                assertThat(http.send("GET", "/api/v1/topics/orders/stream", "", "", "Accept", "text/event-stream")
                                .status())
                        .isEqualTo(200);
                node.start();
                produce(http, 0, "X-Client-Id", "shop");

                awaitAll(browser, 1);
                assertThat(http.post("/consumers/a%2Fb", "{\"name\":\"one\"}")
                                .json()
                                .getString("base_uri"))
                        .startsWith(nginx.address() + "/millrace/consumers/a%2Fb/instances/one");
            }
        }
    }

    @Test
    void consoleAndStreamsMissNothingInARollingRestart(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster =
                new FatJarCluster(home, 3, Map.of("http.login", "true", "http.allowed.hosts", Nginx.HOST))) {
            cluster.start(1, 2, 3);
            createUser(cluster);
            cluster.createTopics(new NewTopic("orders", 3, (short) 3));
            List<FatJarNode> nodes =
                    IntStream.of(1, 2, 3).mapToObj(cluster::node).toList();
            try (Nginx nginx = Nginx.start(home, clusterRecipe(nodes));
                    BrowserSession browser = new BrowserSession(nginx.site(), home.resolve("browser"))) {
                signIn(browser, "/millrace/console/access?tab=tokens");
                String bearer = "Bearer " + createToken(browser);
                HttpProbe http = HttpProbe.unvalidated(nginx.address() + "/millrace");
                browser.open("/millrace/console/messages/orders?mode=live");
                browser.await(".state", "Waiting for messages");
                browser.script(OPEN_STREAMS);
                AtomicBoolean restarted = new AtomicBoolean();
                CompletableFuture<Integer> produced = CompletableFuture.supplyAsync(() -> {
                    int count = 0;
                    while (!restarted.get()) {
                        produce(http, count++, "Authorization", bearer);
                        Await.passing(Duration.ofMillis(100));
                    }
                    return count;
                });

                try {
                    for (int nodeId = 1; nodeId <= 3; nodeId++) {
                        cluster.node(nodeId).process().terminate(Await.PATIENCE);
                        cluster.start(nodeId);
                        HttpProbe direct = new HttpProbe(cluster.node(nodeId).http());
                        Await.until(
                                "the broker is in sync",
                                () -> direct.get("/health/in-sync").status() == 200);
                    }
                } finally {
                    restarted.set(true);
                }

                awaitAll(browser, produced.get());
                browser.screenshot("after-rolling-restart");
                browser.press("Groups");
                browser.press("billing");
                browser.click("a[href*='tab=members']");
                assertThat(browser.await("tbody tr", "ann").getText()).contains("127.0.0.1");
                browser.screenshot("stream-member");
                browser.press("Access");
                browser.press("API tokens");
                browser.press("Revoke shop");
                browser.press("Revoke token");
                browser.await(".state", "No API tokens");
                browser.press("Sign out");
                browser.await("h1", "Sign in");
                assertThat(browser.address()).startsWith("/millrace/console/login");
            }
        }
    }

    private static String clusterRecipe(List<FatJarNode> nodes) throws Exception {
        String recipe = Nginx.recipe(1);
        for (int index = 0; index < nodes.size(); index++) {
            recipe = recipe.replace(
                    "broker" + (index + 1) + ":8080",
                    URI.create(nodes.get(index).http()).getAuthority());
        }
        return recipe;
    }

    private static void createUser(FatJarCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD)))
                    .all()
                    .get();
        }
        String basic = "Basic " + Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(UTF_8));
        for (int nodeId = 1; nodeId <= 3; nodeId++) {
            HttpProbe direct = new HttpProbe(cluster.node(nodeId).http());
            Await.until(
                    "the broker knows the user",
                    () -> direct.send("GET", "/admin/tokens", "", "", "Authorization", basic)
                                    .status()
                            == 200);
        }
    }

    private static void signIn(BrowserSession browser, String page) {
        browser.open(page);
        browser.type("input[name=username]", "ann");
        browser.type("input[name=password]", PASSWORD);
        browser.press("Sign in");
        browser.await(".account", "ann");
        assertThat(browser.address()).isEqualTo(page);
    }

    private static void createTopic(BrowserSession browser, String name) {
        browser.press("Create topic");
        browser.type("dialog[open] input", name);
        browser.press("Create topic");
        browser.awaitNo("dialog[open]");
    }

    private static String createToken(BrowserSession browser) {
        browser.press("Create token");
        browser.type("input[name=name]", "shop");
        browser.type("input[name=topics]", "orders, shop.*");
        browser.await(".plan", "User:ann");
        browser.screenshot("token-dialog");
        browser.press("Create token");
        String token = browser.await(".secret code").getText();
        browser.screenshot("token-secret");
        browser.press("Done");
        browser.await("tbody td", "orders, shop.*");
        browser.screenshot("tokens");
        return token;
    }

    /** Retries as the manual describes. A broker can also be late in learning a new token. */
    private static void produce(HttpProbe http, int number, String header, String value) {
        Await.until(
                "record " + number + " is stored",
                () -> http.send(
                                        "POST",
                                        "/api/v1/topics/orders/records",
                                        "text/plain",
                                        "order-" + number,
                                        header,
                                        value,
                                        "Idempotency-Key",
                                        "key-" + number)
                                .status()
                        == 200);
    }

    /** Only the group's stream may repeat a record, if its commit was lost. */
    private static void awaitAll(BrowserSession browser, int count) {
        Object[] values =
                IntStream.range(0, count).mapToObj(number -> "order-" + number).toArray();
        Await.untilAsserted("the streams have all records", () -> {
            assertThat(seen(browser, "plain")).containsExactlyInAnyOrder(values);
            assertThat(seen(browser, "socket")).containsExactlyInAnyOrder(values);
            assertThat(seen(browser, "group")).containsOnly(values);
        });
        browser.await(".connection.live");
        Await.untilAsserted(
                "the console has tailed all records",
                () -> assertThat(browser.await(".standing").getText())
                        .containsPattern("(?<![0-9,])" + String.format(Locale.ROOT, "%,d", count) + " match"));
    }

    private static List<Object> seen(BrowserSession browser, String stream) {
        return List.copyOf((List<?>) browser.script("return seen[arguments[0]]", stream));
    }
}
