package io.millrace.cli.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.HttpNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class BundleCommandTest {
    private CapturedConsole last = new CapturedConsole("");

    private int bundle(String address, Path file) {
        last = new CapturedConsole("");
        return last.runner().run("debug", "bundle", "--http", address, "-o", file.toString());
    }

    private static Map<String, String> contents(Path file) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                contents.put(entry.getName().replaceFirst("^[^/]*/", ""), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return contents;
    }

    @Test
    void givesAnAdministratorEverythingButSecretsAndAuditsIt(@TempDir Path dir) throws IOException {
        Path file = dir.resolve("bundle.zip");
        Path audit = dir.resolve("audit.json");
        try (HttpNode node = HttpNode.start(
                dir.resolve("data"),
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"PLANTED-ann\" user_bob=\"PLANTED-bob\";",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "http.login",
                "true",
                "super.users",
                "User:ann",
                "alert.webhook.url",
                "http://127.0.0.1:1/hooks/PLANTED-hook",
                "remote.store.access.key",
                "PLANTED-access",
                "audit.to",
                "file",
                "audit.file",
                audit.toString())) {
            String address = node.http().uri().getAuthority();
            LoggerFactory.getLogger("io.millrace.server.Careless")
                    .error("Leaked {} and {}", "PLANTED-bob", "http://127.0.0.1:1/hooks/PLANTED-hook");

            assertThat(bundle("bob:PLANTED-bob@" + address, file)).isEqualTo(ExitCode.FAILED);
            assertThat(file).doesNotExist();
            assertThat(bundle("ann:PLANTED-ann@" + address, file))
                    .as(last.err())
                    .isZero();
            assertThat(bundle("ann:PLANTED-ann@" + address, file)).isEqualTo(ExitCode.FAILED);
            assertThat(last.err()).contains("already exists");
        }

        Map<String, String> contents = contents(file);
        assertThat(contents)
                .allSatisfy((name, text) -> assertThat(text).as(name).doesNotContain("PLANTED"));
        assertThat(contents.get("summary.txt")).contains("Complete");
        assertThat(contents.get("broker-1/log.txt")).contains("Leaked [hidden] and [hidden]");
        assertThat(contents.get("broker-1/configs.txt")).contains("super.users=User:ann", "alert.webhook.url=[hidden]");
        assertThat(contents.get("broker-1/metrics.txt")).contains("millrace_");
        assertThat(contents.get("broker-1/threads.txt")).contains("millrace-controller");
        assertThat(Files.readAllLines(audit))
                .anyMatch(event -> event.contains("/diagnostics") && event.contains("ann"));
    }

    @Test
    void namesTheBrokersThatAreMissingAndDropsTheKeysOfAlerts(@TempDir Path dir) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Map.of(
                        "/admin/cluster", "{'brokers':[{'id':1},{'id':2},{'id':3},{'id':4}]}",
                        "/admin/disks", "{}",
                        "/admin/alerts", "{'alerts':[{'name':'hot_partition','message':'PLANTED','keys':['PLANTED']}]}",
                        "/admin/brokers/1", "{'files':{},'missing':{}}",
                        "/admin/brokers/2", "{'error_code':50305,'detail':'Broker 2 did not respond'}",
                        "/admin/brokers/3", "{'error_code':50301,'detail':'Not ready'}",
                        "/admin/brokers/4", "{'files':{},'missing':{'metrics.txt':'was not ready'}}")
                .forEach((path, json) -> server.createContext(path, exchange -> respond(exchange, json)));
        server.start();
        Path file = dir.resolve("bundle.zip");
        try {
            assertThat(bundle("127.0.0.1:" + server.getAddress().getPort(), file))
                    .isEqualTo(ExitCode.FAILED);
        } finally {
            server.stop(0);
        }

        Map<String, String> contents = contents(file);
        String[] facts = {
            "1 of 4 brokers", "Broker 2 did not respond", "Broker 3 is missing", "still starting", "metrics.txt"
        };
        assertThat(last.err()).contains(facts);
        assertThat(contents.get("summary.txt")).contains("INCOMPLETE").contains(facts);
        assertThat(contents).containsKeys("broker-2/MISSING.txt", "broker-3/MISSING.txt", "broker-4/MISSING.txt");
        assertThat(contents.get("alerts.json")).contains("hot_partition").doesNotContain("PLANTED");
    }

    private static void respond(HttpExchange exchange, String json) throws IOException {
        byte[] body = json.replace('\'', '"').getBytes(UTF_8);
        exchange.sendResponseHeaders(json.contains("error_code") ? 503 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
