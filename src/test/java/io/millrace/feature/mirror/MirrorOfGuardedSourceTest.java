package io.millrace.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.DistantWire;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people hear of a source that wants a login, or lets the link's user see a part only. */
@Tag("slow")
@Tag("long")
class MirrorOfGuardedSourceTest {
    private final Path dir;

    MirrorOfGuardedSourceTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private static HttpProbe.Answer link(HttpNode mirror, Map<String, String> source) {
        JsonObject link = new JsonObject().put("name", "other").put("source", new JsonObject(Map.copyOf(source)));
        return mirror.http().post("/admin/mirrors", link.encode());
    }

    private static void awaitInStatus(HttpNode mirror, String... texts) {
        Await.until("it is said: " + List.of(texts), () -> {
            String status = mirror.http().get("/admin/mirrors/other").body();
            return List.of(texts).stream().allMatch(status::contains);
        });
    }

    private static void awaitEnd(HttpNode mirror, String topic, long end) {
        Await.until(
                topic + " has " + end + " records",
                () -> mirror.http()
                        .get("/topics/" + topic + "/partitions/0/offsets")
                        .json()
                        .getLong("end_offset", -1L)
                        .equals(end));
    }

    private static void setPassword(Admin admin, String password) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), password)))
                .all()
                .get();
    }

    private static Map<String, String> login(String address, String password) {
        return Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\""
                        + password + "\";");
    }

    @Test
    void saysThatALoginIsRefusedAndNeverTellsIt() throws Exception {
        String open = "127.0.0.1:" + FreePorts.next();
        String guarded = "127.0.0.1:" + FreePorts.next();
        try (HttpNode source = HttpNode.start(
                        dir.resolve("source"), "listeners", "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + guarded);
                HttpNode mirror = HttpNode.start(dir.resolve("mirror"));
                Admin admin = Clients.admin(open)) {
            setPassword(admin, "first-secret");
            source.http().createTopic("orders", 1);
            source.http().produceNumbers("orders", 0, 10);

            HttpProbe.Answer wrong = link(mirror, login(guarded, "wrong-secret"));
            HttpProbe.Answer right = link(mirror, login(guarded, "first-secret"));

            assertThat(wrong.body()).contains("Authentication with the source").doesNotContain("-secret");
            assertThat(right.status()).as(right.body()).isEqualTo(200);
            awaitEnd(mirror, "orders", 10);
            setPassword(admin, "second-secret"); // Ends the connections of its user.
            awaitInStatus(mirror, "Authentication with the source");
            assertThat(mirror.http().get("/admin/mirrors/other").body() + right.body())
                    .doesNotContain("-secret");
            source.http().produceNumbers("orders", 10, 12);
            assertThat(link(mirror, login(guarded, "second-secret")).status()).isEqualTo(200);
            awaitEnd(mirror, "orders", 12);
        }
    }

    @Test
    void takesTheLoginFromAFileOfTheNodeThatNoAnswerAndNoMetadataHas() throws Exception {
        String open = "127.0.0.1:" + FreePorts.next();
        String guarded = "127.0.0.1:" + FreePorts.next();
        Path mirrorDir = dir.resolve("mirror");
        try (HttpNode source = HttpNode.start(
                        dir.resolve("source"), "listeners", "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + guarded);
                HttpNode mirror = HttpNode.start(mirrorDir, "mirror.settings.dir", dir.toString());
                Admin admin = Clients.admin(open)) {
            setPassword(admin, "file-secret");
            source.http().createTopic("orders", 1);
            source.http().produceNumbers("orders", 0, 10);
            Map<String, String> settings = new HashMap<>(login(guarded, "file-secret"));
            String login = settings.remove("sasl.jaas.config");
            Files.writeString(dir.resolve("other.properties"), "sasl.jaas.config=" + login);

            HttpProbe.Answer linked = link(mirror, settings);

            assertThat(linked.status()).as(linked.body()).isEqualTo(200);
            awaitEnd(mirror, "orders", 10);
            assertThat(Files.readString(mirrorDir.resolve("millrace-metadata.journal"), StandardCharsets.ISO_8859_1))
                    .contains(guarded)
                    .doesNotContain("file-secret");
        }
    }

    private static AclBinding allow(String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void copiesWhatMayBeReadAndNamesTheRightsThatTheRestNeeds() throws Exception {
        try (HttpNode source = HttpNode.start(
                        dir.resolve("source"),
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true");
                HttpNode mirror = HttpNode.start(dir.resolve("mirror"));
                Admin admin = Clients.admin(source.bootstrap())) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")),
                            new NewTopic("unseen", 1, (short) 1),
                            new NewTopic("secret", 1, (short) 1)))
                    .all()
                    .get();
            source.http().produceNumbers("unseen", 0, 10);
            admin.createAcls(List.of(allow("secret", AclOperation.DESCRIBE), allow("unseen", AclOperation.READ)))
                    .all()
                    .get();

            HttpProbe.Answer linked = link(mirror, Map.of("bootstrap.servers", source.bootstrap()));

            assertThat(linked.status()).as(linked.body()).isEqualTo(200);
            awaitEnd(mirror, "unseen", 10);
            awaitInStatus(mirror, "denied access to secret", "configs of unseen cannot be read");
            assertThat(mirror.http().get("/admin/topics/orders").body()).contains("compact");
        }
    }

    @Test
    void takesNoDamagedBatchAndGoesOnWithEverythingElse() throws Exception {
        int port = FreePorts.next();
        try (DistantWire wire = new DistantWire(DistantWire.SYSTEM_WINDOW_BYTES)) {
            wire.leadTo(port);
            try (HttpNode source = HttpNode.start(
                            dir.resolve("source"),
                            "listeners",
                            "PLAINTEXT://127.0.0.1:" + port,
                            "advertised.listeners",
                            "PLAINTEXT://" + wire.address());
                    HttpNode mirror = HttpNode.start(dir.resolve("mirror"))) {
                source.http().createTopic("orders", 1);
                source.http().createTopic("payments", 1);
                source.http().produceNumbers("orders", 0, 10);
                assertThat(link(mirror, Map.of("bootstrap.servers", wire.address()))
                                .status())
                        .isEqualTo(200);
                awaitEnd(mirror, "orders", 10);

                wire.damage("77777");
                source.http().produceNumbers("orders", 77_777, 77_778);
                source.http().produceNumbers("payments", 0, 10);

                awaitInStatus(mirror, "orders-0 at offset 10. They will be fetched again");
                awaitEnd(mirror, "payments", 10);
                awaitEnd(mirror, "orders", 10);
                wire.damage("");
                awaitEnd(mirror, "orders", 11);
            }
        }
    }

    @Test
    void becomesTheCopyOfAClusterThatWantsALogin() throws Exception {
        String open = "127.0.0.1:" + FreePorts.next();
        String guarded = "127.0.0.1:" + FreePorts.next();
        try (HttpNode east = HttpNode.start(dir.resolve("east"));
                HttpNode west = HttpNode.start(
                        dir.resolve("west"), "listeners", "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + guarded);
                Admin admin = Clients.admin(open)) {
            setPassword(admin, "west-secret");
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 10);
            link(west, Map.of("bootstrap.servers", east.bootstrap()));
            awaitEnd(west, "orders", 10);
            west.http().post("/admin/mirrors/other/promote", "{\"now\": true}");
            east.http().produceNumbers("orders", 10, 13); // Never seen in the west.
            west.http().produceNumbers("orders", 100, 105);
            JsonObject back = new JsonObject()
                    .put("name", "west")
                    .put("source", new JsonObject(Map.copyOf(login(guarded, "west-secret"))))
                    .put("existing", true);

            HttpProbe.Answer plan = east.http().post("/admin/mirrors?dry_run", back.encode());
            HttpProbe.Answer linked = east.http().post("/admin/mirrors", back.encode());

            assertThat(plan.json().getJsonArray("topics").getJsonObject(0).getLong("cut"))
                    .as(plan.body())
                    .isEqualTo(3);
            assertThat(linked.status()).as(linked.body()).isEqualTo(200);
            awaitEnd(east, "orders", 15);
        }
    }
}
