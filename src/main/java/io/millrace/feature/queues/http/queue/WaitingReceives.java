package io.millrace.feature.queues.http.queue;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.routing.RoutedShares;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The receive requests that wait for records on this broker. They send nothing while they wait. Instead, each queue has one watch
 * on each of its leaders, which wakes the request that has waited longest. The cost of an idle queue therefore does not depend
 * on the number of its workers. Thread-safe because the state changes only on its own context.
 */
final class WaitingReceives {
    /** How often a request is woken without a reason. It sends the queue's heartbeat, and notices new partitions. */
    private static final int MAX_WATCH_MS = 2_000;

    private static final int MAX_PAUSE_MS = 100;

    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final RoutedShares shares;
    private final Function<String, ShareConfig> configs;
    private final Map<Name, Waiters> queues = new HashMap<>();

    /** See {@link #isIdle}. */
    private final Set<QueueId> idle = ConcurrentHashMap.newKeySet();

    private record Name(String groupId, String topic) {}

    /**
     * Tells a request to fetch from a leader. No other request is woken for that leader until {@code handled} completes.
     *
     * @param handled the request completes it with the result of its fetch
     */
    record Wakeup(int leader, Promise<Result> handled) {}

    enum Result {
        /** The request has ended or found offsets, so the leader may have more records. */
        PROGRESS,
        EMPTY,
        /** A partition failed or has reached a bound. The request waits again. */
        ERROR
    }

    WaitingReceives(Vertx vertx, Clock clock, RoutedShares shares, Function<String, ShareConfig> configs) {
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.clock = clock;
        this.shares = shares;
        this.configs = configs;
    }

    /** Returns whether the latest fetch from each leader found the queue empty, and no watch has reported anything since. */
    boolean isIdle(QueueId queue) {
        return idle.contains(queue);
    }

    /** Completes the promise when it is the request's turn. The request stops waiting by completing the promise itself. */
    void add(QueueId queue, Promise<Optional<Wakeup>> request) {
        Name name = new Name(queue.groupId(), queue.topic());
        context.runOnContext(added -> {
            Waiters waiters = queues.computeIfAbsent(name, absent -> new Waiters(name, queue));
            waiters.add(queue, request);
            request.future().onComplete(done -> context.runOnContext(ended -> waiters.requests.remove(request)));
        });
    }

    /** The requests of one queue. It is removed when its last watch ends. */
    private final class Waiters {
        private final Name name;
        private final Set<Promise<Optional<Wakeup>>> requests = new LinkedHashSet<>();
        private final Set<Integer> watchedLeaders = new HashSet<>();
        private final Set<Integer> emptyLeaders = new HashSet<>();
        private QueueId queue;

        Waiters(Name name, QueueId queue) {
            this.name = name;
            this.queue = queue;
        }

        void add(QueueId current, Promise<Optional<Wakeup>> request) {
            if (!current.equals(queue)) {
                emptyLeaders.clear();
                idle.remove(queue);
            }
            queue = current;
            requests.add(request);
            watchAllLeaders();
        }

        private void watchAllLeaders() {
            for (int leader : shares.byLeader(queue.partitions()).keySet()) {
                if (watchedLeaders.add(leader)) {
                    setEmpty(leader, false);
                    watch(leader, 0);
                }
            }
        }

        /**
         * A watch can end at once although a fetch finds nothing, for example because the fetch fails. Such rounds are repeated with
         * a growing backoff.
         */
        private void watch(int leader, long backoffMs) {
            List<PartitionId> partitions = shares.byLeader(queue.partitions()).get(leader);
            if (requests.isEmpty() || partitions == null) {
                unwatch(leader);
                return;
            }
            long beganMs = clock.monotonicMs();
            int waitMs = Math.min(MAX_WATCH_MS, configs.apply(name.groupId()).heartbeatIntervalMs());
            // The woken request gets the leader's errors from its own fetch.
            shares.awaitRecords(name.groupId(), partitions, waitMs)
                    .transform(ended -> wakeOne(leader))
                    .onSuccess(result -> context.runOnContext(handled -> {
                        setEmpty(leader, result == Result.EMPTY);
                        long pauseMs = beganMs + backoffMs - clock.monotonicMs();
                        if (result == Result.PROGRESS || pauseMs < -MAX_PAUSE_MS) {
                            watch(leader, 0);
                        } else {
                            // Even the first pause is needed: the queue's only request has yet to wait again.
                            vertx.setTimer(Math.max(1, pauseMs), due -> watch(leader, longer(backoffMs)));
                        }
                    }));
        }

        private void setEmpty(int leader, boolean empty) {
            if (!empty) {
                emptyLeaders.remove(leader);
                idle.remove(queue);
            } else if (emptyLeaders.add(leader) && emptyLeaders.equals(watchedLeaders)) {
                idle.add(queue);
            }
        }

        private void unwatch(int leader) {
            watchedLeaders.remove(leader);
            setEmpty(leader, false);
            if (!requests.isEmpty()) {
                watchAllLeaders();
            } else if (watchedLeaders.isEmpty()) {
                queues.remove(name, this);
            }
        }

        private Future<Result> wakeOne(int leader) {
            Wakeup wakeup = new Wakeup(leader, Promise.promise());
            context.runOnContext(woken -> {
                setEmpty(leader, false);
                boolean taken = false;
                while (!taken && !requests.isEmpty()) {
                    Promise<Optional<Wakeup>> first = requests.iterator().next();
                    requests.remove(first);
                    taken = first.tryComplete(Optional.of(wakeup));
                }
                if (!taken) {
                    wakeup.handled().complete(Result.PROGRESS);
                }
            });
            return wakeup.handled().future();
        }
    }

    private static long longer(long backoffMs) {
        return Math.min(MAX_PAUSE_MS, 2 * backoffMs + 1);
    }
}
