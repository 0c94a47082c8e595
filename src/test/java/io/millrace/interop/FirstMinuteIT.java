package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.text.PropertiesFile;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.KafkaTools;
import io.millrace.testkit.NetworkNamespaces;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a newcomer does first: one command for a node, and one for a client. */
@Tag("browser")
@Tag("root")
@Tag("programs")
@Tag("long")
class FirstMinuteIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern PASSWORD = Pattern.compile("password=\"([^\"]+)\"");

    private final int port = FreePorts.next();
    private final int httpPort = FreePorts.next();

    private final Path home;

    FirstMinuteIT(@TempDir Path home) {
        this.home = home;
    }

    private ChildProcess start(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("start", "--set", "http.port=" + httpPort));
        all.addAll(List.of(arguments));
        return FatJarNode.run(home, all.toArray(String[]::new));
    }

    private static String awaitReady(ChildProcess node) throws InterruptedException {
        return node.awaitLine(line -> line.contains(" ready in "), PATIENCE);
    }

    @Test
    void aNodeForOthersIsGuardedByItselfAndSaysHowToLogIn() throws Exception {
        Path login = home.resolve("data/secrets/admin.properties");
        String password;
        try (ServerSocket inUse = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                ChildProcess failing = start("--listen", "127.0.0.1:" + port)) {
            assertThat(inUse.isBound()).isTrue();
            assertThat(failing.awaitExit(PATIENCE)).isEqualTo(1);
            assertThat(failing.story()).contains("Address already in use").doesNotContain("user admin");
        }
        try (ChildProcess node = start("--listen", "127.0.0.1:" + port)) {
            assertThat(awaitReady(node))
                    .contains("kafka 127.0.0.1:" + port + " (TLS, login), https 127.0.0.1:" + httpPort + ", data ");
            node.awaitLine(line -> line.contains("user admin") && line.contains("admin.properties"), PATIENCE);
            Matcher written = PASSWORD.matcher(Files.readString(login));
            assertThat(written.find()).isTrue();
            password = written.group(1);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(login.getParent())))
                    .isEqualTo("rwx------");

            assertThat(millrace("topic", "create", "orders", "--command-config", login.toString()))
                    .contains("Created topic orders");
            assertThat(curl("-u", "admin:" + password)).contains("orders").endsWith(" 200");
            assertThat(curl()).endsWith(" 401");
            assertThat(curl("-u", "admin:" + password, "-H", "Host: broker.example"))
                    .endsWith(" 200");
            String created = millrace("user", "create", "ann", "--json", "--command-config", login.toString());
            Matcher generated = Pattern.compile("\"password\":\"([^\"]+)").matcher(created);
            assertThat(generated.find()).isTrue();
            assertThat(curl("-u", "ann:" + generated.group(1)))
                    .doesNotContain("orders")
                    .endsWith(" 200");
            try (Admin stranger = Admin.create(Map.of(
                    "bootstrap.servers",
                    "127.0.0.1:" + port,
                    "default.api.timeout.ms",
                    3_000,
                    "request.timeout.ms",
                    2_000))) {
                assertThatThrownBy(() -> stranger.describeCluster().clusterId().get())
                        .isInstanceOf(Exception.class);
            }
            seeTheConsole(password);

            assertThat(node.terminate(PATIENCE)).isZero();
            assertThat(node.story()).doesNotContain(password);
        }
        try (ChildProcess again = start("--listen", "127.0.0.1:" + port)) {
            awaitReady(again);
            try (Admin admin = Admin.create(new HashMap<>(PropertiesFile.read(login)))) {
                assertThat(admin.listTopics().names().get()).contains("orders");
            }
            assertThat(KafkaTools.run(
                                    "org.apache.kafka.tools.TopicCommand",
                                    "--bootstrap-server",
                                    "127.0.0.1:" + port,
                                    "--command-config",
                                    login.toString(),
                                    "--list")
                            .stdout())
                    .contains("orders");
            assertThat(again.stdout()).doesNotContain("user admin");
        }
    }

    private void seeTheConsole(String password) {
        String address = "127.0.0.1:" + httpPort;
        try (BrowserSession browser = new BrowserSession("https://" + address, home.resolve("browser"))) {
            browser.open("/console/topics?q=ord");
            logIn(browser, "wrong");
            browser.await(".problem", "Invalid username or password");
            assertThat(browser.obstacles()).isEmpty();
            browser.screenshot("login");
            logIn(browser, password);
            browser.await("main", "orders");
            assertThat(browser.address()).isEqualTo("/console/topics?q=ord");
            browser.await(".connection", "live");
            assertThat(browser.script("return document.cookie + '!'")).isEqualTo("!");
            browser.press("Sign out");
            browser.await("h1", "Sign in");
            browser.open("/");
            browser.await("h1", "Sign in");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void logIn(BrowserSession browser, String password) {
        browser.type("input[name=username]", "admin");
        browser.type("input[name=password]", password);
        browser.press("Sign in");
    }

    /** In a network of its own, so that nobody but the test comes by. */
    @Test
    void aNodeThatIsOpenToAllSaysSoUntilThatIsMeant() throws Exception {
        Map<String, String> settings = Map.of("listeners", "PLAINTEXT://0.0.0.0:" + port, "http.host", "0.0.0.0");
        try (NetworkNamespaces networks = NetworkNamespaces.create(1);
                FatJarNode node = new FatJarNode(home, networks.place(1), settings)) {
            node.start();
            assertThat(awaitReady(node.process()))
                    .contains(
                            "kafka 0.0.0.0:" + port + " (OPEN to the network without a login)",
                            "http 0.0.0.0:" + URI.create(node.http()).getPort()
                                    + " (OPEN to the network without a login)");
            assertThat(node.process().stderr())
                    .contains("OPEN to the network without a login: listener PLAINTEXT, HTTP.");
            assertThat(ready(node)).contains("\"status\":\"ready\"", "OPEN to the network without a login");
            try (BrowserSession browser = new BrowserSession(node.http(), home.resolve("browser"))) {
                browser.open("/");
                browser.await(".findings", "OPEN to the network without a login");
            }

            node.process().terminate(PATIENCE);
            node.set("security.open.acknowledged", "true");
            node.start();
            assertThat(node.process().stdout() + node.process().stderr() + ready(node))
                    .contains("\"status\":\"ready\"")
                    .doesNotContain("OPEN");
        }
    }

    private static String ready(FatJarNode node) throws Exception {
        return run("curl", "-sS", node.http() + "/ready");
    }

    private String millrace(String... arguments) throws Exception {
        try (ChildProcess command = FatJarNode.run(home, arguments)) {
            command.awaitExit(PATIENCE);
            return command.stdout() + command.stderr();
        }
    }

    private String curl(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "-w", " %{http_code}"));
        command.addAll(List.of("--cacert", home.resolve("data/secrets/ca.pem").toString()));
        command.addAll(List.of(arguments));
        command.add("https://localhost:" + httpPort + "/admin/topics");
        return run(command.toArray(String[]::new));
    }

    private static String run(String... command) throws Exception {
        try (ChildProcess program = ChildProcess.start(command[0], List.of(command))) {
            program.awaitExit(PATIENCE);
            return program.stdout() + program.stderr();
        }
    }
}
