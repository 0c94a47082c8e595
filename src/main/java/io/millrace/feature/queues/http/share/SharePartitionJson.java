package io.millrace.feature.queues.http.share;

import io.millrace.feature.queues.coordinator.KeyOrderingStats.BlockingKey;
import io.millrace.feature.queues.coordinator.SharePartitionStats;
import io.millrace.feature.queues.http.model.ShareLookAhead;
import io.millrace.feature.queues.http.model.SharePartitionProgress;
import io.millrace.feature.queues.partition.SharePartitionStatus;
import io.millrace.http.masking.RecordMask;
import io.millrace.http.records.RecordKeyJson;
import io.millrace.log.record.RecordKey;
import java.util.Map;
import java.util.Optional;

/** Renders the status of a share partition for one caller. Stateless. */
final class SharePartitionJson {
    private SharePartitionJson() {}

    /** @param mask what the caller may see of the topic's records, or empty for nothing */
    static SharePartitionProgress of(String topic, SharePartitionStatus status, Optional<RecordMask> mask) {
        SharePartitionStats stats = status.stats();
        long inFlight =
                stats.inFlight().values().stream().mapToLong(Long::longValue).sum();
        var consumers = stats.inFlight().entrySet().stream()
                .map(held -> new SharePartitionProgress.Consumer(
                        held.getKey(), status.clients().getOrDefault(held.getKey(), ""), held.getValue()))
                .toList();
        var attempts = stats.attempts().entrySet().stream()
                .map(count -> new SharePartitionProgress.Attempts(count.getKey(), count.getValue()))
                .toList();
        Optional<ShareLookAhead> lookAhead = status.ordering()
                .map(ordering -> new ShareLookAhead(
                        ordering.records(),
                        ordering.waiting(),
                        ordering.full(),
                        ordering.blockingKeys().stream()
                                .map(key -> blockingKey(key, status.clients(), mask))
                                .toList()));
        var activity = new SharePartitionProgress.Activity(
                stats.endOffset(),
                inFlight,
                stats.available(),
                stats.inBackoff(),
                stats.archiving(),
                inFlight == 0 ? null : status.lockLeftMs(),
                consumers,
                attempts,
                lookAhead.orElse(null));
        return new SharePartitionProgress(topic, status.partitionId().partition(), stats.startOffset(), activity, null);
    }

    private static ShareLookAhead.BlockingKey blockingKey(
            BlockingKey blocking, Map<String, String> clients, Optional<RecordMask> mask) {
        Optional<RecordKey> shown = mask.map(visible -> visible.applyToKey(blocking.key()));
        return new ShareLookAhead.BlockingKey(
                shown.map(RecordKeyJson::of).orElse(null),
                shown.map(key -> key.equals(blocking.key()) ? "full" : "masked").orElse("none"),
                blocking.offset(),
                switch (blocking.state()) {
                    case AVAILABLE -> blocking.inBackoff() ? "backoff" : "available";
                    case ACQUIRED -> "acquired";
                    case ARCHIVING -> "awaiting_dlq";
                    case ACKNOWLEDGED, ARCHIVED -> "completed";
                },
                blocking.deliveries(),
                blocking.memberId().isEmpty() ? null : blocking.memberId(),
                clients.get(blocking.memberId()),
                blocking.waiting());
    }
}
