package io.millrace.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.WireClient;
import io.millrace.testkit.WireLogin;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which passwords of a user work during and after a rotation, on every kind of login, and what the plan says. */
class PasswordRotationTest {
    private static final String JSON = "application/json";
    private static final String ROOT = basic("root", "secret");
    private static final List<String> ALL = List.of("SCRAM", "PLAIN", "HTTP Basic", "console");

    private final String open = "127.0.0.1:" + FreePorts.next();
    private final int port = FreePorts.next();
    private final Path home;
    private HttpNode broker;

    PasswordRotationTest(@TempDir Path home) throws Exception {
        this.home = home;
        broker = start();
        setOverKafka("root", "secret");
        setOverKafka("ann", "first");
    }

    private HttpNode start() throws IOException {
        return HttpNode.start(
                home,
                "listeners",
                "PLAINTEXT://" + open + ",SASL_PLAINTEXT://127.0.0.1:" + port,
                "http.login",
                "true",
                "connection.failed.authentication.delay.ms",
                "0");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void bothPasswordsWorkAcrossARestartUntilTheOldOneExpires() throws Exception {
        String before = session("first");
        change("second", "1h", "");
        broker.close();
        broker = start();
        String during = session("first");
        String renewed = session("second");
        assertThat(accepting("first")).isEqualTo(ALL);
        assertThat(accepting("second")).isEqualTo(ALL);
        assertThat(accepting("other")).isEmpty();
        assertThat(List.of(before, during, renewed)).allMatch(this::isValid);

        try (WireClient old = loggedIn("first");
                WireClient current = loggedIn("second")) {
            change("second", "1s", "");

            Await.until("the idle connection of the old password is closed", old::isClosedByServer);
            assertThat(current.ask(ApiKeys.METADATA, 9, new MetadataRequestData()))
                    .isNotNull();
        }
        assertThat(accepting("first")).isEmpty();
        assertThat(accepting("second")).isEqualTo(ALL);
        assertThat(List.of(before, during, renewed)).map(this::isValid).containsExactly(false, false, true);
    }

    @Test
    void thePlanNamesTheClientsThatAreCutOff() throws Exception {
        try (WireClient old = loggedIn("first")) {
            assertThat(cutOff(change("second", "", "?dry_run=true"))).isEqualTo("now [SCRAM-SHA-512], later []");
            assertThat(cutOff(change("first", "", "?dry_run=true"))).isEqualTo("now [], later []");
            assertThat(cutOff(change("second", "1h", ""))).isEqualTo("now [], later [SCRAM-SHA-512]");
            assertThat(status("Authorization", basic("ann", "second"))).isEqualTo(200);

            JsonObject listed = broker.http()
                    .send("GET", "/admin/users/ann/clients", "", "", "Authorization", ROOT)
                    .json();

            assertThat(listed.getJsonArray("clients").stream().map(JsonObject.class::cast))
                    .map(client -> client.getString("mechanism") + " " + client.getBoolean("uses_old_password"))
                    .containsExactly("SCRAM-SHA-512 true", "HTTP Basic false");
            assertThat(cutOff(change("first", "", "?dry_run=true"))).isEqualTo("now [HTTP Basic], later []");
            assertThat(cutOff(change("third", "1h", ""))).isEqualTo("now [SCRAM-SHA-512], later [HTTP Basic]");
            assertThat(old.isClosedByServer()).isTrue();
        }
        assertThat(accepting("first")).isEmpty();
        assertThat(accepting("second")).isEqualTo(ALL);
    }

    @Test
    void aChangeOverTheKafkaProtocolEndsTheOldPassword() throws Exception {
        change("second", "1h", "");

        setOverKafka("ann", "third");

        assertThat(accepting("first")).isEmpty();
        assertThat(accepting("third")).isEqualTo(ALL);
    }

    @Test
    void theCommandCutsOffClientsOnlyAfterAConfirmation(@TempDir Path keys) throws Exception {
        Path config = Files.writeString(
                keys.resolve("root.properties"),
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"root\" password=\"secret\";");
        String command = "user password ann --http " + broker.http().uri() + " --command-config " + config;
        try (WireClient old = loggedIn("first")) {
            assertThat(run(command + " --dry-run", 0)).contains("cut off at once", "SCRAM-SHA-512");
            assertThat(run(command, 1)).contains("Nothing was changed", "--keep-old");
            assertThat(run(command + " --keep-old 0s", 1)).contains("positive duration");
            assertThat(run("user password ann --keep-old 1h -b " + open, 2)).contains("--http");
            assertThat(run(command + " --keep-old 1h --json", 0)).contains("\"password\"", "cut_off_later");
            assertThat(run(command.replace("user password", "user clients"), 0)).containsPattern("SCRAM-SHA-512 +old");

            run(command + " --yes", 0);

            assertThat(old.isClosedByServer()).isTrue();
        }
    }

    private static String run(String command, int exitCode) throws Exception {
        try (ChildProcess process = InProcessCommand.run(command.split(" ", -1))) {
            process.feed(new byte[0]);
            assertThat(process.awaitExit(Await.PATIENCE)).as(process::story).isEqualTo(exitCode);
            return process.stdout() + process.stderr();
        }
    }

    private void setOverKafka(String user, String password) throws Exception {
        try (Admin admin = Clients.admin(open)) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), password)))
                    .all()
                    .get();
        }
    }

    private JsonObject change(String password, String keepOld, String query) {
        JsonObject body = JsonObject.of("password", password, "keep_old", keepOld.isEmpty() ? null : keepOld);
        Answer answer = broker.http()
                .send("POST", "/admin/users/ann/password" + query, JSON, body.encode(), "Authorization", ROOT);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        assertThat(answer.json().fieldNames()).doesNotContain("password");
        return answer.json();
    }

    private static String cutOff(JsonObject plan) {
        return "now " + mechanisms(plan, "cut_off_now") + ", later " + mechanisms(plan, "cut_off_later");
    }

    private static List<String> mechanisms(JsonObject plan, String field) {
        return plan.getJsonArray(field).stream()
                .map(client -> ((JsonObject) client).getString("mechanism"))
                .toList();
    }

    private WireClient loggedIn(String password) throws Exception {
        WireClient client = new WireClient(port);
        assertThat(WireLogin.scram(client, "ann", password)).isTrue();
        return client;
    }

    /** Returns the kinds of login that accept a password. */
    private List<String> accepting(String password) throws Exception {
        try (WireClient scram = new WireClient(port);
                WireClient plain = new WireClient(port)) {
            List<Boolean> accepted = List.of(
                    WireLogin.scram(scram, "ann", password),
                    WireLogin.plain(plain, "ann", password),
                    status("Authorization", basic("ann", password)) == 200,
                    !session(password).isEmpty());
            return ALL.stream().filter(kind -> accepted.get(ALL.indexOf(kind))).toList();
        }
    }

    /** Returns the cookie of a new console session, or an empty string. */
    private String session(String password) {
        String login = JsonObject.of("user", "ann", "password", password).encode();
        return broker.http()
                .send("POST", "/console/session", JSON, login)
                .response()
                .headers()
                .firstValue("Set-Cookie")
                .orElse("")
                .replaceFirst(";.*", "");
    }

    private boolean isValid(String cookie) {
        return status("Cookie", cookie) == 200;
    }

    private int status(String header, String value) {
        return broker.http().send("GET", "/admin/topics", "", "", header, value).status();
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }
}
