package io.millrace.kafka.api.transaction;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ListTransactions (key 66), versions 0-2: lists the transactional IDs that this broker coordinates; v1 filters by
 * duration (KIP-994), v2 by an ID pattern (KIP-1152). Unknown state filters are returned in the response.
 *
 * <p>Tools conclude that a transaction is hanging if no coordinator lists its producer ID. Unlike in Kafka, a caller who may write
 * markers therefore gets an error if the transaction exists but is hidden from it.
 */
final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequestData, ListTransactionsResponseData> {
    private static final Logger LOGGER = LoggerFactory.getLogger(ListTransactionsHandler.class);

    private final TransactionService transactions;

    ListTransactionsHandler(TransactionService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Future<ListTransactionsResponseData> handle(RequestContext context, ListTransactionsRequestData request) {
        List<String> unknown = request.stateFilters().stream()
                .filter(title -> TransactionState.ofLabel(title).isEmpty())
                .toList();
        Set<TransactionState> states = request.stateFilters().stream()
                .flatMap(title -> TransactionState.ofLabel(title).stream())
                .collect(Collectors.toSet());
        ListTransactionsResponseData response = new ListTransactionsResponseData().setUnknownStateFilters(unknown);
        Optional<Pattern> ids;
        try {
            ids = Optional.ofNullable(request.transactionalIdPattern())
                    .filter(pattern -> !pattern.isEmpty())
                    .map(Pattern::compile);
        } catch (PatternSyntaxException notAPattern) {
            return Future.succeededFuture(
                    new ListTransactionsResponseData().setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code()));
        }
        if (states.isEmpty() && !unknown.isEmpty()) {
            return Future.succeededFuture(response);
        }
        // Hidden IDs must not count against the size limit. With a filter by producer ID they are few, and must be
        // detected.
        Access access = request.producerIdFilters().isEmpty() ? context.access() : Access.ALLOW_ALL;
        return transactions
                .list(new ListTransactions(
                        states,
                        new HashSet<>(request.producerIdFilters()),
                        request.durationFilter(),
                        ids,
                        id -> access.allows(DESCRIBE, TRANSACTIONAL_ID, id),
                        ListTransactions.NO_LIMIT))
                .map(outcome -> misleads(context, request, outcome)
                        ? response.setErrorCode(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code())
                        : fill(context, response, outcome));
    }

    private static boolean misleads(
            RequestContext context, ListTransactionsRequestData request, Outcome<ListTransactions.Reply> outcome) {
        return !request.producerIdFilters().isEmpty()
                && outcome instanceof Outcome.Done<ListTransactions.Reply> done
                && done.value().transactions().stream()
                        .anyMatch(listed -> !context.isAuthorized(DESCRIBE, TRANSACTIONAL_ID, listed.transactionalId()))
                && (context.access().allowsOnCluster(Operation.ALTER)
                        || context.access().allowsOnCluster(Operation.CLUSTER_ACTION));
    }

    private static ListTransactionsResponseData fill(
            RequestContext context, ListTransactionsResponseData response, Outcome<ListTransactions.Reply> outcome) {
        response.setErrorCode(ErrorCodes.of(outcome).code());
        if (outcome instanceof Outcome.Done<ListTransactions.Reply> done) {
            response.setTransactionStates(done.value().transactions().stream()
                    .filter(listed -> context.isAuthorized(DESCRIBE, TRANSACTIONAL_ID, listed.transactionalId()))
                    .map(ListTransactionsHandler::listed)
                    .toList());
        } else if (outcome instanceof Outcome.Refused<ListTransactions.Reply> refused
                && refused.error().reason() == OperationError.Reason.POLICY_VIOLATION) {
            // The response has no message field.
            LOGGER.warn(
                    "Rejected a ListTransactions request: {}", refused.error().message());
        }
        return response;
    }

    private static ListTransactionsResponseData.TransactionState listed(ListTransactions.Listed transaction) {
        return new ListTransactionsResponseData.TransactionState()
                .setTransactionalId(transaction.transactionalId())
                .setProducerId(transaction.producerId())
                .setTransactionState(transaction.state().label());
    }
}
