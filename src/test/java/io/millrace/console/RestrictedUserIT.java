package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.InstalledFeatures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** The console for somebody who may read one topic and one group: each page works, or says which right is missing. */
@Tag("browser")
@Tag("long")
class RestrictedUserIT {
    private static final String PASSWORD = "looks-at-orders";

    private static final List<String> PAGES = List.of(
            "/",
            "/console/topics",
            "/console/topics/orders",
            "/console/topics/orders?tab=groups",
            "/console/topics/orders?tab=settings",
            "/console/topics/salaries",
            "/console/messages",
            "/console/messages/salaries",
            "/console/partitions",
            "/console/partitions?state=hot",
            "/console/partitions/orders/0",
            "/console/groups",
            "/console/groups/billing",
            "/console/clients",
            "/console/topic-activity",
            "/console/transactions",
            "/console/subjects",
            "/console/tables",
            "/console/queues",
            "/console/dead-letters",
            "/console/brokers",
            "/console/brokers/1",
            "/console/brokers/1?tab=settings",
            "/console/access",
            "/console/access?tab=rules",
            "/console/access?tab=quotas",
            "/console/alerts");

    /** A missing right, or that there is nothing: what may not be seen is not there. */
    private static final Pattern SAYS_WHY =
            Pattern.compile("User:ann is not authorized to [A-Z_]+ |It does not exist|' does not exist|” not found");

    private static FatJarNode node = new FatJarNode(Path.of(""), Map.of());

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = new FatJarNode(
                home,
                Map.of(
                        "http.login", "true",
                        "group.alert.check.interval.ms", "500",
                        "group.alert.ownerless.ms", "500",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS"));
        node.start();
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD)))
                    .all()
                    .get();
            admin.createTopics(List.of(
                            new NewTopic("orders", 2, (short) 1),
                            new NewTopic("salaries", 1, (short) 1),
                            new NewTopic("cards", 1, (short) 1).configs(Map.of("masked.fields", "value.number"))))
                    .all()
                    .get();
            admin.createAcls(List.of(
                            may(ResourceType.TOPIC, "orders"),
                            may(ResourceType.GROUP, "billing"),
                            may(ResourceType.TOPIC, "masked:cards"),
                            new AclBinding(
                                    new ResourcePattern(ResourceType.TOPIC, "cards", PatternType.LITERAL),
                                    new AccessControlEntry(
                                            "User:ann", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", 0, "key", "three apples"))
                    .get();
            producer.send(new ProducerRecord<>("cards", "key", "{\"number\":4111,\"kind\":\"visa\"}"))
                    .get();
        }
    }

    /** To the same one; logins of browsers end with that. */
    private static void changePassword() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD)))
                    .all()
                    .get();
        }
    }

    private static void leaveAGroupBehindForOneWhoMayOnlyLook() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                            new AccessControlEntry("User:ann", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
    }

    private static AclBinding may(ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void eachPageWorksOrSaysWhichRightIsMissing(@TempDir Path profile) throws Exception {
        try (BrowserSession browser = new BrowserSession(node.http(), profile)) {
            browser.open("/");
            browser.type("input[name=username]", "ann");
            browser.type("input[name=password]", PASSWORD);
            browser.press("Sign in");
            browser.await(".connection", "no live metrics");
            browser.await("main", "orders");
            assertThat(browser.address()).as("what there is to see").isEqualTo("/console/topics");
            assertThat(browser.all("main [role=alert]")).isEmpty();
            for (String page : PAGES) {
                if (!InstalledFeatures.servesPage(page)) {
                    continue;
                }
                browser.open(page);
                browser.awaitNo(".spin");
                String shown = browser.await("main").getText();
                assertThat(shown).as(page).isNotBlank();
                assertThat(shown.contains("salaries")).as(page).isEqualTo(page.contains("salaries"));
                assertThat(browser.all("main [role=alert]"))
                        .as(page)
                        .allMatch(alert -> SAYS_WHY.matcher(alert.getText()).find(), "says why");
            }
            browser.open("/console/topics/orders");
            browser.until("the right that is missing is not said", () -> {
                String why = browser.await("button.danger").getAttribute("title");
                return String.valueOf(why).contains("DELETE permission on topic orders") ? true : null;
            });
            assertThat(browser.all(".nav a").stream().map(WebElement::getText))
                    .as("only pages that show something")
                    .contains("Topics", "Messages")
                    .doesNotContain("Brokers", "Access", "Alerts", "Overview");
            browser.open("/console/topics");
            browser.await("main", "orders");
            if (InstalledFeatures.contains("search")) {
                browser.open("/console/messages/orders");
                browser.await("main", "three apples");
                browser.open("/console/messages/cards?at=0:0");
                browser.await("main", "Some fields are masked");
                browser.await(".payload pre", "\"kind\": \"visa\"");
                assertThat(browser.await("main").getText())
                        .contains("\"number\": \"***\"")
                        .doesNotContain("4111");
                browser.screenshot("masked-message");
            }
            assertThat(browser.complaints()).isEmpty();

            leaveAGroupBehindForOneWhoMayOnlyLook();
            browser.widen(390);
            browser.open("/console/alerts");
            browser.await("td", "No member of group billing");
            browser.until("mute does not say which right is missing", () -> {
                String why = browser.await("td .menu button").getAttribute("title");
                return String.valueOf(why).contains("Requires ALTER") ? true : null;
            });
            assertThat(
                            browser.script(
                                    "return document.querySelector('td .menu button').getBoundingClientRect().right <= innerWidth"))
                    .as("the button is in sight on a phone")
                    .isEqualTo(true);
            browser.screenshot("alerts-phone");
            browser.widen(1280);

            changePassword();
            // The page that is open asks by itself, and may hear of it first.
            browser.script("document.querySelector('a[href=\"/console/topics\"]')?.click(); return 0");
            browser.await(".problem", "Your session has ended");
            String left = browser.address().contains("alerts") ? "/console/alerts" : "/console/topics";
            browser.screenshot("login-ended");
            browser.type("input[name=username]", "ann");
            browser.type("input[name=password]", PASSWORD);
            browser.press("Sign in");
            browser.await("main", left.endsWith("alerts") ? "billing" : "orders");
            assertThat(browser.address()).isEqualTo(left);
        }
    }
}
