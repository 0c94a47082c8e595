package io.millrace.feature.schedules.runtime;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.schedules.delivery.Dispatcher;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.PendingRecords;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.feature.schedules.index.ScheduleLog;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.metadata.ClusterImage;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.FetchWaiter;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a schedule partition: keeps its index current, and runs a dispatcher while this broker leads it. It
 * waits like a fetch that is never answered. Confined to the schedules' thread, except for {@link #wake}, {@link
 * #status} and the methods of {@link FetchWaiter}.
 */
final class ScheduledPartition implements FetchWaiter {
    private static final Logger log = LoggerFactory.getLogger(ScheduledPartition.class);

    /** The share of the log that is indexed before other partitions get the thread. */
    private static final int SLICE_BYTES = 128 << 10;

    /** Ends a reported postponement, and covers a clock change too brief for {@link Schedules} to notice. */
    private static final long MAX_TIMER_MS = 60_000;

    private static final long RELOAD_BACKOFF_MS = 10_000;
    private static final long PROMOTION_CHECK_MS = 1_000;

    private final ScheduleContext shared;
    private final HostedPartition hosted;
    private final ScheduleLog replica;
    private final ScheduleIndex index;
    private final AtomicBoolean woken = new AtomicBoolean();
    private @Nullable Dispatcher dispatcher;
    private int leaderEpoch;
    private long timerId = -1;
    private boolean suspended;
    private boolean closed;
    private long loadEndOffset;
    private long loadingSinceMs;
    private Optional<String> indexError = Optional.empty();
    private volatile PartitionStatus status;

    ScheduledPartition(ScheduleContext shared, HostedPartition hosted) {
        this.shared = shared;
        this.hosted = hosted;
        this.replica = new ReplicaLog(hosted);
        this.index = new ScheduleIndex(replica, shared.pages(), shared.clock()::nowMs);
        this.loadEndOffset = replica.highWatermark();
        this.loadingSinceMs = shared.clock().monotonicMs();
        this.status = new PartitionStatus(
                hosted.topicPartition(),
                false,
                true,
                loadingSinceMs,
                0,
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty());
    }

    void start() {
        hosted.holds().get(ScheduleHold.class).attach(index);
        hosted.pendingFetches().park(this);
        wake();
    }

    HostedPartition hosted() {
        return hosted;
    }

    PartitionStatus status() {
        return status;
    }

    /** Returns the pending records, unless this broker cannot answer for them. */
    Outcome<PendingRecords> pending() {
        return loadedDispatcher().map(leading -> index.pending());
    }

    Outcome<List<DueRecord>> canceledBy(Instruction.Cancel request) {
        return leaderDispatcher().flatMap(leading -> index.canceledBy(request));
    }

    ScheduleLog log() {
        return replica;
    }

    /** Returns the dispatcher, if it can cancel records. */
    Outcome<Dispatcher> leaderDispatcher() {
        return readOnlyError().<Outcome<Dispatcher>>map(Outcome.Refused::new).orElseGet(this::loadedDispatcher);
    }

    private Outcome<Dispatcher> loadedDispatcher() {
        if (dispatcher == null) {
            return Outcome.refused(
                    Reason.NOT_LEADER, "The leader of " + hosted.topicPartition() + " has changed. Retry the request.");
        }
        return isLoading()
                ? Outcome.refused(
                        Reason.OFFSET_NOT_AVAILABLE,
                        hosted.topicPartition() + " is loading its pending records. Retry the request.")
                : Outcome.done(dispatcher);
    }

    /** Stops all work. Completes when a delivery in flight has ended. */
    Future<?> close() {
        closed = true;
        hosted.pendingFetches().unpark(this);
        vertx().cancelTimer(timerId);
        index.clear();
        return resign();
    }

    void wake() {
        if (woken.compareAndSet(false, true)) {
            shared.context().runOnContext(ignored -> deliver());
        }
    }

    @Override
    public boolean onAdvanced(PartitionSnapshot before, PartitionSnapshot after) {
        boolean changed = before.highWatermark().offset()
                        != after.highWatermark().offset()
                || before.clientError().isPresent() != after.clientError().isPresent();
        return changed && onStateChanged();
    }

    @Override
    public boolean onStateChanged() {
        return woken.compareAndSet(false, true);
    }

    @Override
    public Context context() {
        return shared.context();
    }

