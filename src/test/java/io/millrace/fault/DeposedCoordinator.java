package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.Fault.Remedy;
import io.millrace.fault.TransactionParts.Part;
import io.millrace.testkit.ExactlyOncePipeline.Step;
import io.millrace.testkit.WireClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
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

    /** The last one for a single group. */
    private static final int FETCH_VERSION = 7;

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
            Errors said = whileCutOff(nodeId, Step.BEGUN, () -> askForPositions(deposed));
            assertThat(said).as("what a deposed coordinator says of positions").isEqualTo(Errors.NOT_COORDINATOR);
            return steps::pass;
        });
    }

    /** The coordinator of the transactions, which is left with a decision that it can neither commit nor forget. */
    Fault ofTransactions() {
        return new Fault("deposed transaction coordinator", Duration.ZERO, SILENCE_MAX, (cluster, random) -> {
            whileCutOff(parts.nodeOf(Part.COORDINATOR, random), Step.OFFSETS_SENT, () -> Errors.NONE);
            return steps::pass;
        });
    }

    /** Transactions must go on although the cut lasts. */
    private Errors whileCutOff(int nodeId, Step from, Supplier<Errors> question) throws Exception {
        Remedy[] mend = {() -> {}};
        try {
            load.at(from, () -> mend[0] = NetworkFaults.isolate(load.cluster(), nodeId));
            steps.pass();
            load.at(Step.ABORTING, () -> {});
            steps.pass();
            return question.get();
        } finally {
            mend[0].apply();
        }
    }

    private Errors askForPositions(Node node) {
        OffsetFetchRequestData all = new OffsetFetchRequestData()
                .setGroupId(load.groupId())
                .setRequireStable(true)
                .setTopics(List.of());
        try (WireClient wire = new WireClient(node.host(), node.port())) {
            return Errors.forCode(
                    ((OffsetFetchResponseData) wire.ask(ApiKeys.OFFSET_FETCH, FETCH_VERSION, all)).errorCode());
        }
    }
}
