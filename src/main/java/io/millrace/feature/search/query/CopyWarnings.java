package io.millrace.feature.search.query;

import io.millrace.common.config.TimestampRetention;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.service.ConfigService;
import java.util.ArrayList;
import java.util.List;

/** Describes how the target's retention and compaction will remove copied records. Owned by the connection's event loop. */
final class CopyWarnings {
    private final SendRequest request;
    private final TopicConfig source;
    private final TopicConfig target;
    private final TimestampRetention retention;
    private final long nowMs;
    private long expired;
    private long bytes;

    CopyWarnings(SendRequest request, ConfigService configs, long nowMs) {
        this.request = request;
        this.source = configs.effective(request.search().topic());
        this.target = configs.effective(request.target());
        this.retention = TimestampRetention.of(request.target().name(), target);
        this.nowMs = nowMs;
    }

    void count(Match match) {
        bytes += match.json().length;
        if (request.keepsTimestamp() && retention.hasExpired(match.timestampMs(), nowMs)) {
            expired++;
        }
    }

    private static long retentionMs(TopicConfig config) {
        return config.cleanupDelete() && config.retentionMs() >= 0 ? config.retentionMs() : Long.MAX_VALUE;
    }

    List<String> list() {
        String name = request.target().name();
        List<String> warnings = new ArrayList<>();
        if (expired > 0) {
            warnings.add(
                    "The retention of " + name + " is " + Amounts.duration(target.retentionMs()) + ", and "
                            + Amounts.count(expired, "record is", "records are")
                            + " older than that and can be deleted within minutes. Raise its retention.ms, or give the copies the current time.");
        } else if (retentionMs(target) < retentionMs(source)) {
            warnings.add("The retention of " + name + " is " + Amounts.duration(target.retentionMs())
                    + ", so the copies are kept for less time than the originals.");
        }
        int partitions = request.target().partitions().size();
        if (target.cleanupDelete() && target.retentionBytes() >= 0 && bytes > target.retentionBytes()) {
            warnings.add("The records have " + Amounts.bytes(bytes) + ", and the retention of " + name + " keeps "
                    + Amounts.bytes(target.retentionBytes()) + " in each of " + Amounts.count(partitions, "partition")
                    + ". Older records are deleted where they do not fit.");
        }
        long offline = request.target().partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .count();
        if (offline > 0) {
            warnings.add(
                    "Topic " + name + " has " + Amounts.count(offline, "offline partition")
                            + ". The copy stops at the first record for such a partition, and can be resumed when it has a leader.");
        }
        if (target.cleanupCompact() && !source.cleanupCompact()) {
            warnings.add("Topic " + name + " is compacted, so it keeps only the last record of each key.");
        }
        return warnings;
    }
}
