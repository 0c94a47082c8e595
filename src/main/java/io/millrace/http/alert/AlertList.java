package io.millrace.http.alert;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.ApiJson;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The current alerts of a cluster. */
public record AlertList(
        long timeMs,
        List<Alert> alerts,

        @Doc("Alerts whose condition has not yet lasted for alert.after.ms")
        List<Alert> pending,

        @Doc("Conditions to review that do not affect the cluster's health")
        List<Alert> notices,

        @Doc("Mutes in force, including those whose alert has ended")
        List<MuteInForce> mutes,

        @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {

    public AlertList {
        mutes = Objects.requireNonNullElse(mutes, List.of()); // A broker of 1.0.0 lists none.
    }

    public record Alert(
            String name,

            @Doc("The same as `name`") String alert,

            @OneOf({Alerts.CRITICAL, Alerts.WARNING, Alerts.NOTICE})
            String severity,

            String message,
            @Doc("When the condition began") long sinceMs,
            long raisedMs,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean pending,

            @Doc("True if this is the last known state, because no broker can currently confirm or resolve the alert")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            Boolean stale,

            @Doc("IDs of the unavailable brokers that cause the alert")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            List<Integer> unavailableBrokers,

            @Doc("The `subject` of a mute that applies to this alert on whichever broker it is reported")
            String muteSubject,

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
                    Alerts.isPending(exchanged) ? true : null,
                    read.stale,
                    read.unavailableBrokers,
                    Alerts.subject(exchanged),
                    read.subject,
                    read.mute != null && read.mute.muted() ? read.mute : null);
        }
    }

    /** What an alert is about. Each kind has a few of these fields. */
    public record Subject(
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

    public record HotKey(
            @Nullable String key,
            @Nullable String keyBase64,
            @Doc("Whether the key is truncated") boolean keyTruncated,
            @Doc("Fraction of the sampled records") double share) {}

    public record Mute(
            boolean muted,

            @Doc("Null if the alert is muted permanently") @Nullable
            Long mutedUntilMs) {}

    static AlertList of(AlertAggregator.Findings found, List<MuteInForce> mutes) {
        return new AlertList(
                found.timeMs(),
                bind(found.alerts()),
                bind(found.pending()),
                bind(found.notices()),
                mutes,
                found.unresponsive());
    }

    private static List<Alert> bind(List<JsonObject> alerts) {
        return alerts.stream().map(Alert::of).toList();
    }
}
