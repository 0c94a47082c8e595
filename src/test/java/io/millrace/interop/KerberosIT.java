package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.security.login.JaasModule;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.Kdc;
import io.millrace.testkit.OldClientProgram;
import io.millrace.testkit.PeerClasspath;
import io.millrace.testkit.WireClient;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginContext;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Clients that authenticate with tickets from MIT's KDC. */
@Tag("programs")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KerberosIT {
    private static final String KRB5_CONF = "java.security.krb5.conf";
    private static final String BROKER = "kafka/localhost";
    private static final String ADMIN = "Admin/ops";

    private final int port = FreePorts.next();
    private final int shortSessionPort = FreePorts.next();
    private final String address = "localhost:" + port;
    private Path home;
    private Kdc kdc;
    private FatJarNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        kdc = new Kdc(home);
        for (String principal : List.of(BROKER, ADMIN, "other/localhost", "ann", "stale")) {
            kdc.add(principal);
        }
        System.setProperty(KRB5_CONF, kdc.config().toString());
        node = new FatJarNode(
                home,
                Map.of(
                        "listeners", "SASL_PLAINTEXT://127.0.0.1:" + port + ",SHORT://127.0.0.1:" + shortSessionPort,
                        "advertised.listeners",
                                "SASL_PLAINTEXT://" + address + ",SHORT://localhost:" + shortSessionPort,
                        "sasl.enabled.mechanisms", "GSSAPI,SCRAM-SHA-256",
                        "sasl.kerberos.principal.to.local.rules", "RULE:[2:$1](Admin)/L,RULE:[1:$1]",
                        "listener.name.sasl_plaintext.gssapi.sasl.jaas.config", kdc.jaas(BROKER),
                        "listener.name.short.gssapi.connections.max.reauth.ms", "3000",
                        "connection.failed.authentication.delay.ms", "0",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:admin",
                        "delegation.token.secret.key", "a secret key of the test cluster"));
        node.set("listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT,SHORT:SASL_PLAINTEXT");
        node.set("listener.name.short.gssapi.sasl.jaas.config", kdc.jaas(BROKER));
        node.set("audit.file", home.resolve("audit.json").toString());
        node.setJvmOptions("-D" + KRB5_CONF + "=" + kdc.config());
        node.start();
    }

    @AfterAll
    void stop() {
        System.clearProperty(KRB5_CONF);
        try {
            node.close();
        } finally {
            kdc.close();
        }
    }

    private Map<String, Object> settings(String principal) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                kdc.jaas(principal)));
    }

    @Test
    void authorizesAndAuditsTheMappedUser() throws Exception {
        try (Admin admin = Admin.create(settings(ADMIN));
                KafkaProducer<String, String> ann = Clients.producer(address, settings("ann"))) {
            admin.createTopics(List.of(new NewTopic("open", 1, (short) 1)))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "open", PatternType.LITERAL),
                            new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                    .all()
                    .get();

            ann.send(new ProducerRecord<>("open", "by ann")).get();

            assertThatThrownBy(
                            () -> ann.send(new ProducerRecord<>("closed", "x")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        kdc.kinit("ann");
        assertThat(kdc.run(kcat("-C", "-t", "open", "-e"))).isEqualTo("by ann");
        Await.until(
                "the audit event",
                () -> Files.readString(home.resolve("audit.json")).contains("User:ann: Logon with GSSAPI"));
    }

    @Test
    void reauthenticatesOnAnOpenConnection() throws Exception {
        try (Admin admin = Admin.create(with("bootstrap.servers", "localhost:" + shortSessionPort))) {
            Await.slowlyUntil("a re-authentication", Await.PATIENCE, () -> {
                admin.listTopics().names().get();
                return admin.metrics().entrySet().stream()
                        .anyMatch(metric -> metric.getKey().name().equals("successful-reauthentication-total")
                                && (double) metric.getValue().metricValue() > 0);
            });
        }
    }

    @Test
    void issuesDelegationTokens() throws Exception {
        DelegationToken token;
        try (Admin admin = Admin.create(settings(ADMIN))) {
            token = admin.createDelegationToken().delegationToken().get();
        }
        Map<String, Object> settings = settings(ADMIN);
        settings.put("sasl.mechanism", "SCRAM-SHA-256");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required tokenauth=true username=\"%s\" password=\"%s\";"
                        .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String()));

        Await.untilAsserted("the token works", () -> {
            try (Admin bearer = Admin.create(settings)) {
                assertThat(bearer.describeMetadataQuorum().quorumInfo()).succeedsWithin(Await.PATIENCE);
            }
        });
        assertThat(token.tokenInfo().ownerAsString()).isEqualTo("User:admin");
    }

    @Test
    void servesAClientOfKafka21() throws Exception {
        List<String> command = new ArrayList<>(ChildProcess.smallJvm(
                "-Xmx64m",
                "-D" + KRB5_CONF + "=" + kdc.config(),
                "-cp",
                PeerClasspath.of("clients-2.1").withTestClasses(),
                OldClientProgram.class.getName(),
                address,
                "old",
                "none",
                "3"));
        settings(ADMIN).forEach((key, value) -> command.add(key + "=" + value));

        assertThat(kdc.run(command.toArray(String[]::new))).contains("read 3, end 3");
    }

    /** With handshake version 0, nothing follows the client's last token. */
    @Test
    void acceptsRawTokensOnce() throws Exception {
        SaslClient sasl = asAdmin(
                () -> Sasl.createSaslClient(new String[] {"GSSAPI"}, null, "kafka", "localhost", Map.of(), null));
        byte[] ticket = asAdmin(() -> sasl.evaluateChallenge(new byte[0]));
        try (WireClient client = rawClient();
                WireClient replay = rawClient()) {
            client.send(framed(ticket));
            client.send(framed(sasl.evaluateChallenge(client.receiveFrame())));
            client.send(ApiKeys.METADATA, 9, 7, new MetadataRequestData());

            assertThat(client.receive(ApiKeys.METADATA, 9).correlationId()).isEqualTo(7);
            assertThat(replay.send(framed(ticket)).isClosedByServer()).isTrue();
        }
    }

    @Test
    void followsTheRotationOfItsKey() throws Exception {
        Path next = Files.copy(kdc.keytab(BROKER), home.resolve("next.keytab"));
        kdc.rotate(BROKER, next);
        assertThat(failure(settings(ADMIN))).contains("key version 3", "out of date");

        Files.move(next, kdc.keytab(BROKER), StandardCopyOption.REPLACE_EXISTING);

        kdc.kinit(ADMIN);
        assertThat(kdc.run(kcat("-L"))).contains("1 brokers");
    }

    @Test
    void reportsClockSkew() throws Exception {
        kdc.kinit("ann");
        kdc.run("kvno", BROKER);
        byte[] cache = Files.readAllBytes(kdc.ticketCache());
        ByteBuffer.wrap(cache).putInt(8, 600); // The offset in seconds that the client adds to its clock.
        Files.write(kdc.ticketCache(), cache);

        try (ChildProcess kcat = kdc.start(kcat("-L"))) {
            Await.until("the error", () -> kcat.stderr().contains("clock skew is too great"));
        }
    }

    @Test
    void commandsNameTheCauseOfAFailure() throws Exception {
        kdc.rotate("stale", home.resolve("lost.keytab"));
        String noTicket = JaasModule.KERBEROS + " required useTicketCache=true ticketCache=\"" + home + "/none\";";

        assertThat(failure(settings("other/localhost"))).contains("no rule", "other/localhost@" + Kdc.REALM);
        assertThat(failure(settings("stale"))).contains("current key");
        assertThat(failure(settings("unknown"))).contains("keytab exists");
        assertThat(failure(with("sasl.jaas.config", noTicket))).contains("run kinit");
        assertThat(failure(with("sasl.kerberos.service.name", "other"))).contains("other/localhost", BROKER);
        assertThat(failure(with("sasl.kerberos.service.name", "none"), "--timeout=1"))
                .contains("KDC has no principal", "none/localhost");
    }

    private Map<String, Object> with(String key, String value) {
        Map<String, Object> settings = settings(ADMIN);
        settings.put(key, value);
        return settings;
    }

    private String failure(Map<String, Object> settings, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("topic", "list", "-b", address));
        arguments.addAll(options.length == 0 ? List.of("--timeout=50") : List.of(options));
        settings.forEach((key, value) -> arguments.addAll(List.of("-X", key + "=" + value)));
        try (ChildProcess command = InProcessCommand.run(arguments.toArray(String[]::new))) {
            assertThat(command.awaitExit(Await.PATIENCE)).isEqualTo(1);
            return command.stderr();
        }
    }

    private String[] kcat(String... arguments) {
        Stream<String> common = Stream.of(
                "kcat",
                "-m60",
                "-b" + address,
                "-Xsecurity.protocol=SASL_PLAINTEXT",
                "-Xsasl.kerberos.min.time.before.relogin=0");
        return Stream.concat(common, Stream.of(arguments)).toArray(String[]::new);
    }

    private <T> T asAdmin(Callable<T> action) throws Exception {
        JaasContext jaas = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(kdc.jaas(ADMIN))));
        LoginContext login = new LoginContext(jaas.name(), null, null, jaas.configuration());
        login.login();
        return Subject.callAs(login.getSubject(), action);
    }

    private WireClient rawClient() {
        WireClient client = new WireClient(port);
        client.ask(ApiKeys.SASL_HANDSHAKE, 0, new SaslHandshakeRequestData().setMechanism("GSSAPI"));
        return client;
    }

    private static byte[] framed(byte[] token) {
        return ByteBuffer.allocate(Integer.BYTES + token.length)
                .putInt(token.length)
                .put(token)
                .array();
    }
}
