package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.TestFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console while a broker is dead: what it says is true, and each thing has a way on. */
@Tag("browser")
@Tag("long")
class WorstDayIT {
    private static FatJarCluster cluster = new FatJarCluster(Path.of(""), 3, Map.of());

    @BeforeAll
    static void killOne(@TempDir Path home) throws Exception {
        cluster = new FatJarCluster(home, 3, Map.of("audit.to", "topic"));
        cluster.start(1, 2, 3);
        cluster.createTopics(
                new NewTopic("copied", Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1))),
                new NewTopic("strict", Map.of(0, List.of(1, 2, 3))).configs(Map.of("min.insync.replicas", "3")),
                new NewTopic("moved", Map.of(0, List.of(1, 2))),
                new NewTopic("only-there", Map.of(0, List.of(3))));
        cluster.node(3).process().kill();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void eachPlanAndPageTellsTheTruth(@TempDir Path profile) throws Exception {
        try (BrowserSession browser = new BrowserSession(cluster.node(1).http(), profile)) {
            browser.open("/");
            assertThat(browser.await(".findings li", "only-there-0").getText())
                    .as("what is wrong has its time and its next step")
                    .contains("offline", "Recover broker 3")
                    .containsPattern("for \\d[\\d.]* (s|min)");
            assertThat(browser.all(".all-well")).isEmpty();
            assertThat(browser.await(".findings li", "strict-0").getText())
                    .contains("cannot accept acks=all writes", "Recover broker 3");
            assertThat(new HttpProbe(cluster.node(1).http())
                            .get("/admin/brokers/3/history")
                            .json()
                            .getInteger("broker"))
                    .as("others tell the past of a broker that is away")
                    .isEqualTo(3);
            assertThat(browser.all("[aria-label='Current problems'] li:has(a[href$='/brokers/3'])"))
                    .as("one outage is one row")
                    .hasSize(1);
            browser.screenshot("overview-broker-away");

            browser.press("Recover broker 3");
            browser.await(".trouble", "1 partition is offline");
            assertThat(browser.await(".trouble", "1 partition rejects acks=all writes")
                            .getText())
                    .contains("strict-0")
                    .doesNotContain("Clients can continue");
            browser.await(".trouble", "systemctl start millrace");
            browser.screenshot("broker-away");
            browser.press("Replace a lost disk");
            assertThat(browser.await(".trouble", "First, recover").getText())
                    .containsSubsequence("First, recover", "only-there-0", "Then replace", "empty data directory");
            browser.screenshot("broker-disk-lost");
            browser.press("Drain");
            browser.await("dialog .plan", "0 partitions will move");
            browser.await("dialog .plan", "The drain does not finish");
            assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
            browser.press("Cancel");

            showsTheOutageWhileItsAlertsAreMuted(browser);
            if (InstalledFeatures.contains("balancer")) {
                switchBalancer(browser);
            }
            takeBackAMove(browser);

            browser.open("/console/partitions?search=copied");
            browser.click("input[aria-label='Select copied-0']");
            browser.click("input[aria-label='Select copied-1']");
            browser.press("Reassign");
            browser.await("dialog .plan", "Replication factor 3 is larger");
            assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
            browser.type("dialog [name=replicas]", "2");
            browser.await("dialog .plan .badge.bad", "2 replicas instead of 3");
            browser.press("Cancel");

            browser.open("/console/topics/only-there?tab=partitions");
            browser.press("Empty");
            browser.await("dialog .plan .loss", "1 partition cannot be reached");
            browser.press("Cancel");

            browser.open("/console/partitions/only-there/0");
            browser.press("Reassign");
            browser.await("dialog .plan", "offline and cannot be reassigned");
            assertThat(browser.await("dialog .plan").getText()).doesNotContain("Clients switch over");
            browser.press("Cancel");
            browser.press("Recreate without its records");
            browser.await("dialog .plan", "will be permanently lost");
            browser.await("dialog .plan", "has one replica");
            if (InstalledFeatures.contains("search")) {
                assertThat(new HttpProbe(cluster.node(1).http())
                                .post("/topics/copied/send?target=only-there&dry_run=true", "")
                                .body())
                        .contains("has 1 offline partition");
            }
            browser.type("dialog [name=confirm]", "only-there-0");
            browser.press("Recreate and accept data loss");
            browser.await(".toast", "is online again");

            if (InstalledFeatures.contains("search")) {
                findElectionInAuditLog(browser);
            }

            TestFiles.removeTree(cluster.node(3).logDir());
            cluster.start(3); // It would not start with an empty disk if anything had been there alone still.
            cluster.awaitInSync("copied");
            browser.open("/");
            browser.await(".all-well");

            showsAFinishedDrain(browser);
        }
    }

    private static void showsTheOutageWhileItsAlertsAreMuted(BrowserSession browser) throws Exception {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        http.post("/admin/alerts/mutes", "{\"alert\":\"broker_not_active\",\"subject\":\"3\"}");
        for (String alert : List.of("offline_partitions", "under_min_isr", "under_replicated")) {
            http.post("/admin/alerts/mutes", "{\"alert\":\"" + alert + "\"}");
        }

        browser.open("/");
        assertThat(browser.await(".findings li", "Notifications are muted").getText())
                .contains("Broker 3 is down");
        assertThat(browser.all(".all-well")).isEmpty();
        browser.open("/console/alerts");
        assertThat(browser.await("main", "Broker 3 is down").getText()).doesNotContain("The cluster is healthy");
        browser.open("/console/checklist");
        assertThat(browser.await("[aria-label='Replicas findings']").getText())
                .contains("Broker 3 is down", "strict-0");
        browser.await("section", "Broker 3 was not checked");
        assertThat(browser.all("main .badge.good")).isEmpty();
        try (ChildProcess status = InProcessCommand.run(
                "cluster", "status", "--bootstrap-server", cluster.node(1).bootstrap())) {
            assertThat(status.awaitExit(Await.PATIENCE)).isZero();
            assertThat(status.stdout()).contains("(below min.insync.replicas): strict-0");
        }
    }

    private static void showsAFinishedDrain(BrowserSession browser) {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        http.delete("/admin/topics/strict?purge=true");
        Await.untilAsserted("broker 3 has no replicas", () -> {
            String plan = http.post("/admin/cluster/shrink", "{\"brokers\":[3],\"reduce_replicas\":true}")
                    .body();
            assertThat(http.get("/admin/partitions?broker=3").json().getInteger("total"))
                    .as(plan)
                    .isZero();
        });
        http.post("/admin/brokers/3/drain", "");

        browser.open("/console/brokers/3");
        browser.await(".page-head .badge", "drained");
        browser.await("main", "The drain has finished");
    }

    private static void switchBalancer(BrowserSession browser) {
        browser.open("/console/brokers");
        browser.await(".balancer", "not replaced while balance=off");
        browser.screenshot("balancer-off");
        browser.press("Required moves");
        browser.await("dialog .plan", "dead brokers");
        browser.screenshot("balancer-switch");
        browser.press("Apply");
        browser.await("[aria-label='Balancer mode'] [aria-pressed=true]", "Required moves");
    }

    /** The page searches the audit topic. */
    private static void findElectionInAuditLog(BrowserSession browser) {
        browser.until("the election is not in the audit log", () -> {
            browser.open("/console/audit"); // Events are written asynchronously.
            browser.awaitNo(".spin");
            return browser.await("main").getText().contains("Elected leaders") ? true : null;
        });
        browser.await("td", "only-there-0");
        browser.await("td", "Muted alert broker_not_active");
        browser.screenshot("audit");
    }

    private static void takeBackAMove(BrowserSession browser) {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        String move = "{\"partitions\":[{\"topic\":\"moved\",\"partition\":0%s}]}";
        http.post("/admin/reassignments", move.formatted(",\"replicas\":[1,3]"));
        browser.open("/console/partitions/moved/0");
        browser.press("Cancel reassignment");
        browser.await("dialog .plan");
        http.post("/admin/reassignments", move.formatted(""));
        browser.press("Cancel reassignment");
        browser.await("dialog .problem", "already completed");
        browser.press("Cancel");

        http.post("/admin/reassignments", move.formatted(",\"replicas\":[1,3]"));
        browser.open("/console/partitions/moved/0");
        browser.press("Cancel reassignment");
        browser.await("dialog .plan");
        browser.press("Cancel reassignment");
        browser.await(".toast", "replicas of moved-0 remain on brokers 1, 2");
    }
}
