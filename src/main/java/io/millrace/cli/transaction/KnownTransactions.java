package io.millrace.cli.transaction;

import io.millrace.cli.client.OutageWatch;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/** Looks up transactional IDs at their coordinators. Stateless. */
final class KnownTransactions {
    private KnownTransactions() {}

    /** Returns the descriptions in the order of the IDs. Fails the command if an ID is unknown. */
    static Map<String, TransactionDescription> describe(Admin admin, OutageWatch outages, List<String> ids)
            throws InterruptedException, ExecutionException {
        ids.forEach(id -> outages.requireCoordinator(InternalTopics.TRANSACTION_STATE, id));
        var asked = admin.describeTransactions(ids);
        Map<String, TransactionDescription> described = new LinkedHashMap<>();
        for (String id : ids) {
            try {
                described.put(id, asked.description(id).get());
            } catch (ExecutionException e) {
                if (e.getCause() instanceof TransactionalIdNotFoundException) {
                    throw CommandFailure.failed("Transactional ID " + id
                            + " was not found. Run 'millrace transaction list' to list transactional IDs.");
                }
                throw e;
            }
        }
        return described;
    }
}
