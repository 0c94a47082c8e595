package io.millrace.http.admin;

import io.millrace.common.text.Amounts;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problems;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.DeletionDrain;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Describes what the deletion of a topic does to the transactions that have its records or offsets. Thread-safe because it has no mutable state. */
public final class OpenTransactions {
    private static final BrokerCall<OfTopic, List<String>> HERE =
            BrokerCall.ofList("topic-transactions", OfTopic.class, String.class);

    private final ClusterView cluster;
    private final TransactionService transactions;
    private final DeletionDrain drain;
    private final ScatterGather nodes;

    public OpenTransactions(
            ClusterView cluster, TransactionService transactions, DeletionDrain drain, ScatterGather nodes) {
        this.cluster = cluster;
        this.transactions = transactions;
        this.drain = drain;
        this.nodes = nodes;
        nodes.serve(HERE, this::here);
    }

    /** Returns the warnings for a plan. They name only the transactional IDs that the caller may see. */
    Future<List<String>> warnings(String topic, CallerPermissions caller) {
        if (cluster.image().topic(InternalTopics.TRANSACTION_STATE).isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        String effect = " will be aborted, including the records in other topics. A commit then fails.";
        return nodes.queryLeaders(HERE, new OfTopic(topic), InternalTopics.TRANSACTION_STATE)
                .map(responses -> {
                    List<String> open = responses.results();
                    List<String> visible = open.stream()
                            .filter(id -> caller.canSee(ResourceKind.TRANSACTIONAL_ID, id))
                            .sorted()
                            .toList();
                    List<String> warnings = new ArrayList<>();
                    if (!open.isEmpty()) {
                        warnings.add(Amounts.count(open.size(), "open transaction") + " on " + topic
                                + (visible.isEmpty() ? "" : " (" + Amounts.names(visible) + ")") + effect);
                    }
                    if (!responses.unresponsive().isEmpty()) {
                        warnings.add("Brokers " + responses.unresponsive()
                                + " did not list their transactions. Any that is open on " + topic + effect);
                    }
                    return warnings;
                });
    }

    private Future<List<String>> here(OfTopic query) {
        return cluster.image()
                .topic(query.topic())
                .map(drain::producersWithOffsets)
                .orElseGet(() -> Future.succeededFuture(List.of()))
                .compose(readers -> transactions
                        .list(new ListTransactions(Set.of(TransactionState.ONGOING), Set.of(), -1, Optional.empty()))
                        .map(outcome -> Problems.valueOf(outcome).transactions().stream()
                                .filter(listed -> listed.transaction().includesAny(Set.of(query.topic()))
                                        || readers.contains(listed.producerId()))
                                .map(ListTransactions.Listed::transactionalId)
                                .toList()));
    }
}
