package io.millrace.http.admin;

import io.millrace.common.RecordAmount;
import io.millrace.common.config.TierSettings;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.text.Amounts;
import java.util.ArrayList;
import java.util.List;

/** The sentences of a plan about the records that a config change deletes. Pure. */
final class LossDescriptions {
    private LossDescriptions() {}

    static String ofRetention(
            String topic, RecordAmount now, long laterRecords, TopicConfig config, long checkIntervalMs) {
        String interval = Amounts.duration(checkIntervalMs);
        List<String> sentences = new ArrayList<>();
        sentences.add(
                now.records() == 0
                        ? "The next retention check deletes no records of " + topic + "."
                        : subject(topic, now) + " will be permanently deleted "
                                + (config.tier().enabled()
                                        ? "with their segments, after these are uploaded."
                                        : "within " + interval + "."));
        List<String> holds = config.retentionHoldKeys().stream()
                .filter(key -> !key.equals(TierSettings.ENABLE_KEY))
                .toList();
        if (!holds.isEmpty()) {
            sentences.add("Records that " + String.join(" or ", holds) + " holds stay until they are released.");
        }
        if (laterRecords > 0) {
            sentences.add("Also past the limit, but deleted later: " + RecordAmount.describe(laterRecords, true) + ".");
        }
        sentences.add(
                config.expiresWithinSegments()
                        ? "Any other record is deleted within " + interval
                                + " after it and all records before it are past a limit."
                        : "Any other record is deleted when its whole segment is past a limit, because "
                                + (config.tier().enabled() ? "the topic is tiered." : "segment.bytes is set."));
        if (config.expiresWithinSegments()) {
            sentences.add("Disk space returns when all records of a segment are deleted.");
        }
        return String.join(" ", sentences);
    }

    static String ofCompaction(String topic, RecordAmount amount) {
        return subject(topic, amount) + " will be compacted. Only the latest record for each key will be retained.";
    }

    static String ofRemoteStorage(String topic, RecordAmount amount) {
        return subject(topic, amount)
                + " that only remote storage holds will be permanently deleted. To keep this data, set"
                + " remote.log.copy.disable=true instead.";
    }

    private static String subject(String topic, RecordAmount amount) {
        return (amount.estimated() ? "About " : "") + Amounts.count(amount.records(), "record") + " ("
                + Amounts.bytes(amount.bytes()) + ") of " + topic;
    }
}
