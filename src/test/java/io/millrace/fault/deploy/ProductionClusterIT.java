package io.millrace.fault.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.clock.ClockShift;
import io.millrace.http.checklist.Checklist;
import io.millrace.http.json.ApiJson;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.MarkdownPage;
import io.millrace.testkit.SmallDisk;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's page on setting up a cluster. Only ssh and systemd are replaced, by {@link Site#install}. */
@Tag("fault")
@Tag("root")
@Tag("programs")
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ProductionClusterIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Pattern COMMAND = Pattern.compile("'(millrace [^']+)'");

    private final Path home;

    ProductionClusterIT(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void aNewUserSetsUpAClusterAndReplacesAndAddsMachines() throws Exception {
        try (Site site = new Site(home)) {
            site.run(example("cluster init mr1"));
            site.install(1, 2, 3);
            site.poll(3);
            awaitNoFindings(site);
            // A single check can meet a slow fsync of the test machine.
            Await.untilAsserted(
                    "a clean check",
                    PATIENCE,
                    () -> assertThat(site.run(example("cluster check"))).contains("No findings."));
            site.run(example("user create"));
            assertThat(site.run(example("kcat"))).isEqualTo("first order");

            rejectsClientsWithoutPermission(site);
            replacesAMachine(site);
            addsAMachine(site);
        }
    }

    @Test
    void theCheckFindsEveryMistakeAndItsCommandsFixThem() throws Exception {
        try (Site site = new Site(home)) {
            site.run(example("cluster init mr1") + "\nmillrace profile use production");
            site.install(1, 2, 3);
            site.poll(1);
            awaitNoFindings(site);

            findsAndFixesUnsafeSettings(site);
            findsABadMachine(site);
        }
    }

    @Test
    void oneMachineNeedsBackupsRenewsItsCertificateAndGrowsToThree() throws Exception {
        try (Site site = new Site(home)) {
            site.run("millrace cluster init mr1.example; millrace profile use production");
            ClockShift clock = new ClockShift(home);
            site.launch(1, "", "--data " + site.data(1), clock.environment());
            site.awaitReady(1);
            site.poll(1);
            site.run("millrace topic create orders -c retention.ms=-1; seq 100 | millrace produce orders");

            awaitOnlyFinding(site, "no_backup");
            site.run("millrace backup backup");
            awaitNoFindings(site);
            clock.by(Duration.ofDays(2));
            awaitOnlyFinding(site, "backup_overdue");

            renewsCertificates(site, clock);

            site.run("millrace cluster init --add mr2.example mr3.example");
            site.install(1, 2, 3);
            awaitFindings(site, "topics_few_replicas");
            site.run("millrace cluster grow --yes");
            awaitNoFindings(site);
            assertThat(site.run("millrace consume orders --from beginning")).hasLineCount(100);
        }
    }

    /** The first certificate is valid for 820 days. */
    private void renewsCertificates(Site site, ClockShift clock) throws Exception {
        String validLater = """
                for port in 9092 8080; do
                  openssl s_client -connect mr1.example:$port -CAfile production/ca.pem -verify_hostname mr1.example \\
                    -attime $(date -d '900 days' +%s) 2>&1 | grep -m 1 -o 'Verify return code: [0-9]*'
                done""";
        assertThat(site.run(validLater)).isEqualTo("Verify return code: 10\nVerify return code: 10");

        clock.by(Duration.ofDays(420));

        Await.slowlyUntil(
                "new certificates",
                PATIENCE,
                () -> site.run(validLater).equals("Verify return code: 0\nVerify return code: 0"));
    }

    private void rejectsClientsWithoutPermission(Site site) throws Exception {
        String status =
                "curl -s -o /dev/null -w '%{http_code}' --cacert production/ca.pem https://mr3.example:8080/admin/checklist";

        assertThat(site.run(status)).isEqualTo("401");
        assertThat(site.run(status + " -u shop:$(cat shop.password)")).isEqualTo("403");
        assertThat(site.run("millrace consume __millrace_audit --from beginning"))
                .contains("shop");
    }

    private void replacesAMachine(Site site) throws Exception {
        // The new machine's initial-password must not undo this.
        site.run("""
                echo changed-password | millrace user password admin --password-stdin
                sed -i 's/password="[^"]*"/password="changed-password"/' profiles/production.properties""");
        site.run("seq 1 5000 | kcat -F shop.conf -P -t orders");
        site.destroy(2);
        awaitFindings(site, "broker_not_active", "under_replicated");
        site.run("seq 5001 10000 | kcat -F shop.conf -P -t orders");

        site.run(example("--replace"));
        site.install(4);
        restartOneAtATime(site, 1, 3);

        // The profile's first address is gone now, so the quorum and the second replica need the new broker.
        site.destroy(1);
        awaitFindings(site, "broker_not_active", "under_replicated");
        try (ChildProcess check = site.attempt("millrace cluster check")) {
            assertThat(check.stdout()).as(check::story).contains("Broker 1 ", "cluster init --replace");
        }
        site.run("sed -i s/mr2/mr4/ shop.conf; seq 10001 11000 | kcat -F shop.conf -P -t orders");
        assertAllOrders(site);
        site.reconnect(1);
        site.install(1);
        awaitNoFindings(site);
    }

    private void addsAMachine(Site site) throws Exception {
        site.run("millrace cluster init --add mr5.example");
        site.install(5);
        restartOneAtATime(site, 1, 4, 3);

        site.run("millrace topic create everywhere --replication-factor 4; echo hello | millrace produce everywhere");
        awaitNoFindings(site);
        assertAllOrders(site);
    }

    /** Gives these brokers the changed list of brokers. */
    private static void restartOneAtATime(Site site, int... machines) throws Exception {
        for (int machine : machines) {
            awaitOnlyFinding(site, "configs_differ");
            site.install(machine);
        }
        awaitNoFindings(site);
    }

    /** Retries of kcat can repeat a record, because it is not idempotent. */
    private static void assertAllOrders(Site site) throws Exception {
        site.run("""
                kcat -F shop.conf -C -t orders -e | sort -u > consumed
                (echo 'first order'; seq 11000) | sort | diff - consumed""");
    }

    private void findsAndFixesUnsafeSettings(Site site) throws Exception {
        site.run("""
                millrace topic create lone --replication-factor 1 -c min.insync.replicas=1
                millrace topic create hasty -c flush.before.ack=false -c unclean.leader.election.enable=true -c min.insync.replicas=3
                millrace config set --yes --all-brokers min.insync.replicas=1 log.flush.before.ack=false unclean.leader.election.enable=true
                millrace config set --yes --broker 3 message.max.bytes=2000000""");
        String[] expected = {
            "topics_few_replicas",
            "topics_min_isr",
            "topics_need_all_replicas",
            "topics_without_fsync",
            "topics_unclean_election",
            "default_min_isr",
            "default_without_fsync",
            "default_unclean_election",
            "configs_differ"
        };
        awaitFindings(site, expected);

        for (Checklist.Finding finding : findings(site)) {
            if (!List.of(expected).contains(finding.name())) {
                continue; // Such as a slow fsync of the test machine, which must pass by itself.
            }
            List<String> commands = COMMAND.matcher(finding.fix())
                    .results()
                    .map(found -> found.group(1).replace("--broker ID", "--broker 3"))
                    .toList();
            String fix = commands.get(finding.name().equals("configs_differ") ? 1 : 0);
            site.run(fix + " --yes");
        }

        awaitNoFindings(site);
    }

    private void findsABadMachine(Site site) throws Exception {
        site.run("cc -O2 -fPIC -shared -DDELAY_NANOS=30000000L -o slow.so "
                + Path.of("src/test/c/slow_fsync.c").toAbsolutePath() + " -ldl");
        ClockShift clock = new ClockShift(home);
        clock.by(Duration.ofMinutes(10));
        Map<String, String> environment = new HashMap<>(clock.environment());
        environment.put("LD_PRELOAD", home.resolve("slow.so").toString());
        try (SmallDisk memory = SmallDisk.mount(Files.createDirectory(home.resolve("memory")), 256)) {
            site.launch(
                    3,
                    "ulimit -n 4096",
                    "--data data," + memory.root()
                            + " --set authorizer.class.name= --set audit.to= --set http.tls=false"
                            + " --set http.login=false --set replication.port=0 --set cluster.ca.mode=optional"
                            + " --set allow.everyone.if.no.acl.found=true --set default.replication.factor=1",
                    environment);
            site.awaitReady(3);

            awaitFindings(
                    site,
                    "default_few_replicas",
                    "no_tls",
                    "no_acls",
                    "allowed_without_acl",
                    "no_audit_log",
                    "open_to_clients",
                    "open_to_nodes",
                    "authorizer_mismatch",
                    "slow_fsync",
                    "log_dir_in_memory",
                    "relative_log_dir",
                    "low_file_limit",
                    "clock_offset",
                    "configs_differ",
                    "random_ports");
            try (ChildProcess check = site.attempt("millrace cluster check")) {
                assertThat(check.awaitExit(PATIENCE)).isEqualTo(1);
                assertThat(check.stdout()).contains("The clock of broker 3 is ", "ahead of", "timedatectl");
            }
            site.destroy(3);
        }
    }

    private static String example(String containing) throws Exception {
        return MarkdownPage.read(Path.of("docs/guides/deploy.md")).examples().stream()
                .map(MarkdownPage.Example::commands)
                .filter(commands -> commands.contains(containing))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitFindings(Site site, String... names) {
        Await.untilAsserted(
                "the findings", PATIENCE, () -> assertThat(names(site)).contains(names));
    }

    private static void awaitOnlyFinding(Site site, String name) {
        Await.untilAsserted(
                "only " + name,
                PATIENCE,
                () -> assertThat(findings(site))
                        .extracting(Checklist.Finding::name)
                        .containsOnly(name));
    }

    private static void awaitNoFindings(Site site) {
        Await.untilAsserted(
                "a clean check", PATIENCE, () -> assertThat(findings(site)).isEmpty());
    }

    private static List<String> names(Site site) throws Exception {
        return findings(site).stream().map(Checklist.Finding::name).toList();
    }

    private static List<Checklist.Finding> findings(Site site) throws Exception {
        Await.passing(Duration.ofSeconds(1));
        String json = site.checklist();
        return ApiJson.convert(new JsonObject(json), Checklist.class).checks().stream()
                .flatMap(each -> each.findings().stream())
                .toList();
    }
}
