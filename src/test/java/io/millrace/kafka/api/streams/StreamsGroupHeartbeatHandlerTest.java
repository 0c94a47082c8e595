package io.millrace.kafka.api.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Reply;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Status;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.StatusCode;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.testkit.FakeMetadata;
import io.millrace.testkit.FakeRequestContext;
import io.millrace.testkit.ScriptedGroups;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class StreamsGroupHeartbeatHandlerTest {
    private static final InternalTopic COUNTS =
            new InternalTopic("shop-counts", 4, 0, new TreeMap<>(Map.of("cleanup.policy", "compact")));

    /** Sees everything and may do nothing. */
    private static final Access ONLOOKER = new Access() {
        @Override
        public int authorizedOperations(ResourceKind kind, String name) {
            return Operation.DESCRIBE.bit();
        }

        @Override
        public boolean allowsByResourceType(Operation operation, ResourceKind kind) {
            return operation == Operation.DESCRIBE;
        }
    };

    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());
    private final ScriptedGroups groups = new ScriptedGroups();

    private static Reply reply(List<InternalTopic> missing) {
        List<Status> statuses = missing.isEmpty()
                ? List.of()
                : List.of(new Status(StatusCode.MISSING_INTERNAL_TOPICS, "Internal topics are missing: shop-counts"));
        return new Reply("m", 2, 5_000, 0, 0, statuses, Optional.empty(), 0, Optional.empty(), missing);
    }

    private StreamsGroupHeartbeatResponseData join(Access access, String source) {
        StreamsGroupHeartbeatRequestData request = new StreamsGroupHeartbeatRequestData()
                .setGroupId("shop")
                .setMemberId("m")
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(source)))));
        return new StreamsGroupHeartbeatHandler(groups, new ApplicationTopics(metadata.topics()))
                .handle(new FakeRequestContext(1).with(access), request)
                .result();
    }

    @Test
    void createsTheTopicsOfTheApplicationBeforeItsMemberIsLetIn() {
        groups.answer(Outcome.done(Reply.forMissingTopics("m", List.of(COUNTS))))
                .answer(Outcome.done(reply(List.of())));

        StreamsGroupHeartbeatResponseData answer = join(Access.ALLOW_ALL, "orders");

        TopicRegistration made = metadata.image().topic("shop-counts").orElseThrow();
        assertThat(made.partitions()).hasSize(4);
        assertThat(made.overrides()).containsEntry("cleanup.policy", "compact");
        assertThat(answer.memberEpoch()).isEqualTo(2);
        assertThat(answer.status()).isEmpty();
        assertThat(groups.commands())
                .extracting(command -> ((StreamsGroupHeartbeat) command).topicsFirst())
                .containsExactly(true, false);
    }

    @Test
    void saysWhichTopicsTheCallerMayNotCreate() {
        groups.answer(Outcome.done(Reply.forMissingTopics("m", List.of(COUNTS))))
                .answer(Outcome.done(reply(List.of(COUNTS))));

        StreamsGroupHeartbeatResponseData answer = join(ONLOOKER, "orders");

        assertThat(metadata.image().topic("shop-counts")).isEmpty();
        assertThat(answer.status()).hasSize(1);
        assertThat(answer.status().get(0).statusCode()).isEqualTo((byte) 3);
        assertThat(answer.status().get(0).statusDetail())
                .startsWith(
                        "Internal topics are missing: shop-counts; Unauthorized to CREATE on topics shop-counts. Grant User:ANONYMOUS");
        assertThat(answer.heartbeatIntervalMs()).isEqualTo(5_000);
    }

    @Test
    void refusesTopologiesWithTopicsThatAreNoneOrNotToBeSeen() {
        assertThat(join(Access.ALLOW_ALL, "__consumer_offsets").errorCode())
                .isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY.code());
        assertThat(join(Access.ALLOW_ALL, "a b").errorCode()).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY.code());
        assertThat(join(FakeRequestContext.NOTHING, "orders").errorCode())
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(groups.commands()).isEmpty();
    }
}
