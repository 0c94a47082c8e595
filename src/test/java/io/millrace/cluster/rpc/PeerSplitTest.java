package io.millrace.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerSplitTest {
    @Test
    void eachItemGetsItsOwnResultOrTheErrorOfItsBroker() {
        PeerSplit<Integer> split = new PeerSplit<>(
                List.of(11, 21, 0, 31, 12, 41, 11, 32),
                item -> item == 0 ? Outcome.refused(Reason.LEADER_NOT_AVAILABLE, "") : Outcome.done(item / 10));

        Future<List<String>> results = split.send(
                (broker, part) -> Future.succeededFuture(
                        switch (broker) {
                            case 2 -> Outcome.refused(Reason.NODE_NOT_AVAILABLE, "");
                            case 3 -> Outcome.done(List.of("one result for two items"));
                            default ->
                                Outcome.done(part.stream()
                                        .map(item -> item + " on " + broker)
                                        .toList());
                        }),
                error -> error.reason().name());

        assertThat(results.result())
                .containsExactly(
                        "11 on 1",
                        "NODE_NOT_AVAILABLE",
                        "LEADER_NOT_AVAILABLE",
                        "UNKNOWN_SERVER_ERROR",
                        "12 on 1",
                        "41 on 4",
                        "11 on 1",
                        "UNKNOWN_SERVER_ERROR");
    }
}
