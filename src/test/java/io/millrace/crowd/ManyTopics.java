package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import io.millrace.common.text.Amounts;
import io.millrace.testkit.Clients;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;

/** Topics that are created, and each written once, until the brokers reject them. */
final class ManyTopics implements Crowd {
    private final int topics;
    private final int floor;
    private final int partitions;
    private final Admissions admissions = new Admissions(HeapUse.PARTITIONS);

    ManyTopics(int topics, int floor, int partitions) {
        this.topics = topics;
        this.floor = floor;
        this.partitions = partitions;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, topics, admissions::isAtBound, (client, index) -> {
            var request = new CreateTopicsRequestData().setTimeoutMs(60_000);
            request.topics()
                    .add(new CreatableTopic()
                            .setName(name(index))
                            .setNumPartitions(partitions)
                            .setReplicationFactor((short) cluster.size()));
            var result = client.call(index % cluster.size() + 1, 7, request, CreateTopicsResponseData.class)
                    .topics()
                    .iterator()
                    .next();
            admissions.record(index, result.errorCode(), result.errorMessage());
            if (result.errorCode() == 0) {
                RecordWriter.fill(cluster, name(index), 1, 1, 10);
            }
        });
        return admissions.summary(floor, "topics with " + Amounts.count(partitions, "partition"));
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        IntStream.range(0, topics)
                .filter(admissions::isAccepted)
                .forEach(index -> IntStream.range(0, partitions)
                        .forEach(partition ->
                                latest.put(new TopicPartition(name(index), partition), OffsetSpec.latest())));
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            assertThat(admin.listOffsets(latest).all().get().values())
                    .hasSize(latest.size())
                    .allMatch(end -> end.offset() == 1);
        }
    }

    private String name(int index) {
        return "topic-" + partitions + "-" + index;
    }
}
