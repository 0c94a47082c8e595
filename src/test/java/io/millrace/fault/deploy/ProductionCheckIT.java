package io.millrace.fault.deploy;

import static io.millrace.fault.deploy.Findings.PATIENCE;
import static io.millrace.fault.deploy.Findings.acceptMissingReceiver;
import static io.millrace.fault.deploy.Findings.awaitFindings;
import static io.millrace.fault.deploy.Findings.awaitNoFindings;
import static io.millrace.fault.deploy.Findings.findings;
import static io.millrace.fault.deploy.Site.example;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.clock.ClockShift;
import io.millrace.http.checklist.Checklist;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.SmallDisk;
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

/** Makes each mistake that {@code cluster check} reports, in a cluster that was set up as the manual shows. */
@Tag("fault")
@Tag("root")
@Tag("programs")
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ProductionCheckIT {
    private static final Pattern COMMAND = Pattern.compile("'(millrace [^']+)'");

    private final Path home;

    ProductionCheckIT(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void theCheckFindsEveryMistakeAndItsCommandsFixThem() throws Exception {
        try (Site site = new Site(home)) {
            site.run(example("cluster init mr1") + "\nmillrace profile use production");
            site.install(1, 2, 3);
            site.poll(1);
            acceptMissingReceiver(site);
            awaitNoFindings(site);

            findsAndFixesUnsafeSettings(site);
            findsABadMachine(site);
        }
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
                            + " --set authorizer.class.name=none --set audit.to= --set http.tls=false"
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
}
