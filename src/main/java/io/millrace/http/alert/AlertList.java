package io.millrace.http.alert;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.ApiJson;
import io.millrace.http.json.Doc;
import io.millrace.http.json.LegacyName;
import io.millrace.http.json.OneOf;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current alerts of a cluster. */
record AlertList(
        long timeMs,
        List<Alert> alerts,

        @Doc("Alerts whose condition has not yet lasted for alert.after.ms") @LegacyName("young")
        List<Alert> pending,

        @Doc("Conditions to review that do not affect the cluster's health")
        List<Alert> notices,

        @Doc(ScatterGather.UNRESPONSIVE) @LegacyName("unanswered")
        List<Integer> unresponsiveBrokers) {

    record Alert(
            @Doc("Standard name of the alert") String name,

            @Doc("Legacy name of the alert. The metric label `kind` and the webhook label `alertname` also use it")
            String alert,

            @OneOf({Alerts.CRITICAL, Alerts.WARNING, Alerts.NOTICE})
            String severity,

            String message,
            @Doc("When the condition began") long sinceMs,
            long raisedMs,

            @LegacyName("young") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean pending,

            @Doc("IDs of the unavailable brokers that cause the alert")
            @LegacyName("waits_for")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            List<Integer> unavailableBrokers,

            @JsonUnwrapped Subject subject,
            @JsonUnwrapped @Nullable Mute mute) {

        /** Binds an alert in the form that brokers exchange. */
        static Alert of(JsonObject exchanged) {
            Alert read = ApiJson.convert(exchanged, Alert.class);
            return new Alert(
                    read.name,
                    read.alert,
                    read.severity,
                    read.message,
                    read.sinceMs,
                    read.raisedMs,
                    read.pending,
                    read.unavailableBrokers,
                    read.subject,
                    read.mute != null && read.mute.muted() ? read.mute : null);
        }
    }

    /** What an alert is about. Each kind has a few of these fields. */
    record Subject(
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer broker,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String group,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String topic,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer partition,

            @Doc("Number of affected partitions") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer partitions,

            @Doc("Log directory") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String path,

            @Doc("Mirror link") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String link,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String table,

            @Doc("Listener that uses the certificate") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String port,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long sampledRecords,

            @Doc("Most frequent keys of a hot partition, for users who may read its topic")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            List<HotKey> keys) {}

    record HotKey(
            @Nullable String key,
            @Nullable String keyBase64,
            @Doc("Whether the key is truncated") boolean keyCut,
            @Doc("Fraction of the sampled records") double share) {}

    record Mute(
            boolean muted,

            @Doc("Null if the alert is muted permanently") @Nullable
            Long mutedUntilMs) {}

    static AlertList of(AlertAggregator.Findings found) {
        return new AlertList(
                found.timeMs(),
                bind(found.alerts()),
                bind(found.pending()),
                bind(found.notices()),
                found.unresponsive());
    }

    private static List<Alert> bind(List<JsonObject> alerts) {
        return alerts.stream().map(Alert::of).toList();
    }
}
