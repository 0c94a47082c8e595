package io.millrace.monitoring.clients;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The union of the metrics subscriptions that match one client. Immutable.
 *
 * @param id the subscription ID; a change makes the client request its subscription again
 * @param intervalMs the push interval
 * @param names metric name prefixes; {@code *} alone for all metrics, empty for none
 */
public record MergedMetricsSubscription(int id, int intervalMs, List<String> names) {
    private static final String INTERVAL = "interval.ms";
    private static final String ALL = "*";

    public MergedMetricsSubscription {
        names = List.copyOf(names);
    }

    /**
     * Merges the subscriptions that match a client.
     *
     * @param subscriptions the subscription configs, by name
     */
    public static MergedMetricsSubscription of(
            Map<String, Map<String, String>> subscriptions, Map<ClientLabel, String> client) {
        SortedSet<String> names = new TreeSet<>();
        int intervalMs = Integer.MAX_VALUE;
        for (Map<String, String> subscription : subscriptions.values()) {
            List<String> wanted = list(subscription.getOrDefault("metrics", ""));
            if (!wanted.isEmpty() && matches(subscription.getOrDefault("match", ""), client)) {
                names.addAll(wanted);
                intervalMs =
                        Math.min(intervalMs, Integer.parseInt(subscription.getOrDefault(INTERVAL, defaultInterval())));
            }
        }
        if (names.isEmpty()) {
            intervalMs = Integer.parseInt(defaultInterval());
        }
        List<String> all = names.contains(ALL) ? List.of(ALL) : List.copyOf(names);
        return new MergedMetricsSubscription(idOf(all, intervalMs), intervalMs, all);
    }

    private static String defaultInterval() {
        return ConfigTable.CLIENT_METRICS
                .find(INTERVAL)
                .flatMap(ConfigKey::defaultValue)
                .orElseThrow();
    }

    private static List<String> list(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** Returns whether a client matches every part of the expression. */
    private static boolean matches(String match, Map<ClientLabel, String> client) {
        return list(match).stream().allMatch(part -> {
            int equals = part.indexOf('=');
            ClientLabel label = ClientLabel.valueOf(part.substring(0, equals).toUpperCase(Locale.ROOT));
            return Pattern.matches(part.substring(equals + 1), client.getOrDefault(label, ""));
        });
    }

    private static int idOf(List<String> names, int intervalMs) {
        CRC32C crc = new CRC32C();
        crc.update((names + " " + intervalMs).getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}
