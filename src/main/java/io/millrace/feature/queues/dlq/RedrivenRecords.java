package io.millrace.feature.queues.dlq;

import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the DLQ records that were redriven in place. The DLQ keeps them until their group has finished the original. */
public interface RedrivenRecords {
    /** The content of a DLQ record. */
    record Copy(
            DeadLetterHeaders.Parsed headers,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value) {}

    /** Passes those that have content to an action, one chunk after another. The action must not keep them. */
    Future<Void> forEach(String dlqName, Function<List<Copy>, Future<?>> action);
}
