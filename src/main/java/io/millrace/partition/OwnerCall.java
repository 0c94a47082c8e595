package io.millrace.partition;

import io.millrace.partition.waiting.Completion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A call to a partition's owner whose result is delivered on the calling context.
 *
 * <p>The object changes threads twice, ordered by the context hops: the owner sets the result, and the calling context
 * reads it.
 */
final class OwnerCall<T> implements PartitionCommand, Completion {
    private final Context context;
    private final Function<PartitionWriter, T> work;
    private final BiConsumer<PartitionWriter, Completion> delivery;
    private final int sizeBytes;
    private final Promise<T> promise = Promise.promise();
    private Future<T> result = Future.failedFuture("the owner has not run this call yet");

    /** Creates a call that carries {@code sizeBytes} of records. */
    OwnerCall(Context context, int sizeBytes, Function<PartitionWriter, T> work) {
        this(context, sizeBytes, work, PartitionWriter::deliver);
    }

    /** @param delivery queues the result on the owner */
    OwnerCall(
            Context context,
            int sizeBytes,
            Function<PartitionWriter, T> work,
            BiConsumer<PartitionWriter, Completion> delivery) {
        this.delivery = delivery;
        this.context = context;
        this.work = work;
        this.sizeBytes = sizeBytes;
    }

    Future<T> future() {
        return promise.future();
    }

    @Override
    public void run(PartitionWriter writer) {
        try {
            result = Future.succeededFuture(work.apply(writer));
        } catch (RuntimeException | Error broken) {
            result = Future.failedFuture(broken);
            writer.goOffline(broken);
        }
        delivery.accept(writer, this);
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void deliver() {
        result.onComplete(promise);
    }
}
