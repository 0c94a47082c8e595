package io.millrace.fault.deploy;

import static io.millrace.fault.deploy.Findings.PATIENCE;
import static io.millrace.fault.deploy.Findings.acceptMissingReceiver;
import static io.millrace.fault.deploy.Findings.awaitFindings;
import static io.millrace.fault.deploy.Findings.awaitNoFindings;
import static io.millrace.fault.deploy.Findings.awaitOnlyFinding;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.clock.ClockShift;
import io.millrace.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a production setup of one machine. */
@Tag("fault")
@Tag("root")
@Tag("programs")
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SingleMachineIT {
    private final Path home;

    SingleMachineIT(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void oneMachineNeedsBackupsRenewsItsCertificateAndGrowsToThree() throws Exception {
        try (Site site = new Site(home)) {
            site.run("millrace cluster init mr1.example; millrace profile use production");
            ClockShift clock = new ClockShift(home);
            site.launch(1, "", "--data " + site.data(1), clock.environment());
            site.awaitReady(1);
            site.poll(1);
            acceptMissingReceiver(site);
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
}
