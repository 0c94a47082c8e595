package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts of a whole node in this process, on their way to a webhook and a mail server of this test. */
class HttpAlertsTest {
    private final Path dir;
    private final List<JsonObject> posted = new CopyOnWriteArrayList<>();
    private final List<String> mailed = new CopyOnWriteArrayList<>();

    HttpAlertsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private HttpServer webhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/secret", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            posted.add(new JsonObject(new String(body, StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(posted.size() == 1 ? 500 : 204, -1); // The first time it is not well itself.
            exchange.close();
        });
        server.start();
        return server;
    }

    /** As much of a mail server as takes one mail after the other. */
    private void takeMails(ServerSocket server) {
        try {
            while (true) {
                try (Socket socket = server.accept();
                        BufferedReader in = new BufferedReader(
                                new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
                        PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.US_ASCII)) {
                    out.print("220 test\r\n");
                    out.flush();
                    take(in, out);
                }
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void take(BufferedReader in, PrintWriter out) throws IOException {
        StringBuilder mail = new StringBuilder();
        boolean inMail = false;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (inMail && !line.equals(".")) {
                mail.append(line).append('\n');
                continue;
            }
            boolean data = line.equalsIgnoreCase("DATA");
            if (inMail) {
                mailed.add(mail.toString());
            }
            inMail = data;
            out.print((data ? "354 go on" : line.equalsIgnoreCase("QUIT") ? "221 bye" : "250 ok") + "\r\n");
            out.flush();
            if (line.equalsIgnoreCase("QUIT")) {
                return; // And the next one is let in.
            }
        }
    }

    @Test
    void reachAWebhookAndAMailboxUnlessTheyAreMuted() throws Exception {
        HttpServer webhook = webhook();
        try (ServerSocket mailServer = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread mails = new Thread(() -> takeMails(mailServer), "test-mail-server");
            mails.setDaemon(true);
            mails.start();
            HttpNode node = HttpNode.start(
                    dir.resolve("node"),
                    "group.alert.check.interval.ms",
                    "200",
                    "group.alert.ownerless.ms",
                    "100",
                    "alert.webhook.url",
                    "http://127.0.0.1:" + webhook.getAddress().getPort() + "/secret",
                    "alert.mail.server",
                    "smtp://127.0.0.1:" + mailServer.getLocalPort(),
                    "alert.mail.to",
                    "ops@example.org");
            try {
                HttpProbe http = node.http();
                http.createTopic("left", 1);
                http.produceNumbers("left", 0, 5);
                http.post("/admin/groups/gone/reset", "{\"topic\":\"left\",\"to\":\"earliest\"}");

                Await.until("the mail is there", () -> !mailed.isEmpty());
                Await.until("the webhook is notified again", () -> posted.size() > 1);
                assertThat(mailed.get(0))
                        .contains("Subject: Millrace: 1 alert raised", "To: ops@example.org", "left-0");
                JsonObject alert = posted.get(1).getJsonArray("alerts").getJsonObject(0);
                assertThat(alert.getString("status")).isEqualTo("firing");
                assertThat(alert.getJsonObject("labels").getString("group")).isEqualTo("gone");
                assertThat(posted.get(1).getString("text")).contains("gone");

                http.post(
                        "/admin/alerts/mutes",
                        "{\"alert\":\"unassigned_partitions\",\"subject\":\"gone\",\"hours\":1}");
                JsonObject muted =
                        http.get("/admin/alerts").json().getJsonArray("alerts").getJsonObject(0);
                assertThat(muted.getBoolean("muted")).isTrue();
                assertThat(muted.getString("alert")).isEqualTo("unassigned_partitions");
                assertThat(muted.getString("name")).isEqualTo("unassigned_partitions");
                assertThat(alert.getJsonObject("labels").getMap())
                        .containsEntry("alertname", "unassigned_partitions")
                        .containsEntry("name", "unassigned_partitions");
                assertThat(muted.getLong("muted_until_ms")).isPositive();
                http.post("/admin/groups/other/reset", "{\"topic\":\"left\",\"to\":\"earliest\"}");
                Await.until("another alert is notified", () -> posted.size() > 2);
                assertThat(posted.get(2).getString("text")).contains("other").doesNotContain("gone");
                http.delete("/admin/groups/other");
                Await.until("the other alert is resolved", () -> posted.size() > 3);
                assertThat(posted.get(3).getString("text")).contains("resolved").doesNotContain("gone");
                assertThat(posted.get(3).getString("status"))
                        .as("the muted alert is not over")
                        .isEqualTo("firing");

                assertThat(http.delete("/admin/alerts/mutes?alert=no-owner&subject=gone")
                                .status())
                        .isEqualTo(422);
                http.delete("/admin/alerts/mutes?alert=unassigned_partitions&subject=gone");
                assertThat(http.get("/admin/alerts").body()).doesNotContain("muted");
                Await.until("the unmuted alert is notified again", () -> posted.size() > 4);
                assertThat(posted.get(4).getString("text")).contains("1 alert raised", "gone");

                assertThat(http.get("/admin/alerts/receivers").body())
                        .contains("webhook at 127.0.0.1", "mail server 127.0.0.1")
                        .doesNotContain("secret");
                int before = posted.size();
                JsonArray results = http.post("/admin/alerts/test", "").json().getJsonArray("results");
                assertThat(results)
                        .hasSize(2)
                        .allSatisfy(each -> assertThat(((JsonObject) each).getString("problem"))
                                .isNull());
                assertThat(posted.subList(before, posted.size())).anySatisfy(test -> {
                    assertThat(test.getString("text")).contains("This is a test");
                    assertThat(test.getJsonArray("alerts").getJsonObject(0).getString("startsAt"))
                            .isNotNull();
                });
            } finally {
                node.close();
            }
        } finally {
            webhook.stop(0);
        }
    }

    @Test
    void keepsAWorkingWebhookAndReportsAFailingOneOnEveryBroker() throws Exception {
        HttpServer webhook = webhook();
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir, "alert.after.ms", "3600000")) {
            HttpProbe http = nodes.http(0);
            assertThat(http.get("/admin/checklist").body()).contains("no_alert_receiver");
            String address = "127.0.0.1:" + webhook.getAddress().getPort() + "/secret";
            assertThat(setConfig(http, "alert.webhook.url", "http://" + address).status())
                    .isEqualTo(200);

            for (String invalid : List.of(
                    address,
                    "localhost/secret",
                    "ftp://" + address,
                    "http://127.0.0.1:99999/secret",
                    "http://127.0.0.1/a secret")) {
                HttpProbe.Answer rejected = setConfig(http, "alert.webhook.url", invalid);
                assertThat(rejected.status()).as(invalid).isBetween(400, 499);
                assertThat(rejected.body()).contains("alert.webhook.url").doesNotContain("secret");
            }
            assertThat(setConfig(http, "alert.mail.server", "http://127.0.0.1").body())
                    .contains("smtp://");

            assertThat(receiverState(http)).isEqualTo("unknown");
            http.post("/admin/alerts/test", "");
            Await.until(
                    "another broker knows of the failure",
                    () -> receiverState(nodes.http(1)).equals("failing"));
            http.post("/admin/alerts/mutes", "{\"alert\":\"alert_receiver_failing\"}");
            assertThat(http.get("/admin/checklist").body()).contains("do not reach the webhook at 127.0.0.1", "500");
            http.delete("/admin/alerts/mutes?alert=alert_receiver_failing");
            nodes.http(1).post("/admin/alerts/test", "");
            assertThat(receiverState(http)).isEqualTo("delivered");
            assertThat(http.get("/admin/checklist").body()).doesNotContain("alert_receiver");
        } finally {
            webhook.stop(0);
        }
    }

    private static HttpProbe.Answer setConfig(HttpProbe http, String key, String value) {
        return http.send(
                "PATCH",
                "/admin/cluster/configs",
                "application/json",
                JsonObject.of("configs", JsonObject.of(key, value)).encode());
    }

    private static String receiverState(HttpProbe http) {
        JsonArray statuses = http.get("/admin/alerts/receivers").json().getJsonArray("statuses");
        return statuses.isEmpty() ? "" : statuses.getJsonObject(0).getString("state");
    }

    @Test
    void aDiskWithoutRoomIsNotOverWhenItsBrokerIsStopped() throws Exception {
        HttpServer webhook = webhook();
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(
                dir,
                "group.alert.check.interval.ms",
                "200",
                "alert.after.ms",
                "500",
                "alert.webhook.url",
                "http://127.0.0.1:" + webhook.getAddress().getPort() + "/secret")) {
            try (Admin admin = Clients.admin(nodes.bootstrap())) {
                ConfigEntry wanted = new ConfigEntry("disk.min.free.bytes", String.valueOf(Long.MAX_VALUE / 4));
                admin.incrementalAlterConfigs(Map.of(
                                new ConfigResource(ConfigResource.Type.BROKER, "3"),
                                List.of(new AlterConfigOp(wanted, AlterConfigOp.OpType.SET))))
                        .all()
                        .get();
            }
            Await.until("the disk is an alert", () -> notifiedAlerts("firing").contains("disk_rejects_producers"));

            nodes.stop(3);

            Await.until("its broker is one", () -> notifiedAlerts("firing").contains("broker_not_active"));
            assertThat(notifiedAlerts("resolved")).doesNotContain("disk_rejects_producers");
        } finally {
            webhook.stop(0);
        }
    }

    /** Returns the alerts that the webhook has received with a status. */
    private List<String> notifiedAlerts(String status) {
        return posted.stream()
                .flatMap(post -> post.getJsonArray("alerts").stream())
                .map(JsonObject.class::cast)
                .filter(alert -> alert.getString("status").equals(status))
                .map(alert -> alert.getJsonObject("labels").getString("alertname"))
                .toList();
    }
}
