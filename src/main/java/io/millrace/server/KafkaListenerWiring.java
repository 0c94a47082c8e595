package io.millrace.server;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.ConnectionConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.net.KafkaEndpoint;
import io.millrace.kafka.net.KafkaServerVerticle;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.kafka.net.memory.FrameSpool;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.kafka.net.tracking.ConnectionTracker;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.server.port.PortSecurity;
import io.millrace.server.port.UnauthenticatedPorts;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the Kafka protocol listeners and the monitoring of their certificates. Confined to the startup thread. */
final class KafkaListenerWiring {
    private static final Logger log = LoggerFactory.getLogger(KafkaListenerWiring.class);

    private final BrokerContext broker;
    private final MetadataWiring metadata;
    private final PortSecurity security;
    private final KafkaEndpoint endpoint;

    KafkaListenerWiring(
            BrokerContext broker,
            MetadataWiring metadata,
            PortSecurity security,
            ApiTable apis,
            QuotaMeters quotas,
            ConnectionCapacity connections)
            throws IOException {
        this.broker = broker;
        this.metadata = metadata;
        this.security = security;
        this.endpoint = KafkaEndpoint.of(
                broker.config(),
                security.listenerSecurity(broker.config()),
                metadata::config,
                apis,
                quotas,
                memory(broker),
                connections,
                clients(broker, metadata.controller()),
                broker.clock());
    }

    private static ClientRegistry clients(BrokerContext broker, ClusterView cluster) {
        long maxBytes = ClientRegistry.maxBytes(
                broker.config().connections().maxTrackingBytes(), broker.heap().maxHeapBytes());
        return new ClientRegistry(
                maxBytes / broker.config().networkInstances(),
                topic -> ConnectionTracker.topicName(topic, cluster.image()),
                broker.clock());
    }

    private static NetworkMemory memory(BrokerContext broker) {
        ConnectionConfig config = broker.config().connections();
        FrameSpool spool = new FrameSpool(broker.config().logDirs(), config.maxSpoolBytes());
        // Not a Vert.x worker, whose interrupt would close the file. Each connection has at most one operation queued.
        Executor lane = broker.scheduler().executor(1);
        AtomicBoolean closed = new AtomicBoolean();
        broker.steps().done("the request spool", () -> {
            closed.set(true);
            spool.close();
        });
        return NetworkMemory.of(config, broker.heap().maxHeapBytes(), spool, task -> {
            if (!closed.get()) { // The spool is closed, and with it all its entries.
                lane.execute(task);
            }
        });
    }

    /**
     * Starts accepting client connections.
     *
     * @return the addresses to display
     * @throws io.millrace.common.ListenException with a user-facing message, for example if a port is in use
     */
    List<String> start() {
        Vertx vertx = broker.vertx();
        security.startReloading(vertx, metadata::config);
        security.startPasswordExpiry(vertx, broker.clock());
        List<KafkaServerVerticle> servers = Stream.generate(() -> new KafkaServerVerticle(endpoint))
                .limit(broker.config().networkInstances())
                .toList();
        for (KafkaServerVerticle server : servers) {
            String id = TimedWait.await("a Kafka listener to start", vertx.deployVerticle(server));
            broker.steps().doneAsync("a Kafka listener", () -> vertx.undeploy(id));
        }
        security.warning().ifPresent(warning -> log.warn("This broker is {}", warning));
        return addresses(servers.get(0).boundPorts());
    }

    /** Metrics for request and response memory, and for connections that are waiting for it or were rejected. */
    static MetricsSource memoryMetrics(KafkaEndpoint endpoint) {
        NetworkMemory memory = endpoint.memory();
        return out -> {
            out.gauge("millrace_response_bytes", "Bytes held by responses that clients have not yet read")
                    .sample(memory.responses().usedBytes());
            out.gauge("millrace_request_spool_bytes", "Bytes of incomplete requests spooled to disk")
                    .sample(memory.spool().usedBytes());
            out.gauge("millrace_connections_waiting", "Connections waiting for memory")
                    .sample(memory.requests().waiterCount(), "memory", "request")
                    .sample(memory.responses().waiterCount(), "memory", "response");
            out.counter("millrace_connections_rejected_total", "Connections closed because a limit was reached")
                    .sample(endpoint.capacity().rejections());
        };
    }

    KafkaEndpoint endpoint() {
        return endpoint;
    }

    private List<String> addresses(List<Integer> ports) {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            Listener listener = broker.config().listeners().get(i);
            addresses.add("kafka " + listener.host() + ":" + ports.get(i)
                    + UnauthenticatedPorts.securityLabel(broker.config(), listener));
        }
        return addresses;
    }
}
