package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onTransaction;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.ListTransactions.Listed;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.coordinator.transaction.service.TransactionOwners;
import io.millrace.coordinator.transaction.service.TransactionOwners.Owner;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.http.spec.Param;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists transactions with their state and, if known, their owner, and aborts them. Requests are forwarded to the
 * transaction coordinator. Thread-safe because it has no mutable state.
 */
public final class AdminTransactionResource {
    private static final String LIST_HERE = "transactions";
    private static final int TIMEOUT_MS = 10_000;

    /** The coordinator holds each attempt for half a second, so all of them fit in {@link #TIMEOUT_MS}. */
    private static final int ABORT_ATTEMPTS = 16;

    private static final Set<TransactionState> OPEN =
            Set.of(TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT);

    /** A transaction that is not open has no age. */
    static final Comparator<TransactionRow> OLDEST_FIRST = Comparator.comparing(
                    TransactionRow::ageMs, Comparator.nullsLast(Comparator.<Long>reverseOrder()))
            .thenComparing(TransactionRow::transactionalId);

    public record TransactionRow(
            String transactionalId,
            String state,
            boolean open,
            long producerId,
            int producerEpoch,
            @Nullable String clientId,
            @Nullable String clientHost,
            int coordinator,
            int timeoutMs,
            @Nullable Long startedMs,
            long updatedMs,
            @Nullable Long ageMs,
            int partitionCount) {}

    /** A broker returns only the rows up to the end of the requested page, and counts the others in a last entry. */
    private record Entry(
            @JsonUnwrapped @Nullable TransactionRow row,
            @JsonInclude(NON_DEFAULT) long omitted) {}

    record TransactionList(
            long total,
            int page,
            int pageSize,
            List<TransactionRow> transactions,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    public record TransactionDetails(@JsonUnwrapped TransactionRow row, List<NamedPartition> partitions) {}

    record AbortPlan(
            boolean dryRun,
            String effect,
            TransactionDetails transaction,
            @Doc(PlanId.FIELD) String planId) {}

    private final TransactionService transactions;
    private final TransactionOwners owners;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final Clock clock;
    private final int nodeId;

    /**
     * Creates the resource.
     *
     * @param transactions rejects aborts if the broker's HTTP API is read-only
     */
    public AdminTransactionResource(
            TransactionService transactions,
            TransactionOwners owners,
            CoordinatorLookup coordinators,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            Clock clock,
            int nodeId) {
        this.transactions = transactions;
        this.owners = owners;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        this.nodes = nodes;
        this.clock = clock;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serve(LIST_HERE, this::listHere);
        routes.get(
                        "/admin/transactions",
                        CHECKED_BY_RESOURCE,
                        "Lists transactional IDs with their state, age and owner")
                .query(Page.QUERY)
                .query(Param.text("state", "State to filter by. Defaults to all states"))
                .handle(TransactionList.class, this::list);
        routes.get(
                        "/admin/transactions/{id}",
                        onTransaction(DESCRIBE),
                        "Describes the transaction of a transactional ID")
                .via(local -> byCoordinator("transaction", local))
                .handle(TransactionDetails.class, this::describe);
        routes.post(
                        "/admin/transactions/{id}/abort",
                        onTransaction(WRITE),
                        "Aborts an open transaction and fences its producer")
                .query(PlanId.PARAMETER)
                .destructive()
                .via(local -> byCoordinator("transaction-abort", local))
                .handle(AbortPlan.class, this::abort);
    }

    private ApiHandler byCoordinator(String name, ApiHandler handler) {
        return forwarded.byOwner(
                name,
                request -> Future.succeededFuture(
                        Problems.valueOf(coordinators.ofKnownTransaction(request.pathParameter("id")))
                                .nodeId()),
                TIMEOUT_MS,
                handler);
    }

    /** Lists transactions, oldest first. {@code state} is all, open, or the name of a state. */
    private Future<TransactionList> list(ApiRequest request) {
        Page page = Page.of(request);
        states(request);
        return nodes.queryLeaders(LIST_HERE, request, InternalTopics.TRANSACTION_STATE)
                .map(responses -> {
                    List<Entry> entries = responses.as(Entry.class);
                    List<TransactionRow> found = entries.stream()
                            .filter(entry -> entry.omitted() == 0)
                            .map(entry -> Objects.requireNonNull(entry.row()))
                            .filter(row -> isWanted(row.transactionalId(), page, request.permissions()))
                            .sorted(OLDEST_FIRST)
                            .toList();
                    long total = found.size()
                            + entries.stream().mapToLong(Entry::omitted).sum();
                    return new TransactionList(
                            total, page.number(), page.size(), page.of(found), responses.unresponsive());
                });
    }

    private static boolean isWanted(String id, Page page, CallerPermissions callerPermissions) {
        return page.matches(id) && callerPermissions.canSee(ResourceKind.TRANSACTIONAL_ID, id);
    }

    private static Set<TransactionState> states(ApiRequest request) {
        String name = request.queryParameter("state").orElse("all");
        if (name.equals("all")) {
            return Set.of();
        }
        if (name.equals("open")) {
            return OPEN;
        }
        return Set.of(TransactionState.ofLabel(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "Invalid parameter state=" + name
                                + ". Valid values: all, open, or a transaction state such as Ongoing.")));
    }

