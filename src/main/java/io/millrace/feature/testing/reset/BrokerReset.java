package io.millrace.feature.testing.reset;

import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.testing.common.Observation;
import io.millrace.feature.testing.common.Poller;
import io.millrace.feature.testing.fault.FaultTable;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** One broker's part of a reset: its faults, and the transactions and groups that it coordinates. Thread-safe. */
public record BrokerReset(BrokerServices services, Poller poller, ResetGate gate, FaultTable faults) {
    private static final long TIMEOUT_MS = 15_000;

    /** What a broker coordinates. Immutable. */
    public record Contents(int groups, int transactions) {}

    /** The client IDs of the members that a reset has removed. Immutable. */
    public record RemovedClients(String resetId, List<String> clientIds) {}

    /** Waits for coordinators that are still loading. */
    public Future<Contents> contents() {
        return poller.until(
                        "the coordinators to load",
                        TIMEOUT_MS,
                        () -> Future.all(groupIds(), openTransactions()).map(new Observation(true, "")))
                .compose(loaded -> groupIds())
                .compose(groups -> openTransactions().map(open -> new Contents(groups.size(), open.size())));
    }

    public boolean begin(String resetId) {
        if (!gate.close(resetId)) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Another reset is in progress. Tests that reset a broker cannot run in parallel on it.");
        }
        faults.remove(id -> true);
        return true;
    }

    public boolean end(RemovedClients removed) {
        gate.open(removed.resetId(), removed.clientIds());
        return true;
    }

    /** Completes once all markers are written. A later one would go to the new topic of the same name. */
    public Future<Observation> abortTransactions() {
        return poller.until(
                "transactions to end",
                TIMEOUT_MS,
                () -> openTransactions()
                        .compose(open -> AsyncLoop.forEach(open, this::abort))
                        .compose(aborted -> openTransactions())
                        .map(open -> new Observation(open.isEmpty(), "Transactions still open: " + open.size() + ".")));
    }

    private Future<?> abort(ListTransactions.Listed open) {
        return open.state() == TransactionState.ONGOING
                ? services.transactions()
                        .initProducer(open.transactionalId(), open.transaction().timeoutMs(), Optional.empty())
                        .map(Problems::valueOf)
                : Future.succeededFuture();
    }

    public Future<RemovedClients> deleteGroups(String resetId) {
        Set<String> clientIds = ConcurrentHashMap.newKeySet();
        return poller.until(
                        "groups to be deleted",
                        TIMEOUT_MS,
                        () -> groupIds()
                                .compose(groups -> AsyncLoop.forEach(groups, group -> delete(group, clientIds)))
                                .map(new Observation(true, "")))
                .map(deleted -> new RemovedClients(resetId, List.copyOf(clientIds)));
    }

    private Future<?> delete(String groupId, Set<String> clientIds) {
        GroupService groups = services.groups().internal();
        return groups.submit(groupId, new ViewGroups(List.of(groupId))).compose(view -> {
            Problems.valueOf(view)
                    .groups()
                    .get(0)
                    .members()
                    .forEach(member -> clientIds.add(member.client().clientId()));
            return groups.submit(groupId, new DeleteGroup(groupId, true)).map(Problems::valueOf);
        });
    }

    private Future<List<String>> groupIds() {
        return services.groups()
                .list(new ListGroups(Set.of(), Set.of()))
                .map(reply -> Problems.valueOf(reply).groups().stream()
                        .map(ListGroups.ListedGroup::groupId)
                        .toList());
    }

    private Future<List<ListTransactions.Listed>> openTransactions() {
        Set<TransactionState> open =
                Set.of(TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT);
        return services.transactions()
                .list(new ListTransactions(open, Set.of(), -1, Optional.empty()))
                .map(reply -> Problems.valueOf(reply).transactions());
    }
}
