package io.millrace.server;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.HttpConfig;
import io.millrace.http.RouteTable;
import io.millrace.server.bootstrap.ClusterLink;
import io.millrace.testkit.Await;
import io.millrace.testkit.FakeCluster;
import io.millrace.testkit.FakeSharedMap;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Three whole nodes in this process, each with an HTTP client. Owned by one test class. */
public final class ThreeHttpNodes implements AutoCloseable {
    public final List<HttpProbe> http = new ArrayList<>();
    public final List<Integer> kafkaPorts = new ArrayList<>();
    private final List<BrokerConfig> configs = new ArrayList<>();
    private final Vertx vertx = Vertx.vertx();
    private final FakeCluster cluster = new FakeCluster();
    private final FakeSharedMap sharedMap = new FakeSharedMap();
    private final List<FakeCluster.Store> stores = new ArrayList<>();
    private final Map<Integer, MillraceBroker> nodes = new HashMap<>();

    public ThreeHttpNodes(Path dir, String... settings) throws Exception {
        this(dir, 3, settings);
    }

    private ThreeHttpNodes(Path dir, int withHttp, String... settings) throws Exception {
        for (int node = 1; node <= 3; node++) {
            int httpPort = node <= withHttp ? FreePorts.next() : HttpConfig.OFF;
            kafkaPorts.add(FreePorts.next());
            BrokerConfig config = BrokerConfig.defaults()
                    .with("node.id", Integer.toString(node))
                    .with("http.port", Integer.toString(httpPort))
                    .with("log.dirs", dir.resolve(Integer.toString(node)).toString())
                    .with("listeners", "PLAINTEXT://127.0.0.1:" + kafkaPorts.get(node - 1))
                    .with("group.consumer.heartbeat.interval.ms", "500")
                    .with("offsets.topic.num.partitions", "6")
                    .with("transaction.state.log.num.partitions", "6");
            for (int index = 0; index < settings.length; index += 2) {
                config = config.with(settings[index], settings[index + 1]);
            }
            configs.add(config);
            start(node);
            if (httpPort != HttpConfig.OFF) {
                http.add(new HttpProbe("http://127.0.0.1:" + httpPort));
            }
        }
    }

    /** Only the first node has a port for HTTP. */
    public static ThreeHttpNodes onePort(Path dir, String... settings) throws Exception {
        return new ThreeHttpNodes(dir, 1, settings);
    }

    /** A client of the node at a place, counted from 0; places go round. */
    public HttpProbe http(int place) {
        return http.get(place % http.size());
    }

    /** The routes that every node serves. */
    public RouteTable routes() {
        return nodes.values().iterator().next().routes();
    }

    /** No node can change the metadata any more, and some drop out of the membership while it still lists them as active. */
    public void crashWithoutQuorum(int... nodeIds) {
        stores.forEach(FakeCluster.Store::cutOff);
        Arrays.stream(nodeIds).forEach(cluster::leave);
    }

    /** The bus on which the nodes call each other. */
    public EventBus eventBus() {
        return vertx.eventBus();
    }

    public String bootstrap() {
        return "127.0.0.1:" + kafkaPorts.get(0);
    }

    public void createTopic(String topic, int partitions, int replicas) {
        http(1).createTopic(topic, partitions, replicas);
        Await.until(
                "every node knows " + topic,
                () -> http.stream()
                        .allMatch(probe -> probe.get("/topics/" + topic).status() == 200));
    }

    /** Starts a node that is not running. After a restart its HTTP port is unusable, since the nodes share one Vert.x. */
    public void start(int nodeId) throws Exception {
        UUID incarnation = UUID.randomUUID();
        cluster.join(nodeId, incarnation);
        FakeCluster.Store store = cluster.store();
        stores.add(store);
        ClusterLink link = new ClusterLink(vertx, store, cluster, sharedMap, incarnation, Optional.empty(), why -> {});
        nodes.put(nodeId, MillraceBroker.start(configs.get(nodeId - 1), SystemClock.INSTANCE, link));
    }

    /** Changes a broker's static config for its next start. */
    public void configure(int nodeId, String key, String value) {
        configs.set(nodeId - 1, configs.get(nodeId - 1).with(key, value));
    }

    /** Stops a node; the others see it go. */
    public void stop(int nodeId) {
        Objects.requireNonNull(nodes.remove(nodeId), "not running").close();
        cluster.leave(nodeId);
    }

    @Override
    public void close() {
        nodes.values().forEach(MillraceBroker::close);
        vertx.close().await();
    }
}