    @Override
    public void deliver() {
        woken.set(false);
        if (closed || suspended) {
            return;
        }
        vertx().cancelTimer(timerId);
        try {
            run();
        } catch (IOException | CorruptRecordException | RuntimeException | InternalError failure) {
            // The JVM reports an I/O error in a mapped page as an InternalError.
            if (indexError.isEmpty()) {
                log.warn("{}: failed to index scheduled records, will retry", hosted.topicPartition(), failure);
            }
            indexError = Optional.of("The pending records cannot be loaded: "
                    + EmbeddedMessage.asSentence(String.valueOf(failure.getMessage())));
            reload(RELOAD_BACKOFF_MS);
        }
        publishStatus();
    }

    private void run() throws IOException, CorruptRecordException {
        boolean truncated = index.isStale();
        if (truncated || index.isAheadOfClock()) {
            log.info(
                    "{}: the {}, so its pending records are loaded again",
                    hosted.topicPartition(),
                    truncated ? "log was truncated" : "clock was set back");
            reload(1);
            return;
        }
        followLeadership();
        if (index.advance(SLICE_BYTES)) {
            wake();
        } else {
            indexError = Optional.empty();
        }
        long waitMs = poll();
        if (waitMs == 0) {
            wake();
        } else if (waitMs != Dispatcher.NO_TIMER || status.postponement().isPresent()) {
            timerId = vertx().setTimer(Math.min(waitMs, MAX_TIMER_MS), ignored -> wake());
        }
    }

    /** On a mirror topic, the source delivers the records. */
    private long poll() {
        if (dispatcher == null) {
            return Dispatcher.NO_TIMER;
        }
        return readOnlyError().isPresent() ? PROMOTION_CHECK_MS : dispatcher.poll();
    }

    private Optional<OperationError> readOnlyError() {
        ClusterImage image = shared.services().cluster().image();
        return image.topic(hosted.topicId()).flatMap(image.mirrors()::readOnlyError);
    }

    private void followLeadership() {
        PartitionSnapshot snapshot = hosted.snapshot();
        boolean leads = snapshot.clientError().isEmpty();
        if (!leads || snapshot.leaderEpoch() != leaderEpoch) {
            resign();
        }
        if (leads && dispatcher == null) {
            leaderEpoch = snapshot.leaderEpoch();
            if (!isLoading()) {
                loadingSinceMs = shared.clock().monotonicMs();
            }
            loadEndOffset = snapshot.logEnd().offset();
            dispatcher = new Dispatcher(
                    new Dispatcher.Partition(
                            hosted.topicPartition(),
                            replica,
                            index,
                            () -> hosted.log().config().schedule().deliveryTimeoutMs()),
                    new RoutedDelivery(shared, hosted, leaderEpoch),
                    shared.clock(),
                    shared.totals(),
                    this::wake);
        }
    }

    private Future<?> resign() {
        Future<?> ended = dispatcher == null ? Future.succeededFuture() : dispatcher.close();
        dispatcher = null;
        return ended;
    }

    /** The cleaner installs nothing while the index is behind it, but an installation may already be running. */
    private void reload(long delayMs) {
        if (!isLoading()) {
            loadingSinceMs = shared.clock().monotonicMs();
        }
        suspended = true;
        index.clear();
        loadEndOffset = replica.highWatermark();
        Future.join(resign(), hosted.maintenance().awaitEarlierSteps(shared.context()), vertx().timer(delayMs))
                .onComplete(waited -> shared.context().runOnContext(ignored -> {
                    suspended = false;
                    wake();
                }));
    }

    private boolean isLoading() {
        return suspended
                || index.position()
                        < Math.min(loadEndOffset, hosted.log().logEnd().offset());
    }

    private void publishStatus() {
        Optional<Dispatcher> leading = Optional.ofNullable(dispatcher);
        status = new PartitionStatus(
                hosted.topicPartition(),
                hosted.snapshot().clientError().isEmpty(),
                isLoading(),
                loadingSinceMs,
                index.pending().count(),
                isLoading()
                        ? OptionalLong.empty()
                        : index.pending().first().stream()
                                .mapToLong(DueRecord::dueMs)
                                .findFirst(),
                indexError.or(() -> leading.flatMap(Dispatcher::error)).or(this::mirrorDelay),
                leading.flatMap(Dispatcher::postponement));
    }

    /** Records are due on a mirror topic while its source is down, or the link lags. */
    private Optional<String> mirrorDelay() {
        return Optional.ofNullable(dispatcher)
                .filter(leading -> leading.isOverdueBy(PROMOTION_CHECK_MS))
                .flatMap(overdue -> readOnlyError())
                .map(error -> EmbeddedMessage.asSentence(error.message()));
    }

    private Vertx vertx() {
        return shared.context().owner();
    }
}
