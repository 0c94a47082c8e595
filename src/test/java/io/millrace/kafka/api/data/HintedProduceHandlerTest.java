package io.millrace.kafka.api.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.Endpoint;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.RestoreStateChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RestoreState;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.partition.service.AppendCommand;
import io.millrace.testkit.FakeDataServices;
import io.millrace.testkit.FakeMetadata;
import io.millrace.testkit.FakeRequestContext;
import io.millrace.testkit.SampleRequests;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.junit.jupiter.api.Test;

class HintedProduceHandlerTest {
    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());
    private final FakeDataServices services = new FakeDataServices();

    /** A node between the commit of an image and its being in force here. */
    private record Changing(ClusterImage image, ClusterImage newestImage) implements ClusterView {}

    @Test
    void namesTheNextLeaderWhileThePartitionChangesHands() {
        metadata.apply(new BrokerRegistered(
                new BrokerRegistration(2, List.of(new Endpoint("PLAINTEXT", "two", 9094)), Optional.empty())));
        var _ = metadata.topics().create(List.of(CreateTopic.withDefaults("t")), false);
        ClusterImage before = metadata.image();
        TopicRegistration topic = before.topic("t").orElseThrow();
        metadata.apply(
                new PartitionChanged(topic.id(), new PartitionRegistration(0, 2, 1, 1, List.of(1, 2), List.of(1, 2))));
        services.refuseWith(OperationError.Reason.NOT_LEADER);

        ProduceResponseData answer = produce(new Changing(before, metadata.image()));

        assertThat(answer.responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .get(0)
                        .currentLeader())
                .isEqualTo(new LeaderIdAndEpoch().setLeaderId(2).setLeaderEpoch(1));
        assertThat(answer.nodeEndpoints().find(2).host()).isEqualTo("two");
    }

    @Test
    void theIdFromBeforeARestoreUnderAnotherNameIsRetiredOnceTheRestoreIsCommitted() {
        TopicId storageId = new TopicId(1, 1);
        ClusterImage before = metadata.image();
        metadata.apply(new RestoreStateChanged(storageId, RestoreState.renamedAt(List.of(0L), new TopicId(2, 2))));

        new ProduceHandler(services, new Changing(before, metadata.image()))
                .handle(
                        new FakeRequestContext(13),
                        SampleRequests.produce(13, "t", new Uuid(1, 1), SampleRequests.batch()))
                .await();

        assertThat(services.appends)
                .extracting(AppendCommand::topicId)
                .isNotEmpty()
                .doesNotContain(storageId);
    }

    private ProduceResponseData produce(ClusterView view) {
        return new HintedProduceHandler(new ProduceHandler(services, view), view)
                .handle(
                        new FakeRequestContext(10),
                        SampleRequests.produce(10, "t", Uuid.ZERO_UUID, SampleRequests.batch()))
                .await();
    }
}
