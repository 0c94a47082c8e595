package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.security.access.Access;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Fetches only the partitions that the client may read. Authorizes every request, because a session outlives ACL
 * changes. Stateless and thread-safe.
 */
record AuthorizedFetch(FetchService service, ClusterView cluster) {
    private static final OperationError UNAUTHORIZED = new OperationError(
            OperationError.Reason.TOPIC_NOT_ALLOWED, "The client is not authorized to read this topic.");

    /**
     * The ID of a topic that the caller may not describe is reported as unknown. A client that has already read the
     * topic in this session gets an authorization error instead: on an unknown ID, a consumer drops the topic and does
     * not rediscover it until minutes after the permission is restored.
     */
    private static final OperationError UNKNOWN =
            new OperationError(OperationError.Reason.UNKNOWN_TOPIC_ID, "The topic ID does not exist.");

    Future<List<Outcome<FetchedPartition>>> fetch(
            Access access, boolean byId, List<FetchTarget> targets, FetchCommand command) {
        if (Access.ALLOW_ALL.equals(access)) {
            return service.fetch(command);
        }
        List<PartitionRead> reads = command.reads();
        List<Optional<OperationError>> refusals = new ArrayList<>(reads.size());
        List<PartitionRead> rest = new ArrayList<>(reads.size());
        for (FetchTarget target : targets) {
            Optional<OperationError> refusal = authorizationError(access, byId, target);
            refusals.add(refusal);
            if (refusal.isEmpty()) {
                rest.add(target.read());
            }
        }
        Future<List<Outcome<FetchedPartition>>> fetched = rest.size() == reads.size()
                ? service.fetch(command)
                : rest.isEmpty()
                        ? Future.succeededFuture(List.of())
                        : service.fetch(command.withReads(rest).withoutWait());
        return fetched.map(outcomes -> {
            Iterator<Outcome<FetchedPartition>> next = outcomes.iterator();
            List<Outcome<FetchedPartition>> all = new ArrayList<>(refusals.size());
            for (int index = 0; index < refusals.size(); index++) {
                Optional<OperationError> refusal = refusals.get(index);
                all.add(
                        refusal.isEmpty()
                                ? unlessRevoked(access, byId, targets.get(index), next.next())
                                : new Outcome.Refused<>(refusal.get()));
            }
            return all;
        });
    }

    /** While a fetch waits, a DLQ can gain a source that the client may not read. */
    private Outcome<FetchedPartition> unlessRevoked(
            Access access, boolean byId, FetchTarget target, Outcome<FetchedPartition> outcome) {
        if (outcome instanceof Outcome.Done<FetchedPartition> done
                && done.value().records().sizeBytes() > 0
                && authorizationError(access, byId, target).isPresent()) {
            done.value().records().close();
            return new Outcome.Refused<>(UNAUTHORIZED);
        }
        return outcome;
    }

    /**
     * Returns the error for a partition; empty if it may be read, or if the service does not know its topic ID either.
     */
    private Optional<OperationError> authorizationError(Access access, boolean byId, FetchTarget target) {
        PartitionRead read = target.read();
        if (!byId) {
            return access.allows(READ, TOPIC, read.topic()) ? Optional.empty() : Optional.of(UNAUTHORIZED);
        }
        Optional<TopicRegistration> topic = cluster.image().topic(read.topicId());
        if (topic.isEmpty() || access.allows(READ, TOPIC, topic.get().name())) {
            return Optional.empty();
        }
        boolean known = target.wasAuthorized()
                || access.allows(DESCRIBE, TOPIC, topic.get().name());
        return Optional.of(known ? UNAUTHORIZED : UNKNOWN);
    }
}
