package io.millrace.simulation.cluster;

import io.millrace.log.record.RecordSlice;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.replication.ReceivedMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.simulation.runtime.Scheduler;
import io.millrace.simulation.runtime.SimulatedProcess;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The links between brokers, and from each broker to the metadata quorum. A link keeps its order unless messages are being lost. */
public final class SimulatedNetwork {
    /** The address of the metadata quorum. */
    public static final int QUORUM = 0;

    private static final int ADDRESSES = SimulatedCluster.MAX_BROKERS + 1;
    private static final int LATENCY_MICROS = 500;

    private final Scheduler scheduler;
    private final long[][] cutUntilMs = new long[ADDRESSES][ADDRESSES];
    private final long[][] lastArrivalMicros = new long[ADDRESSES][ADDRESSES];
    private final Map<Integer, BiConsumer<ByteBuffer, Consumer<ByteBuffer>>> servers = new HashMap<>();
    private long lossyUntilMs;

    SimulatedNetwork(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Drops all messages in one direction. */
    public void cut(int from, int to, long ms) {
        cutUntilMs[from][to] = scheduler.monotonicMs() + ms;
    }

    /** Holds back all messages in one direction, and then delivers them together. */
    public void delay(int from, int to, long ms) {
        lastArrivalMicros[from][to] = Math.max(lastArrivalMicros[from][to], scheduler.nowMicros() + ms * 1_000);
    }

    /** Loses, repeats and reorders some messages on all links. */
    public void degrade(long ms) {
        lossyUntilMs = scheduler.monotonicMs() + ms;
    }

    /** Returns for how much longer a direction is cut; 0 if it is not. */
    long outageMs(int from, int to) {
        return Math.max(0, cutUntilMs[from][to] - scheduler.monotonicMs());
    }

    boolean loses(int from, int to) {
        return outageMs(from, to) > 0 || isUnlucky();
    }

    private boolean isUnlucky() {
        return scheduler.monotonicMs() < lossyUntilMs && scheduler.random().nextInt(12) == 0;
    }

    /** Delivers a message as soon as the link works. */
    void sendReliably(int from, int to, Runnable delivery) {
        long arrival = scheduler.nowMicros() + outageMs(from, to) * 1_000 + scheduler.jitterMicros(LATENCY_MICROS);
        lastArrivalMicros[from][to] = Math.max(lastArrivalMicros[from][to], arrival);
        scheduler.at(lastArrivalMicros[from][to], delivery);
    }

    void send(int from, int to, Runnable delivery) {
        if (!loses(from, to)) {
            sendReliably(from, to, delivery);
        }
        if (isUnlucky()) {
            scheduler.after(scheduler.random().nextInt(1_000), delivery);
        }
    }

    ReplicaTransport transport(int nodeId, SimulatedProcess process, ContextInternal context) {
        return new ReplicaTransport() {
            @Override
            public Future<ReceivedMessage> request(int leader, ByteBuffer request, long timeoutMs) {
                Promise<ReceivedMessage> response =
                        ((ContextInternal) process.vertx().getOrCreateContext()).promise();
                scheduler.after(timeoutMs, () -> {
                    if (!response.future().isComplete()) {
                        response.fail("timed out");
                    }
                });
                send(nodeId, leader, () -> {
                    var server = servers.get(leader);
                    if (server == null) {
                        response.tryFail("connection refused");
                    } else {
                        server.accept(
                                request.duplicate(),
                                bytes -> send(
                                        leader,
                                        nodeId,
                                        () -> response.tryComplete(new ReceivedMessage(bytes, () -> {}))));
                    }
                });
                return response.future();
            }

            // The pending requests time out instead, so that late responses are covered.
            @Override
            public void disconnect(int leader) {}

            @Override
            public Future<Void> serve(Function<ByteBuffer, Future<OutgoingMessage>> handler) {
                servers.put(
                        nodeId,
                        (request, respond) -> context.runOnContext(arrived -> handler.apply(request)
                                .map(SimulatedNetwork::bytesOf)
                                .onSuccess(respond::accept)
                                .onFailure(failure -> {
                                    if (!(failure instanceof RejectedExecutionException)) {
                                        process.reportBug(failure);
                                    }
                                })));
                return Future.succeededFuture();
            }

            @Override
            public Future<Void> stop() {
                closePort(nodeId);
                return Future.succeededFuture();
            }
        };
    }

    void closePort(int nodeId) {
        servers.remove(nodeId);
    }

    private static ByteBuffer bytesOf(OutgoingMessage message) {
        ByteBuffer bytes = ByteBuffer.allocate((int) message.sizeBytes());
        try {
            for (OutgoingMessage.Part part : message.parts()) {
                bytes.put(
                        part instanceof OutgoingMessage.Records records
                                ? RecordSlice.copyOf(records.slice())
                                : ((OutgoingMessage.Bytes) part).bytes());
            }
            return bytes.flip();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            message.release();
        }
    }
}
