package io.millrace.feature.balancer.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.balancer.runtime.BalancerStatus;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.move.MoveImage;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.Result;
import io.vertx.core.json.JsonObject;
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
        JsonObject json = new BalanceJson("shown"::equals, 10).of(STATUS);

        assertThat(json.encode()).doesNotContain("secret");
        assertThat(List.of("in_flight", "plan", "history"))
                .map(list -> json.getJsonObject(list).getInteger("total"))
                .containsOnly(1);
    }

    @Test
    void limitsTheHistoryToTheNewestMoves() {
        JsonObject history = new BalanceJson(topic -> true, 1).of(STATUS).getJsonObject("history");

        assertThat(history.getInteger("total")).isEqualTo(2);
        assertThat(history.getJsonArray("moves")).hasSize(1);
        assertThat(history.getJsonArray("moves").getJsonObject(0).getLong("ended_ms"))
                .isEqualTo(2);
    }

    private static MoveRegistration move(int id, String topic) {
        PartitionId partition = new PartitionId(new TopicId(id, id), 0);
        return new MoveRegistration(partition, topic, List.of(1), List.of(2), "disk", "Why.", 5, 0, Optional.empty());
    }
}
