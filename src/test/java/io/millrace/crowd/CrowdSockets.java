package io.millrace.crowd;

import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The raw connections of one crowd to one broker, closed together. Thread-safe. */
final class CrowdSockets implements AutoCloseable {
    static final int PRODUCE_VERSION = 9;

    /** Small, so that the kernel does not take the responses that a client leaves unread. */
    private static final int RECEIVE_BUFFER_BYTES = 16 << 10;

    private static final int TIMEOUT_MS = 300_000;
    /** With C1, the JDK's default of AES-GCM would make the crowd slower than the broker. */
    private static final String[] CIPHER_SUITES = {"TLS_CHACHA20_POLY1305_SHA256"};

    private final CrowdCluster cluster;
    private final int nodeId;
    private final SSLContext tls;
    private final HttpProbe http;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

    CrowdSockets(CrowdCluster cluster, int nodeId) throws Exception {
        this.cluster = cluster;
        this.nodeId = nodeId;
        this.tls = cluster.tlsContext();
        this.http = new HttpProbe(cluster.node(nodeId).http());
    }

    /** Connections to the broker that leads the most partitions of a topic. */
    static CrowdSockets toLeader(CrowdCluster cluster, String topic) throws Exception {
        var leader = Collections.max(
                cluster.partitionsByLeader(topic).entrySet(),
                Comparator.comparingInt(led -> led.getValue().size()));
        return new CrowdSockets(cluster, leader.getKey());
    }

    /** What one member of a crowd does on its own thread. */
    @FunctionalInterface
    interface Member {
        void run(int index) throws Exception;
    }

    /** Runs all members at the same time. */
    static void atOnce(int count, Member member) throws Exception {
        List<Callable<Boolean>> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int index = i;
            members.add(() -> {
                member.run(index);
                return true;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            for (Future<Boolean> result : threads.invokeAll(members)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** A request with one record for partition 0. */
    static byte[] produceFrame(String topic, int recordBytes, int acks) {
        var records = MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[recordBytes]));
        var request = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        return WireClient.frame(ApiKeys.PRODUCE, PRODUCE_VERSION, 1, request);
    }

    int nodeId() {
        return nodeId;
    }

    Socket open(int port) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    WireClient kafka(boolean encrypted) throws IOException {
        Socket socket =
                open(encrypted ? cluster.tlsPort(nodeId) : cluster.node(nodeId).port());
        if (encrypted) {
            SSLSocket layered =
                    (SSLSocket) tls.getSocketFactory().createSocket(socket, "127.0.0.1", socket.getPort(), true);
            layered.setEnabledCipherSuites(CIPHER_SUITES);
            layered.startHandshake();
            socket = layered;
        }
        Socket connected = socket;
        WireClient client = new WireClient(() -> connected);
        connected.setSoTimeout(TIMEOUT_MS);
        return client;
    }

    /** The sum of a metric's series on the broker. */
    long metric(String name) {
        return (long) http.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
