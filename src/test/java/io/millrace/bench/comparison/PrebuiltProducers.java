package io.millrace.bench.comparison;

import io.millrace.bench.comparison.Connections.Connection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Producers that cost little more than their system calls, so that the broker is the bottleneck. Each connection sends one prebuilt
 * request to the leader of one partition, and sends it again whenever a response arrives. Immutable.
 *
 * @param inFlight the number of outstanding requests per connection
 */
record PrebuiltProducers(int connectionCount, int inFlight, int recordsPerBatch, int recordBytes) implements Load {
    PrebuiltProducers(int connectionCount, int inFlight, int recordsPerBatch) {
        this(connectionCount, inFlight, recordsPerBatch, RECORD_BYTES);
    }

    @Override
    public long run(Topic topic, Meter meter) throws IOException {
        List<InetSocketAddress> leaders = topic.leaders();
        List<Producer> producers = new ArrayList<>();
        try (Connections connections = new Connections()) {
            List<Connection> opened = new ArrayList<>();
            for (int index = 0; index < connectionCount; index++) {
                int partition = index % leaders.size();
                Producer producer =
                        new Producer(Frames.produce(topic.name(), partition, recordsPerBatch, recordBytes), meter);
                producers.add(producer);
                opened.add(connections.open(leaders.get(partition), producer));
                // One round trip per connection keeps the broker's accept queue from overflowing.
                producer.send(opened.get(index));
                connections.drain(producer.sentNanos::isEmpty);
            }
            for (int index = 0; index < connectionCount; index++) {
                producers.get(index).start(opened.get(index));
            }
            meter.connected();
            while (meter.isRunning()) {
                connections.poll(100);
            }
            connections.drain(() -> producers.stream().allMatch(producer -> producer.sentNanos.isEmpty()));
        }
        return producers.stream().mapToLong(producer -> producer.acknowledged).sum();
    }

    @Override
    public boolean runsOnFloor() {
        return true;
    }

    private final class Producer implements Connections.Receiver {
        private final ByteBuffer request;
        private final Meter meter;
        private final Queue<Long> sentNanos = new ArrayDeque<>();
        private boolean started;
        private long acknowledged;

        Producer(ByteBuffer request, Meter meter) {
            this.request = request;
            this.meter = meter;
        }

        void start(Connection connection) throws IOException {
            started = true;
            while (sentNanos.size() < inFlight) {
                send(connection);
            }
        }

        void send(Connection connection) throws IOException {
            sentNanos.add(System.nanoTime());
            connection.send(request);
        }

        @Override
        public void received(Connection connection, ByteBuffer response) throws IOException {
            Frames.checkProduced(response);
            acknowledged += recordsPerBatch;
            meter.completed(recordsPerBatch, sentNanos.remove());
            if (started && meter.isRunning()) {
                send(connection);
            }
        }
    }
}
