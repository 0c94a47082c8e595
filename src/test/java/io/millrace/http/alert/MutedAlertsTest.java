package io.millrace.http.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.alert.MutedAlerts.Mute;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MutedAlertsTest {
    @Test
    void applyAnEntryThatWasStoredUnderAFormerName() {
        JsonObject stalled =
                Alerts.of("group_stalled", Alerts.WARNING, "It is stalled.").put("group", "g");

        assertThat(MutedAlerts.of(List.of("standstill:g")).of(stalled, 0)).isPresent();
        assertThat(MutedAlerts.of(List.of("group_stalled:g")).of(stalled, 0)).isPresent();
        assertThat(MutedAlerts.of(List.of("lag:g")).of(stalled, 0)).isEmpty();
    }

    private static JsonObject lagOf(String group) {
        return Alerts.of("lag", Alerts.WARNING, "It lags.").put("group", group).put("broker", 1);
    }

    @Test
    void coverTheSameAlertWhateverItsGroupIsCalled() {
        String odd = "a,b:c@d \u00e9%";
        Mute mute = new Mute("lag", odd, Optional.of(2_000L));

        MutedAlerts muted = MutedAlerts.of(List.of(mute.format()));

        assertThat(mute.format()).doesNotContain(",");
        assertThat(muted.of(lagOf(odd), 1_999)).contains(mute);
        assertThat(muted.of(lagOf(odd), 2_000)).as("its time is over").isEmpty();
        assertThat(muted.of(lagOf("other"), 1_000)).isEmpty();
    }

    @Test
    void followATopicToAnotherBroker() {
        JsonObject late = Alerts.of("schedule_late", Alerts.WARNING, "It is late.")
                .put("topic", "jobs")
                .put("broker", 2);

        assertThat(MutedAlerts.of(List.of("schedule_late:jobs")).of(late, 0)).isPresent();
        assertThat(MutedAlerts.of(List.of("schedule_late:2")).of(late, 0)).isPresent();
        assertThat(MutedAlerts.of(List.of("schedule_late:1")).of(late, 0)).isEmpty();
    }

    @Test
    void areInForceUntilTheyExpire() {
        MutedAlerts muted = MutedAlerts.of(List.of("standstill:g", "lag:g@2000", "poison:g@1000"));

        assertThat(muted.inForce(1_000))
                .containsExactly(new MuteInForce("group_stalled", "g", null), new MuteInForce("lag", "g", 2_000L));
    }

    @Test
    void takeNothingFromWhatSomebodyTypedWrongly() {
        assertThat(MutedAlerts.of(List.of("lag", "lag:x@soon", "lag:%zz", "")).mutes())
                .isEmpty();
    }
}