    private Future<List<Entry>> listHere(ApiRequest request) {
        Page page = Page.of(request);
        CallerPermissions permissions = request.permissions();
        return transactions
                .list(new ListTransactions(
                        states(request),
                        Set.of(),
                        -1,
                        Optional.empty(),
                        id -> isWanted(id, page, permissions),
                        page.end()))
                .compose(outcome -> {
                    ListTransactions.Reply reply = Problems.valueOf(outcome);
                    List<Listed> listed = reply.transactions();
                    return owners.of(
                                    listed.stream().map(Listed::transactionalId).toList())
                            .map(known -> entries(reply, known, permissions));
                });
    }

    private List<Entry> entries(ListTransactions.Reply reply, Map<String, Owner> known, CallerPermissions permissions) {
        List<Entry> entries = new ArrayList<>();
        long nowMs = clock.nowMs(); // All rows use the same current time, so that ages sort like start times.
        for (Listed listed : reply.transactions()) {
            entries.add(new Entry(row(listed.transactionalId(), listed.transaction(), known, permissions, nowMs), 0));
        }
        if (reply.omitted() > 0) {
            entries.add(new Entry(null, reply.omitted()));
        }
        return entries;
    }

    private TransactionRow row(
            String id,
            Transaction transaction,
            Map<String, Owner> known,
            CallerPermissions callerPermissions,
            long nowMs) {
        boolean open = OPEN.contains(transaction.state());
        Optional<Owner> owner = Optional.ofNullable(known.get(id));
        return new TransactionRow(
                id,
                transaction.state().label(),
                open,
                transaction.producer().producerId(),
                transaction.producer().epoch(),
                owner.map(Owner::clientId).orElse(null),
                owner.map(Owner::clientHost).orElse(null),
                nodeId,
                transaction.timeoutMs(),
                open ? transaction.startedMs() : null,
                transaction.updatedMs(),
                open ? Math.max(0, nowMs - transaction.startedMs()) : null,
                partitions(transaction, callerPermissions).size());
    }

    private static List<NamedPartition> partitions(Transaction transaction, CallerPermissions callerPermissions) {
        return transaction.partitions().stream()
                .filter(partition -> callerPermissions.canSeeTopic(partition.topic()))
                .map(partition -> new NamedPartition(partition.topic(), partition.partition()))
                .toList();
    }

    private Future<TransactionDetails> describe(ApiRequest request) {
        String id = request.pathParameter("id");
        return transactions.describe(id).compose(outcome -> {
            Transaction transaction = Problems.valueOf(outcome);
            return owners.of(List.of(id))
                    .map(known -> new TransactionDetails(
                            row(id, transaction, known, request.permissions(), clock.nowMs()),
                            partitions(transaction, request.permissions())));
        });
    }

    /** Aborts a transaction by fencing its producer, as Kafka's admin clients do. */
    private Future<AbortPlan> abort(ApiRequest request) {
        boolean dryRun = request.dryRun();
        return describe(request).compose(details -> {
            TransactionRow row = details.row();
            if (!row.state().equals(TransactionState.ONGOING.label())) {
                throw new RequestRejectedException(
                        ProblemCode.ILLEGAL_STATE,
                        "Transactional ID '" + row.transactionalId()
                                + "' has no open transaction to abort. Its state is " + row.state()
                                + ".");
            }
            AbortPlan plan = new AbortPlan(
                    dryRun,
                    "The producer is fenced, and the transaction is aborted unless the producer commits it first.",
                    details,
                    PlanId.verify(
                            request,
                            "the transaction of " + row.transactionalId(),
                            row.producerId(),
                            row.producerEpoch(),
                            String.valueOf(row.startedMs())));
            return dryRun
                    ? Future.succeededFuture(plan)
                    : untilCompleted(
                                    () -> transactions.initProducer(
                                            row.transactionalId(), row.timeoutMs(), Optional.empty()),
                                    ABORT_ATTEMPTS)
                            .map(Problems::valueOf)
                            .map(plan);
        });
    }

    /** Repeats a request while the coordinator is still writing the markers of a transaction. */
    static <T> Future<Outcome<T>> untilCompleted(Supplier<Future<Outcome<T>>> request, int attempts) {
        return request.get()
                .compose(outcome -> attempts > 1
                                && outcome instanceof Outcome.Refused<T> refused
                                && refused.error().reason() == Reason.CONCURRENT_TRANSACTIONS
                        ? untilCompleted(request, attempts - 1)
                        : Future.succeededFuture(outcome));
    }
}
