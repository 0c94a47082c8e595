package io.millrace.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.net.memory.FrameSpool;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.kafka.net.memory.RequestMemory;
import io.millrace.kafka.net.memory.ResponseMemory;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.testkit.Await;
import io.millrace.testkit.CountingAllocator;
import io.millrace.testkit.SocketKind;
import io.millrace.testkit.WireClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The node-wide limits on requests and responses, with real sockets and 1 MB for each. */
@ParameterizedClass
@EnumSource(SocketKind.class)
@Tag("slow")
class MemoryLimitsTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final int PARKS = 777;

    private final SocketKind sockets;
    private final CountingAllocator allocator = new CountingAllocator();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ExecutorService spoolThread = Executors.newSingleThreadExecutor();
    private final Queue<Promise<ProduceResponseData>> parked = new ConcurrentLinkedQueue<>();
    private final AtomicInteger intactProduces = new AtomicInteger();
    private final List<WireClient> clients = new ArrayList<>();
    private Vertx vertx;
    private NetworkMemory memory;
    private KafkaEndpoint endpoint;
    private int port;

    MemoryLimitsTest(SocketKind sockets) {
        this.sockets = sockets;
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        vertx = sockets.vertx();
        memory = new NetworkMemory(
                new RequestMemory(LIMIT_BYTES, 32 << 20),
                new ResponseMemory(LIMIT_BYTES),
                new FrameSpool(List.of(directory), 1 << 30),
                spoolThread);
        endpoint = new KafkaEndpoint(
                List.of(new Listener("PLAINTEXT", "127.0.0.1", 0)),
                Map.of(),
                apis(),
                new ConnectionLimits(100 << 20, 32 << 20, 16 << 20, 0, 10_000, 500, 32 << 10, 0),
                memory,
                TestNetwork.capacity(),
                BrokerConfig::defaults,
                allocator,
                new RequestMeters(List.of()),
                new QuotaMeters(() -> ClientQuotas.NONE, 1_000, SystemClock.INSTANCE),
                ClientRegistry.disabled(SystemClock.INSTANCE),
                SystemClock.INSTANCE);
        KafkaServerVerticle server = new KafkaServerVerticle(endpoint);
        vertx.deployVerticle(server).await();
        port = server.boundPorts().get(0);
    }

    @AfterEach
    void everythingIsReleased() {
        clients.forEach(WireClient::close);
        Await.until("all memory is free", () -> {
            completeParked();
            return endpoint.connectionCount() == 0
                    && endpoint.requestBytes() == 0
                    && memory.responses().usedBytes() == 0
                    && memory.spool().usedBytes() == 0
                    && allocator.usedBytes() == 0;
        });
        vertx.close().await();
        threads.shutdown();
        spoolThread.shutdown();
    }

    private void completeParked() {
        parked.forEach(promise -> promise.tryComplete(new ProduceResponseData()));
    }

    private ApiTable apis() {
        ApiHandler<ProduceRequestData, ProduceResponseData> produce = (context, request) -> {
            var partition =
                    request.topicData().iterator().next().partitionData().get(0);
            ByteBuffer records = ((MemoryRecords) partition.records()).buffer();
            if (records.equals(pattern(records.remaining()))) {
                intactProduces.incrementAndGet();
            }
            if (request.acks() == 0) {
                context.suppressResponse();
            }
            Promise<ProduceResponseData> promise = Promise.promise();
            if (request.timeoutMs() == PARKS) {
                parked.add(promise);
            } else {
                promise.complete(new ProduceResponseData());
            }
            return promise.future();
        };
        ApiHandler<MetadataRequestData, MetadataResponseData> metadata = (context, request) -> {
            MetadataResponseData response = new MetadataResponseData();
            for (int i = 0; i < (request.topics() == null ? 20 : 0); i++) {
                response.topics().add(new MetadataResponseTopic().setName(i + "x".repeat(30_000)));
            }
            return Future.succeededFuture(response);
        };
        return ApiTable.builder()
                .add(ApiKeys.PRODUCE, 3, 13, produce)
                .add(ApiKeys.METADATA, 0, 13, metadata)
                .build();
    }

    private static ByteBuffer pattern(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        new Random(sizeBytes).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static byte[] produce(int recordBytes, int acks, int timeoutMs) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) acks).setTimeoutMs(timeoutMs);
        var partition = new PartitionProduceData().setRecords(MemoryRecords.readableRecords(pattern(recordBytes)));
        request.topicData().add(new TopicProduceData().setName("t").setPartitionData(List.of(partition)));
        return WireClient.frame(ApiKeys.PRODUCE, 9, 1, request);
    }

    private WireClient connect() {
        WireClient client = new WireClient(() -> {
            Socket socket = new Socket();
            socket.setReceiveBufferSize(32 << 10);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return socket;
        });
        clients.add(client);
        return client;
    }

    private void sendInBackground(WireClient client, byte[] bytes) {
        threads.execute(() -> client.send(bytes));
    }

    @Test
    void requestsBeyondTheLimitWaitWhileSmallOnesPass() {
        for (int i = 0; i < 20; i++) {
            sendInBackground(connect(), produce(400_000, 1, PARKS));
        }
        Await.until("the others wait", () -> parked.size() == 2 && memory.waiterCount() == 18);
        assertThat(allocator.usedBytes()).isLessThan(LIMIT_BYTES * 3L / 2);

        connect().send(produce(10_000, 1, 0)).receive(ApiKeys.PRODUCE, 9);

        Await.until("all are handled", () -> {
            completeParked();
            return intactProduces.get() == 21;
        });
        assertThat(endpoint.connectionCount()).isEqualTo(21);
    }

    @Test
    void requestsOfClientsThatClosedWhileTheyWaitedAreHandled() {
        connect().send(produce(LIMIT_BYTES / 2 - 1_000, 1, PARKS));
        connect().send(produce(LIMIT_BYTES / 2 - 1_000, 1, PARKS));
        Await.until("the memory is full", () -> parked.size() == 2);
        for (int i = 0; i < 10; i++) {
            connect().send(produce(66_000, 0, 0)).close();
        }
        Await.until("they wait", () -> memory.waiterCount() == 10);

        completeParked();

        Await.until("all are handled", () -> intactProduces.get() == 12);
    }

    @Test
    void clientsThatStallInAFrameBlockNobodyAndCanFinishIt() {
        byte[] frame = produce(400_000, 1, 0);
        List<WireClient> stalled = List.of(connect(), connect(), connect(), connect());
        stalled.forEach(client -> client.send(Arrays.copyOf(frame, 50_000)));
        Await.until("they hold the memory", () -> memory.spool().usedBytes() > 0);

        connect().send(frame).receive(ApiKeys.PRODUCE, 9);

        for (WireClient client : stalled) {
            client.send(Arrays.copyOfRange(frame, 50_000, frame.length)).receive(ApiKeys.PRODUCE, 9);
            client.send(produce(100, 1, 0)).receive(ApiKeys.PRODUCE, 9);
        }
        assertThat(intactProduces).hasValue(9);
    }

    @Test
    void requestsLargerThanTheLimitAreHandledOneAtATime() {
        for (int i = 0; i < 4; i++) {
            sendInBackground(connect(), produce(LIMIT_BYTES * 3 / 2, 1, 0));
        }

        Await.until("all are handled", () -> intactProduces.get() == 4);
    }

    @Test
    void requestThatCanNeverFitGetsAnErrorAndKeepsItsConnection() {
        WireClient client = connect();

        client.send(produce(2 * LIMIT_BYTES + 1, 1, 0)).send(produce(100, 1, 0));

        var response = (ProduceResponseData) client.receive(ApiKeys.PRODUCE, 9).body();
        var partition =
                response.responses().iterator().next().partitionResponses().get(0);
        assertThat(Errors.forCode(partition.errorCode())).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(partition.errorMessage()).contains("queued.max.request.bytes");
        client.receive(ApiKeys.PRODUCE, 9);
        assertThat(intactProduces).hasValue(1);
    }

    @Test
    void clientsThatDoNotReadLargeResponsesHoldAtMostTheLimitAndMakeWay() {
        MetadataRequestData allTopics = new MetadataRequestData().setTopics(null);
        for (int i = 0; i < 20; i++) {
            connect().send(ApiKeys.METADATA, 12, 1, allTopics).send(ApiKeys.METADATA, 12, 2, allTopics);
        }
        Await.until("the others wait", () -> memory.responses().waiterCount() == 19);
        assertThat(memory.responses().usedBytes()).isBetween(600_000L, (long) LIMIT_BYTES);

        var small = (MetadataResponseData) connect().ask(ApiKeys.METADATA, 12, new MetadataRequestData());

        assertThat(small.topics()).isEmpty();
        Await.until("the client that holds the memory is closed", () -> endpoint.connectionCount() < 21);
    }

    @Test
    void clientsThatReadGetAllLargeResponsesInOrder() throws Exception {
        MetadataRequestData allTopics = new MetadataRequestData().setTopics(null);
        List<java.util.concurrent.Future<List<Integer>>> received = new ArrayList<>();

        for (int i = 0; i < 10; i++) {
            WireClient client = connect();
            received.add(threads.submit(() -> {
                client.send(ApiKeys.METADATA, 12, 1, allTopics).send(ApiKeys.METADATA, 12, 2, allTopics);
                return List.of(
                        client.receive(ApiKeys.METADATA, 12).correlationId(),
                        client.receive(ApiKeys.METADATA, 12).correlationId());
            }));
        }

        for (var ids : received) {
            assertThat(ids.get()).containsExactly(1, 2);
        }
    }
}
