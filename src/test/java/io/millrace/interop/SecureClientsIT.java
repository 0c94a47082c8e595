package io.millrace.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.EveryAnswer;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.KafkaTools;
import io.millrace.testkit.PeerClasspath;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients as people have them, over TLS, with logins and with certificates; and what those hear who are not let in. */
@Tag("programs")
class SecureClientsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final String PASSWORD = "marked-secret-73";
    private static final String BASIC = Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(UTF_8));
    private static final String PLAIN = "127.0.0.1:" + FreePorts.next();
    private static final int LOGIN_PORT = FreePorts.next();
    private static final int CERTIFICATE_PORT = FreePorts.next();

    /** Only BoringSSL sends an alert with the reason for which it rejects a certificate. */
    private static final int BORINGSSL_PORT = FreePorts.next();

    /** Secrets that the node has made itself. */
    private static final List<String> MADE = new CopyOnWriteArrayList<>();

    private static Path home = Path.of("");
    private static FatJarNode node = new FatJarNode(home, Map.of());

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        home = directory;
        Instant now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("authority", now, YEAR);
        CertificateAuthority stranger = CertificateAuthority.create("stranger", now, YEAR);
        write("ca.pem", Identity.pem(authority.certificate()));
        write("stranger-ca.pem", Identity.pem(stranger.certificate()));
        write("node.pem", authority.issue("node", List.of("127.0.0.1", "localhost"), now, YEAR));
        write("ann.pem", authority.issue("ann", List.of(), now, YEAR));
        write("expired.pem", authority.issue("old", List.of(), now.minus(YEAR), Duration.ofDays(1)));
        write("stranger.pem", stranger.issue("eve", List.of(), now, YEAR));
        node = new FatJarNode(
                home,
                Map.of(
                        "listeners",
                        "PLAINTEXT://" + PLAIN + ",SASL_SSL://127.0.0.1:" + LOGIN_PORT + ",SSL://127.0.0.1:"
                                + CERTIFICATE_PORT,
                        "ssl.keystore.location",
                        home.resolve("node.pem").toString(),
                        "ssl.truststore.location",
                        home.resolve("ca.pem").toString(),
                        "ssl.client.auth",
                        "required",
                        "http.tls",
                        "true",
                        "http.login",
                        "true",
                        "http.ssl.client.auth",
                        "requested",
                        "ssl.key.password",
                        PASSWORD,
                        "listener.name.sasl_ssl.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_bob=\"" + PASSWORD
                                + "\";",
                        "logging.format",
                        "text"));
        node.addListener("NATIVE://127.0.0.1:" + BORINGSSL_PORT);
        node.set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL,NATIVE:SSL");
        node.set("listener.name.native.ssl.provider", "BoringSSL");
        node.set("audit.to", "file,topic");
        node.set("audit.events", "management,admin,authenticate,produce,consume,describe");
        node.set("delegation.token.secret.key", PASSWORD);
        node.start();
        sayEverything();
        ChildProcess created = FatJarNode.run(home, "user", "create", "ann", "--password-stdin", "-b", PLAIN);
        created.feed(PASSWORD.getBytes(UTF_8));
        assertThat(created.awaitExit(PATIENCE)).as(created.story()).isZero();
    }

    /** What is told only to those who look for a fault counts as well. */
    private static void sayEverything() throws Exception {
        try (Admin admin = Clients.admin(PLAIN)) {
            AlterConfigOp debug = new AlterConfigOp(new ConfigEntry("root", "DEBUG"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), List.of(debug)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void noSecretIsInTheLogOrInAnEvent() throws Exception {
        String said = node.process().stdout() + node.process().stderr(); // Its story has the command line, too.
        node.close();
        assertThat(said).contains(" ready in ", " DEBUG ").doesNotContain(PASSWORD, BASIC, "PRIVATE KEY");
        String events = Files.readString(node.logDir().resolve("audit/events.json"));
        assertThat(events)
                .contains("Logon with SCRAM", "Logon with PASSWORD", "\"class_uid\":3001", "\"kind\":\"consume\"")
                .doesNotContain(PASSWORD, BASIC, "PRIVATE KEY");
        assertThat(MADE).noneMatch(said::contains).noneMatch(events::contains);
    }

    @Test
    void noSecretIsInAnyAnswerOverHttp() throws Exception {
        try (Admin admin = Clients.admin(PLAIN)) {
            admin.createTopics(List.of(new NewTopic("asked", 1, (short) 1)))
                    .all()
                    .get();
        }
        String address = node.http().replace("http:", "https:");
        List<String> login = List.of("--cacert", path("ca.pem"), "-u", "ann:" + PASSWORD);
        Map<String, String> there = Map.of("topic", "asked", "partition", "0", "broker", "1");

        assertThat(new EveryAnswer(address, login, there).all(home))
                .anyMatch(answer -> answer.contains("event: cluster"))
                .anyMatch(answer -> answer.contains("ssl.key.password"))
                .noneMatch(answer -> answer.contains(PASSWORD) || answer.contains(BASIC));
    }

    private static void write(String name, Identity identity) throws Exception {
        write(name, identity.certificatesPem() + identity.keyPem());
    }

    private static void write(String name, String text) throws Exception {
        Files.writeString(home.resolve(name), text);
    }

    private static String path(String name) {
        return home.resolve(name).toString();
    }

    private static Map<String, Object> login(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
        return new HashMap<>(Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + "LoginModule required username=\"" + user
                        + "\" password=\"" + password + "\";",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                path("ca.pem")));
    }

    private static Map<String, Object> certificate(String name) {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", path("ca.pem"),
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", path(name));
    }

    private static String clusterId(int port, Map<String, Object> settings) throws Exception {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", "127.0.0.1:" + port);
        all.put("default.api.timeout.ms", 60_000);
        try (Admin admin = Admin.create(all)) {
            return admin.describeCluster().clusterId().get();
        }
    }

    private static String kcat(String input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("kcat", "-X", "ssl.ca.location=" + path("ca.pem")));
        command.addAll(List.of(arguments));
        try (ChildProcess kcat = ChildProcess.start("kcat", command)) {
            kcat.feed(input.getBytes(UTF_8));
            kcat.awaitExit(PATIENCE);
            return kcat.stdout() + kcat.stderr();
        }
    }

    private static String curl(String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("curl", "-sS", "-w", " %{http_code}", "--cacert", path("ca.pem")));
        command.addAll(List.of(arguments));
        command.add(node.http().replace("http:", "https:") + "/admin/topics");
        try (ChildProcess curl = ChildProcess.start("curl", command)) {
            curl.awaitExit(PATIENCE);
            return curl.stdout() + curl.stderr();
        }
    }

    @Test
    void javaClientsLogInWithEveryMechanism() throws Exception {
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
            assertThat(clusterId(LOGIN_PORT, login(mechanism, "ann", PASSWORD))).isNotEmpty();
        }
        assertThat(clusterId(LOGIN_PORT, login("PLAIN", "bob", PASSWORD))).isNotEmpty();
        assertThat(clusterId(CERTIFICATE_PORT, certificate("ann.pem"))).isNotEmpty();
    }

    @Test
    void kafkasToolMakesTokensThatLogIn() throws Exception {
        String made = tokens("--create", "--max-life-time-period", "-1", "--renewer-principal", "User:bob");
        List<String> row = List.of(made.lines()
                .filter(line -> line.contains("User:ann"))
                .findFirst()
                .orElseThrow()
                .trim()
                .split("\\s+"));
        String id = row.get(0);
        String secret = row.get(1);
        MADE.add(secret);
        Map<String, Object> login = login("SCRAM-SHA-256", id, secret);
        login.computeIfPresent("sasl.jaas.config", (key, module) -> ((String) module).replace(";", " tokenauth=true;"));

        assertThat(clusterId(LOGIN_PORT, login)).isNotEmpty();
        assertThat(tokens("--describe", "--owner-principal", "User:ann")).contains(id, "User:bob");
        assertThat(tokens("--renew", "--renew-time-period", "-1", "--hmac", secret))
                .contains("Completed renew");
        assertThat(tokens("--expire", "--expiry-time-period", "-1", "--hmac", secret))
                .contains("Completed expire");
        assertThatThrownBy(() -> clusterId(LOGIN_PORT, login)).hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    private static String tokens(String... arguments) throws Exception {
        StringBuilder settings = new StringBuilder();
        login("SCRAM-SHA-512", "ann", PASSWORD)
                .forEach((key, value) ->
                        settings.append(key).append('=').append(value).append('\n'));
        write("ann.properties", settings.toString());
        List<String> all = new ArrayList<>(
                List.of("--bootstrap-server", "127.0.0.1:" + LOGIN_PORT, "--command-config", path("ann.properties")));
        all.addAll(List.of(arguments));
        KafkaTools.Result result =
                KafkaTools.run("org.apache.kafka.tools.DelegationTokenCommand", all.toArray(String[]::new));
        assertThat(result.exitCode()).as(result.stderr()).isZero();
        return result.stdout();
    }

    @Test
    void aJavaClientOf2018LogsInToo() throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(home.resolve("ca.pem"))) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        try (OutputStream out = Files.newOutputStream(home.resolve("trust.jks"))) {
            store.store(out, "secret".toCharArray());
        }
        // This client cannot authenticate on Java 23 or later, so Debian's default Java runs its source.
        List<String> command = new ArrayList<>(List.of(
                "/usr/lib/jvm/default-java/bin/java",
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                PeerClasspath.of("clients-2.1").toString(),
                "src/test/java/io/millrace/testkit/OldClientProgram.java",
                "127.0.0.1:" + LOGIN_PORT,
                "old-login",
                "none",
                "10"));
        Map<String, Object> settings = login("SCRAM-SHA-256", "ann", PASSWORD);
        settings.put("ssl.truststore.type", "JKS");
        settings.put("ssl.truststore.location", path("trust.jks"));
        settings.put("ssl.truststore.password", "secret");
        settings.forEach((key, value) -> command.add(key + "=" + value));

        try (ChildProcess client = ChildProcess.start("client 2.1", command)) {
            assertThat(client.awaitExit(PATIENCE)).as(client::story).isZero();
            assertThat(client.stdout()).contains("client kafka-clients-2.1.1.jar", "read 10, end 10");
        }
    }

    @Test
    void kcatProducesAndConsumes() throws Exception {
        try (Admin admin = Clients.admin(PLAIN)) {
            admin.createTopics(List.of(new NewTopic("kcat-login", 1, (short) 1)))
                    .all()
                    .get();
        }
        List<String> login = List.of(
                "-b",
                "127.0.0.1:" + LOGIN_PORT,
                "-X",
                "security.protocol=SASL_SSL",
                "-X",
                "sasl.mechanism=SCRAM-SHA-512",
                "-X",
                "sasl.username=ann",
                "-X",
                "sasl.password=" + PASSWORD);
        List<String> certificate = List.of(
                "-b",
                "127.0.0.1:" + CERTIFICATE_PORT,
                "-X",
                "security.protocol=SSL",
                "-X",
                "ssl.certificate.location=" + path("ann.pem"),
                "-X",
                "ssl.key.location=" + path("ann.pem"));

        kcat("one\ntwo\n", with(login, "-P", "-t", "kcat-login"));

        assertThat(kcat("", with(certificate, "-C", "-e", "-q", "-o", "beginning", "-t", "kcat-login")))
                .isEqualTo("one\ntwo");
    }

    private static String[] with(List<String> settings, String... arguments) {
        return Stream.concat(settings.stream(), Stream.of(arguments)).toArray(String[]::new);
    }

    @Test
    void curlShowsAPasswordOrACertificate() throws Exception {
        assertThat(curl("-u", "ann:" + PASSWORD)).endsWith(" 200");
        assertThat(curl("--cert", path("ann.pem"))).endsWith(" 200");
        assertThat(curl()).contains("Authenticate with a username and password").endsWith(" 401");
        String wrong = curl("-u", "ann:wrong");
        assertThat(wrong).contains("Invalid username or password").endsWith(" 401");
        assertThat(curl("-u", "nobody:wrong")).isEqualTo(wrong);
    }

    @Test
    void whoIsNotLetInHearsWhyAndNotWhoExists() throws Exception {
        assertThatThrownBy(() -> clusterId(LOGIN_PORT, login("SCRAM-SHA-512", "ann", "wrong")))
                .hasCauseInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("invalid credentials");
        assertThatThrownBy(() -> clusterId(LOGIN_PORT, login("SCRAM-SHA-512", "nobody", "wrong")))
                .hasCauseInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("invalid credentials");
        assertThatThrownBy(() -> clusterId(CERTIFICATE_PORT, certificate("expired.pem")))
                .hasCauseInstanceOf(SslAuthenticationException.class);
        assertThatThrownBy(() -> clusterId(BORINGSSL_PORT, certificate("expired.pem")))
                .hasCauseInstanceOf(SslAuthenticationException.class)
                .rootCause()
                .hasMessageContaining("certificate_expired");
        assertThat(kcat(
                        "",
                        "-L",
                        "-m",
                        "5",
                        "-b",
                        "127.0.0.1:" + BORINGSSL_PORT,
                        "-X",
                        "security.protocol=SSL",
                        "-X",
                        "ssl.certificate.location=" + path("stranger.pem"),
                        "-X",
                        "ssl.key.location=" + path("stranger.pem")))
                .containsIgnoringCase("unknown ca");
        Map<String, Object> distrust = login("PLAIN", "ann", PASSWORD);
        distrust.put("ssl.truststore.location", path("stranger-ca.pem"));
        assertThatThrownBy(() -> clusterId(LOGIN_PORT, distrust)).hasCauseInstanceOf(SslAuthenticationException.class);
        assertThat(kcat("", "-L", "-m", "5", "-b", "127.0.0.1:" + CERTIFICATE_PORT))
                .contains("connecting to a SSL listener?");

        Await.untilAsserted(
                "the log says who",
                () -> assertThat(node.story())
                        .contains("authentication failed for 'ann' with SCRAM-SHA-512 on listener SASL_SSL")
                        .contains("rejected the client certificate of CN=old: it expired on")
                        .contains("rejected the client certificate of CN=eve: it was signed by CN=stranger")
                        .contains("sent plaintext, but listener SSL"));
    }
}
