package io.millrace.coordinator.group.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewNextGroups;
import io.millrace.coordinator.group.command.ViewNextGroups.Queue;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.MonitoredGroups;
import io.millrace.coordinator.runtime.CoordinatorShard;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * One round of {@link GroupMonitor}: takes groups from the queues of the shards, a page at a time, until each queue is empty or has
 * used its budget. Confined to the watch's context.
 */
final class GroupMonitorRound {

    /** The {@linkplain GroupView#weight weight} of the groups that are held in memory at once. */
    private static final int PAGE_WEIGHT = 4_000;

    /** Idle groups get this fraction of the budget of the other queues. */
    private static final int IDLE_DIVISOR = 16;

    private final long round;
    private final int budget;
    private final List<CoordinatorShard<GroupEvent>> shards;
    private final CarryOver carryOver;
    private final MonitoredGroups monitored;
    private final Function<List<GroupView>, Future<List<GroupLag>>> lags;
    private final LagReader reader;
    private final Map<Integer, Set<Queue>> due = new HashMap<>();
    private final Map<String, PageEntry> page = new LinkedHashMap<>();
    private int pageWeight;

    /**
     * What one round passes to the next.
     *
     * @param nextShards for each queue, the index of the shard to begin with, so that no shard starves
     * @param retries by shard, the groups for which a leader did not respond. An idle group would keep that result for a long time
     */
    record CarryOver(Map<Queue, Integer> nextShards, Map<Integer, List<String>> retries) {

        CarryOver() {
            this(new EnumMap<>(Queue.class), new HashMap<>());
        }
    }

    private record PageEntry(int shard, GroupView view) {}

    /**
     * Prepares a round.
     *
     * @param lags looks up the lags of groups, and returns them in the same order
     */
    GroupMonitorRound(
            long round,
            int budget,
            List<CoordinatorShard<GroupEvent>> shards,
            CarryOver carryOver,
            MonitoredGroups monitored,
            Function<List<GroupView>, Future<List<GroupLag>>> lags,
            LagReader reader) {
        this.round = round;
        this.budget = budget;
        this.shards = shards;
        this.carryOver = carryOver;
        this.monitored = monitored;
        this.lags = lags;
        this.reader = reader;
    }

    Future<Void> run() {
        return take(Queue.ACTIVE, budget)
                .compose(done -> take(Queue.CHANGED, budget))
                .compose(done -> take(Queue.IDLE, budget / IDLE_DIVISOR))
                .compose(done -> flush());
    }

    private Future<Void> take(Queue queue, int queueBudget) {
        int first = carryOver.nextShards().getOrDefault(queue, 0);
        Future<Integer> left = Future.succeededFuture(queueBudget);
        for (int step = 0; step < shards.size(); step++) {
            int index = (first + step) % shards.size();
            left = left.compose(weight -> {
                if (weight > 0) {
                    carryOver.nextShards().put(queue, index + 1);
                }
                return take(queue, shards.get(index), weight);
            });
        }
        return left.mapEmpty();
    }

    /** Returns the budget that is left. Every shard gets one request in a round, to learn which groups are gone. */
    private Future<Integer> take(Queue queue, CoordinatorShard<GroupEvent> shard, int weightLeft) {
        int partition = shard.topicPartition().partition();
        Set<Queue> known = due.get(partition);
        if (known != null && (weightLeft <= 0 || !known.contains(queue))) {
            return Future.succeededFuture(weightLeft);
        }
        List<String> retry = known == null
                ? Objects.requireNonNullElse(carryOver.retries().remove(partition), List.of())
                : List.of();
        return shard.submit(new ViewNextGroups(round, queue, Math.min(weightLeft, PAGE_WEIGHT - pageWeight), retry))
                .compose(outcome -> {
                    int left = weightLeft - accept(partition, outcome);
                    Future<Void> room = pageWeight >= PAGE_WEIGHT ? flush() : Future.succeededFuture();
                    return room.compose(done -> take(queue, shard, left));
                });
    }

    /** Returns the weight of the groups in the response. */
    private int accept(int shard, Outcome<ViewNextGroups.Reply> outcome) {
        if (!(outcome instanceof Outcome.Done<ViewNextGroups.Reply> done)) {
            due.put(shard, Set.of());
            // A shard that is busy or loading keeps its groups. It lists them when it has been loaded.
            if (outcome.error().reason() == Reason.NOT_COORDINATOR) {
                retain(shard, Set.of());
            }
            return 0;
        }
        ViewNextGroups.Reply reply = done.value();
        due.put(shard, reply.due());
        reply.loaded().ifPresent(groupIds -> retain(shard, groupIds));
        for (String groupId : reply.removed()) {
            page.remove(groupId);
            monitored.remove(shard, groupId);
        }
        reply.groups().forEach(view -> page.put(view.groupId(), new PageEntry(shard, view)));
        int weight = reply.groups().stream().mapToInt(GroupView::weight).sum();
        pageWeight += weight;
        return weight;
    }

    private void retain(int shard, Set<String> groupIds) {
        page.values()
                .removeIf(paged -> paged.shard() == shard
                        && !groupIds.contains(paged.view().groupId()));
        monitored.retain(shard, groupIds);
    }

    private Future<Void> flush() {
        List<PageEntry> full = List.copyOf(page.values());
        page.clear();
        pageWeight = 0;
        return lags.apply(full.stream().map(PageEntry::view).toList()).map(found -> {
            for (int index = 0; index < full.size(); index++) {
                observe(full.get(index).shard(), found.get(index));
            }
            return null;
        });
    }

    private void observe(int shard, GroupLag group) {
        monitored.observe(shard, group, reader.expectsConsumers(group));
        if (reader.isIncomplete(group)) {
            carryOver.retries().computeIfAbsent(shard, _ -> new ArrayList<>()).add(group.groupId());
        }
    }
}
