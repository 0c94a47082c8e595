package io.millrace.feature.queues.http.dlq;

import io.millrace.coordinator.group.command.AlterSharedTopics;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Registers {@link DeadLetterLedger#GROUP} with its coordinator, which may not be the broker that resolves DLQ records.
 * Thread-safe because it has no state of its own.
 */
final class LedgerGroup {
    private static final BrokerCall<OfTopic, None> SHARE =
            BrokerCall.of("letter-ledger", OfTopic.class, None.class).inPath("topic");
    private static final int TIMEOUT_MS = 10_000;

    private final GroupService groups;
    private final ClusterView cluster;
    private final ForwardedRequests forwarded;
    private final CoordinatorLookup coordinators;

    LedgerGroup(GroupService groups, ClusterView cluster, ForwardedRequests forwarded, CoordinatorLookup coordinators) {
        this.groups = groups.internal();
        this.cluster = cluster;
        this.forwarded = forwarded;
        this.coordinators = coordinators;
        forwarded.register(SHARE, (call, caller) -> shareHere(call.topic()));
    }

    /** Adds a topic to the share group. */
    Future<Void> share(TopicRegistration topic) {
        return coordinators
                .ofGroup(DeadLetterLedger.GROUP)
                .map(Problems::valueOf)
                .compose(owner -> forwarded
                        .call(owner.nodeId(), SHARE, new OfTopic(topic.name()), TIMEOUT_MS)
                        .recover(failure -> Future.failedFuture(new RequestRejectedException(
                                ProblemCode.RETRIABLE,
                                "Failed to store the resolved DLQ records in group " + DeadLetterLedger.GROUP + ": "
                                        + failure.getMessage()))))
                .mapEmpty();
    }

    private Future<None> shareHere(String name) {
        TopicRegistration topic = cluster.image()
                .topic(name)
                .orElseThrow(
                        () -> new RequestRejectedException(ProblemCode.TOPIC_NOT_FOUND, "The topic has been deleted."));
        List<Integer> partitions =
                IntStream.range(0, topic.partitions().size()).boxed().toList();
        SharedTopic shared = new SharedTopic(topic.id(), topic.name(), partitions);
        return groups.submit(
                        DeadLetterLedger.GROUP,
                        new AlterSharedTopics(DeadLetterLedger.GROUP, List.of(shared), List.of()))
                .map(outcome -> {
                    Problems.valueOf(outcome);
                    return BrokerCall.NONE;
                });
    }
}
