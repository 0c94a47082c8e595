package io.millrace.feature;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.vertx.core.Future;
import java.nio.ByteBuffer;

/** Prepares a mirror topic for records, where they affect who may read it. Thread-safe. */
@FunctionalInterface
public interface MirrorAdmission {
    MirrorAdmission IMMEDIATE = (topicId, batches) -> Future.succeededFuture(Outcome.done(topicId));

    /** Completes when the batches may be appended. It does not change them. */
    Future<Outcome<TopicId>> admit(TopicId topicId, ByteBuffer batches);
}
