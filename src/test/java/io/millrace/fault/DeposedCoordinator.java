package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.Fault.Remedy;
import io.millrace.fault.TransactionParts.Part;
import io.millrace.testkit.ExactlyOncePipeline.Step;
import io.millrace.testkit.WireClient;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A coordinator is cut off from the other nodes, and not from the program, until transactions go on without it. The producer must find its
 * successor; the consumer, which writes nothing, has no reason to look for one. Then the program aborts, and goes back to what is
 * committed. Stateless but for the transactions that it strikes.
 */
final class DeposedCoordinator {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    // The last versions for a single group.
    private static final int FETCH_VERSION = 7;
    private static final int FIND_VERSION = 3;

    private final WatchedTransactions load;
    private final TransactionParts parts;
    private final TransactionSteps steps;

    DeposedCoordinator(WatchedTransactions load) {
        this.load = load;
        this.parts = new TransactionParts(load);
        this.steps = new TransactionSteps(load);
    }

    /** The coordinator of the group, which is not that of the transactions. */
    Fault ofGroup() {
        return new Fault("deposed group coordinator", Duration.ZERO, SILENCE_MAX, (cluster, random) -> {
            int nodeId = parts.nodeOtherThan(parts.nodeOf(Part.COORDINATOR, random), Part.GROUP_COORDINATOR, random);
            Node deposed;
            try (Admin admin = cluster.admin()) {
                deposed = load.node(admin, nodeId);
            }
            steps.pass();
            load.at(Step.ABORTING, () -> {}); // The consumer knows the coordinator from here on.
            whileCutOff(nodeId, Step.BEGUN, () -> assertRedirectsConsumers(deposed));
            return steps::pass;
        });
    }

    /** The coordinator of the transactions, which is left with a decision that it can neither commit nor forget. */
    Fault ofTransactions() {
        return new Fault("deposed transaction coordinator", Duration.ZERO, SILENCE_MAX, (cluster, random) -> {
            whileCutOff(parts.nodeOf(Part.COORDINATOR, random), Step.OFFSETS_SENT, () -> {});
            return steps::pass;
        });
    }

    /** Transactions must go on although the cut lasts. */
    private void whileCutOff(int nodeId, Step from, Runnable check) throws Exception {
        Remedy[] mend = {() -> {}};
        try {
            load.at(from, () -> mend[0] = NetworkFaults.isolate(load.cluster(), nodeId));
            steps.pass();
            load.at(Step.ABORTING, () -> {});
            steps.pass();
            check.run();
        } finally {
            mend[0].apply();
        }
    }

    /** A consumer that is connected only to this broker must not be sent back to it. */
    private void assertRedirectsConsumers(Node node) {
        OffsetFetchRequestData all = new OffsetFetchRequestData()
                .setGroupId(load.groupId())
                .setRequireStable(true)
                .setTopics(List.of());
        try (WireClient wire = new WireClient(node.host(), node.port())) {
            var offsets = (OffsetFetchResponseData) wire.ask(ApiKeys.OFFSET_FETCH, FETCH_VERSION, all);
            var coordinator = (FindCoordinatorResponseData) wire.ask(
                    ApiKeys.FIND_COORDINATOR, FIND_VERSION, new FindCoordinatorRequestData().setKey(load.groupId()));
            assertThat(Errors.forCode(offsets.errorCode())).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(Errors.forCode(coordinator.errorCode())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }
}
