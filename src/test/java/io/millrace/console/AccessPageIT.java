package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may what, from the making of a user to its end, as an administrator does it in the console and a Kafka client feels it. */
@Tag("browser")
@Tag("long")
class AccessPageIT {
    private static final String PASSWORD = "looks-after-all";
    private static final String STRANGE = "Bob \"<b>O'Hara</b>\" " + "x".repeat(229);
    private static final int MANY = 3_000;

    private static final int SASL_PORT = FreePorts.next();
    private static FatJarNode node = new FatJarNode(Path.of(""), Map.of());
    private static BrowserSession browser;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        int port = FreePorts.next();
        node = new FatJarNode(
                home,
                Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:" + port + ",SASL_PLAINTEXT://127.0.0.1:" + SASL_PORT,
                        "group.initial.rebalance.delay.ms", "0",
                        "http.login", "true",
                        "audit.to", "topic",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS;User:admin"));
        node.start();
        try (Admin admin = Clients.admin("127.0.0.1:" + port);
                KafkaProducer<String, String> producer = Clients.producer("127.0.0.1:" + port, Map.of())) {
            for (String user : List.of("admin", STRANGE)) {
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD)))
                        .all()
                        .get();
            }
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            List<AclBinding> rules = new ArrayList<>();
            for (int number = 0; number < MANY; number++) {
                rules.add(new AclBinding(
                        new ResourcePattern(
                                ResourceType.TOPIC,
                                String.format(Locale.ROOT, "topic-%05d", number),
                                PatternType.LITERAL),
                        new AccessControlEntry("User:" + STRANGE, "*", AclOperation.READ, AclPermissionType.ALLOW)));
            }
            admin.createAcls(rules).all().get();
            producer.send(new ProducerRecord<>("orders", 0, "key", "three apples"))
                    .get();
        }
        browser = new BrowserSession(node.http(), home.resolve("browser"));
        browser.open("/");
        browser.type("input[name=username]", "admin");
        browser.type("input[name=password]", PASSWORD);
        browser.press("Sign in");
        browser.await(".connection", "live");
    }

    @AfterAll
    static void stop() {
        browser.close();
        node.close();
    }

    private static Map<String, Object> login(String password) {
        return Map.of(
                "bootstrap.servers", "127.0.0.1:" + SASL_PORT,
                "group.id", "billing",
                "auto.offset.reset", "earliest",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\""
                                + password + "\";");
    }

    private static String read(String password) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(login(password), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            for (var records = consumer.poll(Duration.ofSeconds(5)); ; records = consumer.poll(Duration.ofSeconds(5))) {
                if (!records.isEmpty()) {
                    return records.iterator().next().value();
                }
            }
        }
    }

    @Test
    void aUserIsMadeGetsRightsReadsAndIsRemoved() {
        browser.open("/console/access");
        browser.press("Create user");
        browser.type("dialog [name=user]", "ann");
        browser.await("dialog .plan", "ann will be able to authenticate");
        browser.press("Create user");
        String password = browser.await("dialog .secret code").getText();
        assertThat(browser.obstacles()).isEmpty();

        browser.press("Grant permissions");
        browser.type("dialog [name=topic]", "orders");
        browser.type("dialog [name=group]", "billing");
        browser.await("dialog .plan", "Allow READ on group billing for ann");
        browser.screenshot("access-recipe");
        browser.press("Grant permissions");
        browser.await(".toast", "2 ACLs created");
        assertThat(read(password)).isEqualTo("three apples");

        browser.open("/console/access?tab=why&who=ann&name=orders");
        browser.await("tr", "Allow READ on topic orders for ann");
        browser.await("tr", "does not allow this");
        browser.screenshot("access-why");

        browser.open("/console/access");
        browser.press("Actions for ann");
        browser.press("Change password");
        browser.type("dialog [name=new-password]", "another");
        browser.type("dialog [name=keep-old]", "1h");
        browser.await("dialog .plan", "The old password stays valid until");
        browser.press("Change password");
        browser.await("tr", "old password");
        browser.press("Actions for ann");
        browser.press("Show clients");
        browser.await("dialog", "The old password stays valid until");

        browser.open("/console/access");
        browser.press("Actions for ann");
        browser.press("Delete");
        browser.await("dialog .plan", "2 ACLs will be deleted");
        browser.await("dialog .plan", "API tokens and delegation tokens will be revoked");
        browser.press("Delete user");
        browser.await(".toast", "ann deleted");
        assertThatThrownBy(() -> read(password)).isInstanceOf(SaslAuthenticationException.class);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void whatLocksSomebodyOutSaysSoFirst() {
        browser.open("/console/access");
        browser.press("Actions for admin");
        browser.press("Delete");

        browser.await("dialog .loss", "your own user");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
        browser.press("Cancel");

        browser.open("/console/access?tab=rules");
        browser.press("Create ACL");
        browser.type("dialog [name=who]", "User:*");
        browser.await("dialog [name=permission] option[value=DENY]").click();
        browser.type("dialog [name=name]", "topic-*");
        browser.await("dialog .plan", "will lose READ on topic topic-00000");
        assertThat(browser.obstacles()).isEmpty();
        browser.press("Cancel");
    }

    @Test
    @RequiresFeature({"queues", "search"})
    void aWorkerGetsItsPermissionsFromATemplateAndTheAuditLogNamesItsQueue() {
        assertThat(send("admin", PASSWORD, "PUT", "/admin/queues/mails", "{}").status())
                .isEqualTo(200);
        send("admin", PASSWORD, "POST", "/api/v1/topics/mails/records", "{\"to\":\"ann\"}");
        browser.open("/console/access");
        browser.press("Create user");
        browser.type("dialog [name=user]", "mailer");
        browser.await("dialog .plan", "mailer will be able to authenticate");
        browser.press("Create user");
        String password = browser.await("dialog .secret code").getText();

        browser.press("Grant permissions");
        browser.click("dialog [name=recipe] option", "jobs of a queue");
        browser.type("dialog [name=queue]", "mails");
        browser.await("dialog .plan", "Allow READ on topic mails for mailer");
        browser.screenshot("access-worker");
        browser.press("Grant permissions");

        browser.await(".toast", "2 ACLs created");
        assertThat(send("mailer", password, "GET", "/admin/queues/mails", "").body())
                .contains("waiting");
        Await.until(
                "the worker gets the job",
                () -> send("mailer", password, "POST", "/api/v1/topics/mails/queues/mails/receive", "{}")
                        .body()
                        .contains("receipt"));
        send("admin", PASSWORD, "DELETE", "/admin/queues/mails", "");
        browser.until("the deletion is in the audit log", () -> {
            browser.open("/console/audit?search=mails");
            return browser.await(".deed").getText().contains("Deleted queue mails") ? true : null;
        });
        browser.await(".deed", "Created or changed queue mails");
        browser.screenshot("audit-queue");
    }

    private static HttpProbe.Answer send(String user, String password, String method, String path, String json) {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return new HttpProbe(node.http())
                .send(method, path, "application/json", json, "Authorization", "Basic " + login);
    }

    @Test
    void everyRecipeMakesRulesThatTheNodeTakes() {
        browser.open("/console/access");

        assertThat(browser.script("""
                        const module = new URL('lib/rules.js', document.querySelector('script[type=module]').src);
                        const tried = async ({ name, fields, rules }) => {
                          const values = Object.fromEntries(fields.map((field) => [field.name, 'some-name']));
                          const acls = rules(values).map((rule) => ({ ...rule, principal: 'Role:of-' + name }));
                          const answer = await fetch('/admin/acls?dry_run=true', {
                            method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ acls }) });
                          const plan = await answer.json();
                          return plan.added?.length === acls.length ? '' : name + ': ' + JSON.stringify(plan);
                        };
                        return import(module).then(({ RECIPES }) => Promise.all(RECIPES.map(tried))).then((all) => all.join(''));
                        """)).isEqualTo("");
    }

    @Test
    void longListsAndStrangeNamesAreShownAsTheyAre() {
        browser.open("/console/access?tab=rules");
        browser.await(".page-head", "3,00"); // And those of ann, when they are there.
        browser.script("const box = document.querySelector('.table-box'); box.scrollTop = box.scrollHeight; return 1;");
        browser.await("td", "topic topic-02999");
        assertThat(browser.all("tbody tr").size()).isLessThan(100);

        browser.script("document.querySelector('td a').click(); return 1;"); // Its middle is beyond the column.
        browser.await(".chip", "Principal: Bob \"<b>O'Hara</b>\"");
        browser.type(".search input", "00042");
        browser.await(".page-head", "1 ACL");
        browser.open("/console/access");
        browser.await("td a", STRANGE);
    }

    @Test
    void aQuotaTakesUnitsAndNothingElseIsSavedForIt() {
        browser.open("/console/access?tab=quotas");
        browser.press("Set quota");
        browser.type("dialog [name=user]", "busy");
        browser.type("dialog [name=producer_byte_rate]", "1 potato");
        browser.await("dialog small.wrong", "Enter a size");

        browser.type("dialog [name=producer_byte_rate]", "1MB");

        browser.await("dialog .plan li", "Produce rate 1 MB/s");
        browser.press("Save");
        browser.await("td", "Produce rate 1 MB/s");
    }

    @Test
    void everyPartWorksInBothThemesAndOnAPhone() {
        for (String part : List.of("users", "roles", "rules", "why&who=admin&name=orders", "quotas")) {
            browser.open("/console/access?tab=" + part);
            browser.awaitNo(".spin");
            assertThat(browser.obstacles()).as(part).isEmpty();
            browser.prefer("dark");
            assertThat(browser.faintTexts()).as(part).isEmpty();
            browser.screenshot("access-" + part.replaceAll("&.*", ""));
            browser.prefer("light");
            browser.widen(390);
            assertThat(browser.script("return document.documentElement.scrollWidth"))
                    .as(part)
                    .isEqualTo(390L);
            browser.widen(1280);
        }
    }

    @Test
    void warnsThatANewUserWouldBeASuperUser() {
        browser.open("/console/access");
        browser.press("Create user");
        browser.type("dialog [name=user]", "ANONYMOUS");

        browser.await("dialog .plan", "every permission, because super.users lists this name");
    }
}
