package io.millrace.common.config.topic;

import io.millrace.common.config.key.ConfigType;
import io.millrace.common.text.Amounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Determines whether a topic config change deletes records that would otherwise be retained. Pure. */
public final class RetentionChange {
    /** The warning if retention no longer waits for whole segments. The effective values do not show this change. */
    public static final String SEGMENT_SIZE_REMOVED =
            "segment.bytes is removed: records beyond the retention limits will be deleted without waiting for their whole segment.";

    private static final Set<String> LIMITS = Set.of("retention.ms", "retention.bytes");
    private static final String POLICY = "cleanup.policy";
    private static final long NO_LIMIT = -1;

    private RetentionChange() {}

    /**
     * Returns one warning for each change that can delete records.
     *
     * @param now the current effective values
     * @param next the new values, for the changed keys only
     */
    public static List<String> dataLossWarnings(Map<String, String> now, Map<String, String> next) {
        List<String> losses = new ArrayList<>();
        next.forEach((key, value) -> {
            String before = now.getOrDefault(key, "");
            if (LIMITS.contains(key) && isSmaller(before, value)) {
                losses.add(key + " changes from " + before + " to " + value
                        + ": records beyond the new limit will be deleted.");
            }
            if (key.equals(POLICY) && adds("delete", before, value)) {
                losses.add(
                        "cleanup.policy adds delete: records beyond retention.ms and retention.bytes will be deleted.");
            }
            if (key.equals(POLICY) && adds("compact", before, value)) {
                losses.add("cleanup.policy adds compact: only the latest record for each key will be kept.");
            }
        });
        Map<String, String> then = new HashMap<>(now);
        then.putAll(next);
        if (hold(then).holdsLessThan(hold(now))) {
            losses.add("the retention hold changes from " + describe(hold(now)) + " to " + describe(hold(then))
                    + ": expired records that are no longer held will be deleted.");
        }
        if (disablesTiering(now, then)) {
            losses.add("remote.storage.enable is disabled with remote.log.delete.on.disable=true: all records that"
                    + " exist only in remote storage will be deleted. To keep them, use"
                    + " remote.log.copy.disable=true instead.");
        }
        losses.sort(null);
        return losses;
    }

    /** DescribeConfigs omits these keys unless they are set. */
    private static HoldSettings hold(Map<String, String> settings) {
        return new HoldSettings(
                HoldSettings.groupsIn(settings.getOrDefault(HoldSettings.GROUPS_KEY, "")),
                number(settings.getOrDefault(HoldSettings.MAX_BYTES_KEY, "")).orElse(HoldSettings.DEFAULT_MAX_BYTES));
    }

    private static String describe(HoldSettings hold) {
        String limit = hold.maxBytes() == Long.MAX_VALUE ? "" : " (up to " + Amounts.bytes(hold.maxBytes()) + ")";
        return hold.enabled() ? String.join(",", hold.groups()) + limit : "none";
    }

    private static boolean disablesTiering(Map<String, String> now, Map<String, String> then) {
        return isOn(now, "remote.storage.enable")
                && !isOn(then, "remote.storage.enable")
                && isOn(then, "remote.log.delete.on.disable");
    }

    private static boolean isOn(Map<String, String> settings, String key) {
        return settings.getOrDefault(key, "").strip().equalsIgnoreCase("true");
    }

    private static boolean isSmaller(String before, String after) {
        Optional<Long> old = number(before);
        Optional<Long> wanted = number(after);
        return old.isPresent() && wanted.isPresent() && isLower(wanted.get(), old.get());
    }

    /** Compares two retention limits. A negative one means no limit. */
    public static boolean isLower(long limit, long other) {
        return limit > NO_LIMIT && (other <= NO_LIMIT || limit < other);
    }

    /** Parses a value as the broker does, which rejects any other text. */
    private static Optional<Long> number(String text) {
        return ConfigType.LONG.parse(text).map(Long.class::cast);
    }

    private static boolean adds(String policy, String before, String after) {
        return List.of(after.trim().split("\\s*,\\s*")).contains(policy)
                && !List.of(before.trim().split("\\s*,\\s*")).contains(policy);
    }
}
