package io.millrace.bench.comparison;

import io.millrace.bench.comparison.Connections.Connection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Consumers that wait at the end of their partitions, while single records are produced at a fixed rate. Measures each delivery, from
 * the produce request to the fetch response. Every consumer must receive every record of its partition. Immutable.
 *
 * @param recordsPerSecond the rate of all partitions together
 */
record TailConsumers(int consumersPerPartition, int recordsPerSecond) implements Load {
    @Override
    public long run(Topic topic, Meter meter) throws IOException {
        List<InetSocketAddress> leaders = topic.leaders();
        long[] endOffsets = topic.endOffsets();
        List<Producer> producers = new ArrayList<>();
        List<Consumer> consumers = new ArrayList<>();
        try (Connections connections = new Connections()) {
            for (int partition = 0; partition < leaders.size(); partition++) {
                InetSocketAddress leader = leaders.get(partition);
                Producer producer = new Producer(connections, leader, topic.name(), partition, endOffsets[partition]);
                producers.add(producer);
                for (int index = 0; index < consumersPerPartition; index++) {
                    Consumer consumer = new Consumer(producer, meter);
                    consumers.add(consumer);
                    consumer.fetch(connections.open(leader, consumer));
                }
            }
            meter.connected();
            long startNanos = System.nanoTime();
            for (int sent = 0; meter.isRunning(); connections.poll(1)) {
                long due = (System.nanoTime() - startNanos) * recordsPerSecond / 1_000_000_000;
                for (; sent < due; sent++) {
                    producers.get(sent % producers.size()).send();
                }
            }
            // A broker that is slower than the rate can need minutes for its backlog, so only a lack of progress fails.
            while (producers.stream().anyMatch(producer -> producer.acknowledged < producer.sentNanos.size())) {
                long before = acknowledged(producers);
                connections.drain(() -> acknowledged(producers) > before);
            }
            connections.drain(() -> consumers.stream().allMatch(Consumer::isDone));
        }
        return acknowledged(producers);
    }

    private static long acknowledged(List<Producer> producers) {
        return producers.stream().mapToLong(producer -> producer.acknowledged).sum();
    }

    /** The only producer of its partition, so the offset of each record is known when it is sent. */
    private static final class Producer {
        private final String topic;
        private final int partition;
        private final long firstOffset;
        private final ByteBuffer request;
        private final Connection connection;
        private final List<Long> sentNanos = new ArrayList<>();
        private long acknowledged;

        Producer(Connections connections, InetSocketAddress leader, String topic, int partition, long firstOffset)
                throws IOException {
            this.topic = topic;
            this.partition = partition;
            this.firstOffset = firstOffset;
            this.request = Frames.produce(topic, partition, 1, RECORD_BYTES);
            this.connection = connections.open(leader, (_, response) -> {
                Frames.checkProduced(response);
                acknowledged++;
            });
        }

        void send() throws IOException {
            sentNanos.add(System.nanoTime());
            connection.send(request);
        }
    }

    private static final class Consumer implements Connections.Receiver {
        private final Producer producer;
        private final Meter meter;
        private int delivered;

        Consumer(Producer producer, Meter meter) {
            this.producer = producer;
            this.meter = meter;
        }

        void fetch(Connection connection) throws IOException {
            connection.send(Frames.fetch(producer.topic, producer.partition, nextOffset()));
        }

        @Override
        public void received(Connection connection, ByteBuffer response) throws IOException {
            for (RecordBatch batch : Frames.fetched(response).batches()) {
                if (batch.baseOffset() != nextOffset()) {
                    throw new IOException(
                            "a consumer expected offset " + nextOffset() + ", but received " + batch.baseOffset());
                }
                meter.completed(1, producer.sentNanos.get(delivered++));
            }
            fetch(connection);
        }

        private long nextOffset() {
            return producer.firstOffset + delivered;
        }

        boolean isDone() {
            return delivered == producer.sentNanos.size() && delivered == producer.acknowledged;
        }
    }
}
