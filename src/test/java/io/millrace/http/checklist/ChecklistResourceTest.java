package io.millrace.http.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.json.ApiJson;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecklistResourceTest {
    @Test
    void findsWhatADefaultBrokerLacksExceptWhatIsMuted(@TempDir Path data) throws Exception {
        try (HttpNode broker = HttpNode.start(data)) {
            broker.http().post("/admin/alerts/mutes", "{\"alert\":\"no_audit_log\"}");

            List<Checklist.Check> checks = ApiJson.convert(
                            broker.http().get("/admin/checklist").json(), Checklist.class)
                    .checks();

            assertThat(checks.stream()
                            .flatMap(check -> check.findings().stream())
                            .map(Checklist.Finding::name))
                    .contains("no_acls", "no_backup")
                    .doesNotContain("no_tls", "no_audit_log", "default_min_isr", "random_ports");
            assertThat(checks.stream().flatMap(check -> check.muted().stream())).containsExactly("no_audit_log");
        }
    }

    @Test
    void commandsListAMuteWhoseAlertIsNotActive(@TempDir Path data) throws Exception {
        try (HttpNode broker = HttpNode.start(data)) {
            broker.http().post("/admin/alerts/mutes", "{\"alert\":\"group_stalled\",\"subject\":\"billing\"}");
            broker.http().post("/admin/alerts/mutes", "{\"alert\":\"under_replicated\",\"hours\":1}");

            for (String line : List.of("alert list", "cluster check")) {
                try (ChildProcess command =
                        InProcessCommand.run((line + " --http " + broker.http().uri()).split(" "))) {
                    command.awaitExit(Await.PATIENCE);
                    assertThat(command.stdout().lines())
                            .as(command.story())
                            .anySatisfy(row -> assertThat(row).contains("group_stalled", "billing", "permanently"))
                            .anySatisfy(row -> assertThat(row).contains("under_replicated", "until"));
                }
            }
        }
    }
}
