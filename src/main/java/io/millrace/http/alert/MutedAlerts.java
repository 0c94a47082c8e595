package io.millrace.http.alert;

import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Alerts that an operator has muted, temporarily or permanently. Immutable.
 *
 * <p>They are stored in {@code alert.muted}, so that every broker has them. An entry is {@code kind:subject}, followed
 * by {@code @} and the wall-clock expiry in milliseconds if there is one. The subject is URL-encoded because group
 * names may contain any character.
 */
record MutedAlerts(List<Mute> mutes) {
    static final String KEY = "alert.muted";

    /** The current names for those that versions before 1.0.0 stored. */
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("damaged_records", "corrupt_records"),
            Map.entry("disk_refuses_producers", "disk_rejects_producers"),
            Map.entry("disk_slows_producers", "disk_throttles_producers"),
            Map.entry("issuer_trouble", "identity_provider_error"),
            Map.entry("leaderless", "offline_partitions"),
            Map.entry("mirror_behind", "mirror_lag"),
            Map.entry("mirror_overtaken", "mirror_retention_risk"),
            Map.entry("no-owner", "unassigned_partitions"),
            Map.entry("node_silent", "broker_unresponsive"),
            Map.entry("node_unwell", "broker_unhealthy"),
            Map.entry("remote_backups_held_up", "remote_backups_stalled"),
            Map.entry("remote_copies_held_up", "remote_uploads_stalled"),
            Map.entry("remote_reads_held_up", "remote_reads_stalled"),
            Map.entry("remote_store_away", "remote_store_unavailable"),
            Map.entry("standstill", "group_stalled"),
            Map.entry("table_behind", "table_lag"),
            Map.entry("too_few_in_sync", "under_min_isr"));

    MutedAlerts {
        mutes = List.copyOf(mutes);
    }

    /** One muted alert, identified by its name and its {@link Alerts#subject}, and the expiry. Immutable. */
    record Mute(String kind, String subject, Optional<Long> untilMs) {
        boolean isExpired(long nowMs) {
            return untilMs.filter(until -> until <= nowMs).isPresent();
        }

        /** Returns whether this entry is for the alert. An earlier version may have stored it under a former name. */
        boolean isFor(String name) {
            return currentName(kind).equals(name);
        }

        /** Any alert that is not about a group can also be muted for a broker that reports it. */
        private boolean covers(JsonObject alert) {
            return subject.equals(Alerts.subject(alert))
                    || subject.equals(alert.getString("topic"))
                    || (!alert.containsKey("group")
                            && alert.containsKey("broker")
                            && subject.equals(String.valueOf(alert.getValue("broker"))));
        }

        String format() {
            return kind + ":" + URLEncoder.encode(subject, StandardCharsets.UTF_8)
                    + untilMs.map(until -> "@" + until).orElse("");
        }

        private static Optional<Mute> parse(String text) {
            int colon = text.indexOf(':');
            int at = text.indexOf('@');
            if (colon < 0) {
                return Optional.empty();
            }
            try {
                String subject = text.substring(colon + 1, at < 0 ? text.length() : at);
                return Optional.of(new Mute(
                        text.substring(0, colon),
                        URLDecoder.decode(subject, StandardCharsets.UTF_8),
                        at < 0 ? Optional.empty() : Optional.of(Long.valueOf(text.substring(at + 1)))));
            } catch (IllegalArgumentException notOurs) {
                return Optional.empty(); // A malformed, hand-written entry mutes nothing.
            }
        }
    }

    static String currentName(String stored) {
        return RENAMED.getOrDefault(stored, stored);
    }

    static MutedAlerts of(List<String> setting) {
        List<Mute> mutes = new ArrayList<>();
        setting.forEach(text -> Mute.parse(text).ifPresent(mutes::add));
        return new MutedAlerts(mutes);
    }

    /** Returns the entries that have not expired, whether or not their alerts are active. */
    List<MuteInForce> inForce(long nowMs) {
        return mutes.stream()
                .filter(mute -> !mute.isExpired(nowMs))
                .map(mute -> new MuteInForce(
                        currentName(mute.kind()), mute.subject(), mute.untilMs().orElse(null)))
                .toList();
    }

    /** Returns the alert, with {@code muted} and {@code muted_until_ms} if it is muted. */
    JsonObject mark(JsonObject alert, long nowMs) {
        return of(alert, nowMs)
                .map(mute -> alert.copy()
                        .put("muted", true)
                        .put("muted_until_ms", mute.untilMs().orElse(null)))
                .orElse(alert);
    }

    /** Returns the entry that currently mutes an alert, if any. */
    Optional<Mute> of(JsonObject alert, long nowMs) {
        return mutes.stream()
                .filter(mute -> mute.isFor(Alerts.kind(alert)))
                .filter(mute -> mute.covers(alert))
                .filter(mute -> !mute.isExpired(nowMs))
                .findFirst();
    }
}
