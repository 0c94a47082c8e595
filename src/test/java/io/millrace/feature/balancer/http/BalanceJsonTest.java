package io.millrace.feature.balancer.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.balancer.runtime.BalancerStatus;
import io.millrace.http.json.ApiJson;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.move.MoveImage;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BalanceJsonTest {
    private static final MoveRegistration SHOWN = move(1, "shown");
    private static final MoveRegistration SECRET = move(2, "secret");
    private static final BalancerStatus STATUS = new BalancerStatus(
            BrokerConfig.defaults().balance(),
            BalancerStatus.State.MOVING,
            "Moving.",
            List.of(),
            MoveImage.NONE
                    .with(SHOWN.ended(Result.COMPLETED, 1, ""))
                    .with(SECRET.ended(Result.COMPLETED, 2, ""))
                    .with(SHOWN)
                    .with(SECRET),
            Map.of(SECRET, 5L),
            false,
            List.of(SHOWN, SECRET),
            List.of(new Wait(Cause.NO_TARGET, Optional.empty(), Optional.of(new TopicPartition("secret", 0)), "No.")));

    @Test
    void omitsTheTopicsThatTheCallerMayNotSee() {
        BalanceReport json = new BalanceJson("shown"::equals, 10).of(STATUS, 1);

        assertThat(ApiJson.text(json)).doesNotContain("secret");
        assertThat(List.of(json.inFlight(), json.plan(), json.history()))
                .map(BalanceReport.Moves::total)
                .containsOnly(1);
    }

    @Test
    void limitsTheHistoryToTheNewestMoves() {
        BalanceReport.Moves history =
                new BalanceJson(topic -> true, 1).of(STATUS, 1).history();

        assertThat(history.total()).isEqualTo(2);
        assertThat(history.moves()).hasSize(1);
        assertThat(history.moves().get(0).endedMs()).isEqualTo(2);
    }

    private static MoveRegistration move(int id, String topic) {
        PartitionId partition = new PartitionId(new TopicId(id, id), 0);
        return new MoveRegistration(partition, topic, List.of(1), List.of(2), "disk", "Why.", 5, 0, Optional.empty());
    }
}
