package io.millrace.feature.queues.dlq;

import io.millrace.common.InternalGroups;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.metadata.controller.ConfigOperation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The DLQ that a new share group gets without any setup. The group's config names it like any other DLQ, and the
 * broker creates the topic when the first record fails. Stateless.
 */
public final class AutomaticDlq {
    private static final int MAX_NAME_CHARS = 100;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_-]{1," + MAX_NAME_CHARS + "}");

    /** A larger record is not copied, and can be redriven only while its topic retains it. */
    private static final int MAX_RECORD_BYTES = 8 << 20;

    /** The hold keeps a failed record until it is redriven or discarded. */
    static final List<ConfigOperation> TOPIC_CONFIGS = List.of(
            ConfigOperation.set(DeadLetterTopics.ENABLE, "true"),
            ConfigOperation.set("cleanup.policy", "delete"),
            ConfigOperation.set(HoldSettings.GROUPS_KEY, InternalGroups.RESOLVED_DEAD_LETTERS),
            ConfigOperation.set(HoldSettings.MAX_BYTES_KEY, HoldSettings.UNLIMITED),
            ConfigOperation.set("max.message.bytes", Integer.toString(MAX_RECORD_BYTES)));

    private AutomaticDlq() {}

    /** Returns a valid topic name for any group ID, and different names for different IDs. */
    public static String topicOf(String groupId, DeadLetterConfig config) {
        String prefix = config.namePrefix() + "queue.";
        if (PLAIN.matcher(groupId).matches()) {
            return prefix + groupId;
        }
        String start = groupId.substring(0, Math.min(groupId.length(), MAX_NAME_CHARS));
        UUID hash = UUID.nameUUIDFromBytes(groupId.getBytes(StandardCharsets.UTF_8));
        return prefix + start.replaceAll("[^A-Za-z0-9_-]", "-") + "." + Long.toHexString(hash.getMostSignificantBits());
    }

    public static boolean isUsedBy(String groupId, DeadLetterConfig config) {
        return config.topic().equals(topicOf(groupId, config));
    }
}
