package io.millrace.feature.queues.dlq;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.MirrorAdmission;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.metadata.topic.TopicNames;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Records the sources of an automatic DLQ before a mirror appends their records, which can arrive ahead of its configs. Stateless. */
public record MirroredDlqAdmission(ClusterView cluster, SourceRecorder sources) implements MirrorAdmission {
    /** The DLQ headers follow those of the original, which can be too many to decode. */
    private static final int MAX_HEADERS = 100;

    @Override
    public Future<Outcome<TopicId>> admit(TopicId topicId, ByteBuffer batches) {
        Optional<TopicRegistration> dlq = cluster.image().topic(topicId).filter(sources::isAutomatic);
        if (dlq.isEmpty() || !batches.hasRemaining()) {
            return IMMEDIATE.admit(topicId, batches);
        }
        try {
            return sources.admit(dlq.get(), sourcesIn(batches)).map(outcome -> outcome.map(TopicRegistration::id));
        } catch (CorruptRecordException corrupt) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.STORAGE_ERROR, "Failed to read the sources of DLQ records: " + corrupt.getMessage()));
        }
    }

    private static List<String> sourcesIn(ByteBuffer batches) throws CorruptRecordException {
        Set<String> entries = new HashSet<>();
        try (LogCursor cursor = LogCursor.over(batches.duplicate(), 0)) {
            while (cursor.next()) {
                DeadLetterHeaders.read(cursor.record().lastHeaders(MAX_HEADERS))
                        .filter(headers -> TopicNames.validationError(
                                        headers.source().topic())
                                .isEmpty())
                        .ifPresent(headers ->
                                entries.add(DlqSources.entry(headers.source().topic(), headers.sourceId())));
            }
        }
        return List.copyOf(entries);
    }
}
