package io.millrace.fault.deploy;

import static io.millrace.fault.deploy.Findings.PATIENCE;
import static io.millrace.fault.deploy.Findings.acceptMissingReceiver;
import static io.millrace.fault.deploy.Findings.awaitFindings;
import static io.millrace.fault.deploy.Findings.awaitNoFindings;
import static io.millrace.fault.deploy.Findings.awaitOnlyFinding;
import static io.millrace.fault.deploy.Site.example;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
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
            site.run("millrace profile use production");
            acceptMissingReceiver(site);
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
                echo changed-password | millrace user password admin --password-stdin --yes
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
}
