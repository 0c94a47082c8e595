package io.millrace.http.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.http.json.ApiJson;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AlertLedgerTest {
    private static final TopicId DLQ = new TopicId(1, 1);
    private static final long AFTER_MS = 60_000;

    private final ConditionAges steadiness = new ConditionAges();
    private ClusterState cluster = ClusterState.empty(1);
    private AlertLedger ledger = AlertLedger.empty("cluster");
    private List<Integer> responding = List.of(1, 2);
    private Set<String> deletedGroups = Set.of();
    private boolean hasQuorum = true;
    private long nowMs = 1_000_000_000;
    private int leaderEpoch;

    AlertLedgerTest() {
        register(1, State.ACTIVE);
        register(2, State.ACTIVE);
        change(new TopicCreated(new TopicRegistration(DLQ, "dlq", Map.of(), List.of(partition(2)))));
    }

    private void change(MetadataChange change) {
        cluster = cluster.apply(List.of(change));
    }

    private void register(int id, State state) {
        change(new BrokerRegistered(
                new BrokerRegistration(id, UUID.randomUUID(), 0, List.of(), Optional.empty(), state, false)));
    }

    private PartitionRegistration partition(int leader) {
        return new PartitionRegistration(0, leader, leaderEpoch++, leaderEpoch, List.of(1, 2), List.of(1, 2));
    }

    private void elect(int leader) {
        change(new PartitionChanged(DLQ, partition(leader)));
    }

    private static JsonObject alert(String kind, Object... fields) {
        JsonObject alert = Alerts.withTimestamps(Alerts.of(kind, Alerts.WARNING, "text"), 0, 0, 7);
        for (int index = 0; index < fields.length; index += 2) {
            alert.put((String) fields[index], fields[index + 1]);
        }
        return alert;
    }

    private Observation observe(JsonObject... reports) {
        return new Observation(
                List.of(reports), responding, List.of(), deletedGroups, cluster.image(), hasQuorum, AFTER_MS, nowMs);
    }

    /** Checks every five seconds, and returns the alerts that fire at the end. */
    private Set<String> run(int seconds, JsonObject... reports) {
        for (int elapsed = 0; elapsed < seconds; elapsed += 5) {
            nowMs += 5_000;
            Observation seen = observe(reports);
            steadiness.observe(seen.watcherIds(ledger), nowMs * 1_000_000);
            ledger = ledger.after(seen, id -> steadiness.ageMs(id, nowMs * 1_000_000));
        }
        return ledger.alerts().keySet();
    }

    static Stream<JsonObject> movable() {
        return Stream.of(
                alert("failed_jobs", "broker", 2, "topic", "dlq", "group", "mailers"),
                alert("dead-letters", "broker", 2, "group", "mailers"),
                alert("mirror_offsets_stalled", "broker", 2, "link", "old"),
                alert("table_missing_files", "broker", 2, "table", "dlq"),
                alert("remote_reads_stalled", "broker", 2),
                alert("of_a_future_feature", "broker", 2, "topic", "dlq"));
    }

    @ParameterizedTest
    @MethodSource("movable")
    void anAlertStaysTheSameWhenItsLeaderMoves(JsonObject alert) {
        Set<String> firing = run(60, alert);

        elect(1);

        assertThat(run(5, alert)).as("the former leader's last report").isEqualTo(firing);
        assertThat(run(80)).hasSize(1).isEqualTo(firing);
        assertThat(ledger.complete(observe())).singleElement().matches(Alerts::isStale);
        assertThat(run(30, alert.copy().put("broker", 1).put("raised_ms", nowMs)))
                .isEqualTo(firing);
        assertThat(ledger.alerts().values())
                .allMatch(entry -> entry.alert().getLong("raised_ms") == 7 && !Alerts.isStale(entry.alert()));
        assertThat(ledger.complete(observe())).isEmpty();
        assertThat(run(5)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("movable")
    void anAlertEndsOnlyAfterANewLeaderHasWatchedForLongEnough(JsonObject alert) {
        run(60, alert);

        responding = List.of(1);
        assertThat(run(3_600)).as("unresponsive").hasSize(1);
        register(2, State.FENCED);
        elect(PartitionRegistration.NO_LEADER);
        assertThat(run(3_600)).as("offline").hasSize(1);
        elect(1);
        assertThat(run(85)).hasSize(1);
        assertThat(run(15)).isEmpty();
    }

    @Test
    void aFullDiskEndsOnlyWhenItsBrokerIsBackWithoutIt() {
        run(
                5,
                alert("disk_nearly_full", "broker", 2, "path", "/a"),
                alert("disk_nearly_full", "broker", 2, "path", "/b"));

        for (State state : List.of(State.STOPPING, State.FENCED, State.STARTING)) {
            register(2, state);
            assertThat(run(3_600)).as(state.name()).hasSize(2);
        }
        register(2, State.ACTIVE);

        assertThat(run(5, alert("disk_nearly_full", "broker", 2, "path", "/b")))
                .containsExactly("disk_nearly_full:2:/b");
    }

    @Test
    void aMismatchDoesNotEndWhenTheOtherBrokerStops() {
        run(60, alert("authorizer_mismatch", "broker", 1));

        register(2, State.FENCED);

        assertThat(run(3_600)).hasSize(1);
        register(2, State.ACTIVE);
        assertThat(run(100)).isEmpty();
    }

    @Test
    void aFullDiskDoesNotEndWhenItGoesOffline() {
        run(5, alert("disk_nearly_full", "broker", 2, "path", "/a"));

        Set<String> firing = run(600, alert("log_dir_offline", "broker", 2, "path", "/a"));

        assertThat(firing).containsExactlyInAnyOrder("disk_nearly_full:2:/a", "log_dir_offline:2:/a");
    }

    @Test
    void anEventThatARestartForgetsLastsForItsTime() {
        run(5, alert("delivery-limit", "broker", 2, "group", "mailers"));

        register(2, State.ACTIVE);

        assertThat(run(3_500)).hasSize(1);
        assertThat(run(200)).isEmpty();
    }

    @Test
    void theDeliveryLimitEndsAfterARestartOnceItsDlqIsResolved() {
        change(new MetadataChange.GroupConfigChanged("mailers", Map.of("errors.deadletterqueue.topic.name", "dlq")));
        JsonObject failed = alert("failed_jobs", "broker", 2, "topic", "dlq");
        run(5, failed, alert("delivery-limit", "broker", 2, "group", "mailers"));

        register(2, State.ACTIVE);

        assertThat(run(30)).hasSize(2);
        assertThat(run(600, failed)).hasSize(2);
        assertThat(run(5)).isEmpty();
    }

    @Test
    void anEventEndsWithItsGroup() {
        run(5, alert("delivery-limit", "broker", 2, "group", "mailers"));
        register(2, State.ACTIVE);
        run(60);

        deletedGroups = Set.of("mailers");

        assertThat(run(5)).isEmpty();
    }

    @Test
    void aPendingReportKeepsAnAlertButRaisesNone() {
        JsonObject pending = Alerts.withTimestamps(alert("under_replicated"), 0, AFTER_MS, nowMs);
        assertThat(run(5, pending)).isEmpty();
        run(5, alert("under_replicated"));

        assertThat(run(5, pending)).hasSize(1);
        assertThat(ledger.complete(observe(pending))).singleElement().matches(alert -> !Alerts.isPending(alert));
    }

    @Test
    void aPartitionThatGoesOfflineIsNotInSyncAgain() {
        run(5, alert("under_min_isr"));

        elect(PartitionRegistration.NO_LEADER);

        assertThat(run(600)).hasSize(1);
        elect(1);
        assertThat(run(5)).isEmpty();
    }

    @Test
    void aBacklogAfterAFailoverIsRaisedOnlyIfItLasts() {
        run(120);
        elect(1);
        JsonObject late = alert("schedule_late", "broker", 1, "topic", "dlq", "since_ms", nowMs);

        assertThat(run(50, late)).isEmpty();
        assertThat(run(15, late)).hasSize(1);
    }

    @Test
    void theAlertOfADeletedTopicEnds() {
        run(5, alert("view_filter_failing", "broker", 2, "topic", "deleted"));

        register(2, State.ACTIVE);

        assertThat(run(5)).isEmpty();
    }

    @Test
    void theMajorityResolvesWhatAnIsolatedBrokerHasSent() {
        run(5, alert("token_expired"));
        AlertLedger majority = AlertLedger.empty("cluster").withNextVersion(nowMs);
        hasQuorum = false;
        assertThat(run(600, alert("no_quorum"))).containsExactlyInAnyOrder("no_quorum:", "token_expired:");
        AlertLedger isolated = ledger.withDelivered(
                "webhook", Map.of("no_quorum:", alert("no_quorum"), "token_expired:", alert("token_expired")));

        ledger = majority.merge(isolated);

        assertThat(ledger).isEqualTo(isolated.merge(majority));
        assertThat(ledger.deliveredTo("webhook")).containsOnlyKeys("no_quorum:");
        hasQuorum = true;
        assertThat(run(5)).isEmpty();
    }

    @Test
    void aFileIsReadWholeOrNotAtAll(@TempDir Path dir) throws IOException {
        run(5, alert("token_expired"));
        ledger = ledger.withDelivered("webhook", Map.of("token_expired:", alert("token_expired")))
                .withCommitIntervals(Map.of("flink", 300_000L), true)
                .withNextVersion(nowMs);
        byte[] bytes = ApiJson.bytes(ledger);
        Path file = Files.write(dir.resolve(LedgerReplica.FILE_NAME), bytes);

        assertThat(LedgerReplica.load(file, "cluster")).isEqualTo(ledger);
        assertThat(LedgerReplica.load(file, "another").alerts()).isEmpty();
        for (int length = 0; length < bytes.length; length++) {
            Files.write(file, Arrays.copyOf(bytes, length));
            assertThat(LedgerReplica.load(file, "cluster")).isEqualTo(AlertLedger.empty("cluster"));
        }
    }
}
