package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.http.dlq.DeadLetterScan.Page;
import io.vertx.core.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets a scan read its next page while the previous one is written. The writes run one at a time, in order. Confined to the scan's context. */
final class ReadAhead {
    private final Function<Page, Future<?>> write;
    private final BooleanSupplier isExpired;
    private @Nullable Future<?> lastWrite;

    /** @param isExpired whether a page that was read ahead is left to the next request */
    ReadAhead(Function<Page, Future<?>> write, BooleanSupplier isExpired) {
        this.write = write;
        this.isExpired = isExpired;
    }

    /** Runs a scan such as {@link DeadLetterScan#run}. The result also waits for the last write, and fails if a write has failed. */
    Future<Boolean> run(Function<Function<Page, Future<Boolean>>, Future<Boolean>> scan) {
        Future<Boolean> scanned = scan.apply(this::take);
        return scanned.transform(ended -> lastWrite == null ? scanned : lastWrite.compose(written -> scanned));
    }

    private Future<Boolean> take(Page page) {
        return lastWrite == null
                ? start(page)
                : lastWrite.compose(written -> isExpired.getAsBoolean() ? Future.succeededFuture(false) : start(page));
    }

    /** The memory of a large record is only accounted for until the scan continues. */
    private Future<Boolean> start(Page page) {
        lastWrite = write.apply(page);
        return page.hasLargeRecord() ? lastWrite.map(true) : Future.succeededFuture(true);
    }
}
