package io.millrace.interop.dashboards;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Takes the place of kafka_exporter: serves a snapshot of what Kafka's Admin API reports for all topics and one group. */
final class AdminExporter implements AutoCloseable {
    private final List<String> lines = new ArrayList<>();
    private final HttpServer server;

    AdminExporter(String bootstrap, String group) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            for (Node broker : admin.describeCluster().nodes().get()) {
                add("broker_info", "id=\"" + broker.id() + "\"", 1);
            }
            Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            for (TopicDescription description :
                    admin.describeTopics(topics).allTopicNames().get().values()) {
                String topic = description.name();
                add(
                        "topic_partitions",
                        "topic=\"" + topic + "\"",
                        description.partitions().size());
                for (TopicPartitionInfo partition : description.partitions()) {
                    addPartition(admin, new TopicPartition(topic, partition.partition()), partition, group);
                }
            }
        }
        byte[] body = String.join("", lines).getBytes(UTF_8);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next()), 0);
        server.createContext("/metrics", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    private void addPartition(Admin admin, TopicPartition id, TopicPartitionInfo partition, String group)
            throws Exception {
        String labels = "topic=\"%s\",partition=\"%s\"".formatted(id.topic(), id.partition());
        long end = offset(admin, id, OffsetSpec.latest());
        add("topic_partition_current_offset", labels, end);
        add("topic_partition_oldest_offset", labels, offset(admin, id, OffsetSpec.earliest()));
        add("topic_partition_replicas", labels, partition.replicas().size());
        add("topic_partition_in_sync_replica", labels, partition.isr().size());
        add(
                "topic_partition_under_replicated_partition",
                labels,
                partition.isr().size() < partition.replicas().size() ? 1 : 0);
        add(
                "topic_partition_leader_is_preferred",
                labels,
                partition.leader().equals(partition.replicas().get(0)) ? 1 : 0);
        OffsetAndMetadata committed = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(id);
        if (committed != null) {
            String groupLabels = labels + ",consumergroup=\"" + group + "\"";
            add("consumergroup_current_offset", groupLabels, committed.offset());
            add("consumergroup_lag", groupLabels, end - committed.offset());
        }
    }

    private static long offset(Admin admin, TopicPartition id, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(id, spec)).partitionResult(id).get().offset();
    }

    private void add(String name, String labels, long value) {
        lines.add("kafka_" + name + "{" + labels + "} " + value + "\n");
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
