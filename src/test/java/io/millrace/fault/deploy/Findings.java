package io.millrace.fault.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.checklist.Checklist;
import io.millrace.http.json.ApiJson;
import io.millrace.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** Reads and awaits the findings of a site's production checklist. */
final class Findings {
    static final Duration PATIENCE = Duration.ofMinutes(3);

    private Findings() {}

    static void awaitFindings(Site site, String... names) {
        Await.untilAsserted(
                "the findings", PATIENCE, () -> assertThat(names(site)).contains(names));
    }

    static void awaitOnlyFinding(Site site, String name) {
        Await.untilAsserted(
                "only " + name,
                PATIENCE,
                () -> assertThat(findings(site))
                        .extracting(Checklist.Finding::name)
                        .containsOnly(name));
    }

    /** The site has no receiver for alerts, so it accepts that finding. */
    static void acceptMissingReceiver(Site site) throws Exception {
        awaitFindings(site, "no_alert_receiver");
        site.run("millrace config set --yes --all-brokers alert.muted=no_alert_receiver:");
    }

    static void awaitNoFindings(Site site) {
        Await.untilAsserted(
                "a clean check", PATIENCE, () -> assertThat(findings(site)).isEmpty());
    }

    private static List<String> names(Site site) throws Exception {
        return findings(site).stream().map(Checklist.Finding::name).toList();
    }

    static List<Checklist.Finding> findings(Site site) throws Exception {
        Await.passing(Duration.ofSeconds(1));
        String json = site.checklist();
        return ApiJson.convert(new JsonObject(json), Checklist.class).checks().stream()
                .flatMap(each -> each.findings().stream())
                .toList();
    }
}
