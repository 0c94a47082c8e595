package io.millrace.kafka.net.replica;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.RecordSlice;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.testkit.Await;
import io.millrace.testkit.FakeSlice;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class EventBusReplicaTransportTest extends ReplicaTransportContract {
    @Override
    ReplicaTransport transport(int nodeId, ReplicaSocketOptions options) {
        return new EventBusReplicaTransport(vertx, clock, allocator, nodeId, options.maxReplyBytes());
    }

    /** Loses the follower's messages that match, and returns their count. */
    private AtomicInteger drop(Predicate<BusRequest> lost) {
        AtomicInteger dropped = new AtomicInteger();
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            if (delivery.message().address().equals(EventBusReplicaServer.busAddress(LEADER))
                    && lost.test(BusRequest.decode((Buffer) delivery.body()).orElseThrow())) {
                dropped.incrementAndGet();
            } else {
                delivery.next();
            }
        });
        return dropped;
    }

    /** Returns a response whose slice runs {@code beforeRead} on the thread that reads it. */
    private Future<OutgoingMessage> watched(FakeSlice slice, Runnable beforeRead) {
        RecordSlice tracked = slice(slice).slice();
        RecordSlice watched = (RecordSlice) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RecordSlice.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("read")) {
                        beforeRead.run();
                    }
                    return method.invoke(tracked, arguments);
                });
        return Future.succeededFuture(new OutgoingMessage(List.of(new OutgoingMessage.Records(watched))));
    }

    @Test
    void aLargeResponseHasOneChunkOnTheBusAtATime() {
        Queue<Integer> sizes = new ConcurrentLinkedQueue<>();
        AtomicInteger unrequestedChunks = new AtomicInteger();
        AtomicInteger credit = new AtomicInteger();
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            sizes.add(((Buffer) delivery.body()).length());
            if (delivery.message().address().equals(EventBusReplicaServer.busAddress(LEADER))) {
                credit.incrementAndGet();
            } else if (credit.getAndDecrement() != 1) {
                unrequestedChunks.incrementAndGet();
            }
            delivery.next();
        });
        byte[] batch = random(3 << 20);
        serve(0, request -> records(new FakeSlice(batch)));

        assertThat((byte[]) await(ask(new byte[] {1}, TIMEOUT_MS))).isEqualTo(batch);

        assertThat(sizes).allMatch(size -> size <= ChunkedResponse.CHUNK_BYTES + BusRequest.REPLY_HEADER_BYTES);
        assertThat(unrequestedChunks).hasValue(0);
    }

    @Test
    void filesAreReadOnWorkers() {
        Queue<String> threads = new ConcurrentLinkedQueue<>();
        serve(
                0,
                request -> watched(
                        new FakeSlice(random(300_000)),
                        () -> threads.add(Thread.currentThread().getName())));

        await(ask(new byte[] {1}, TIMEOUT_MS));

        assertThat(threads).hasSize(3).allMatch(name -> name.startsWith("millrace-replica-reads"));
    }

    @Test
    void stoppingWaitsForARunningReadBeforeClosingItsSlice() {
        Semaphore disk = new Semaphore(0);
        FakeSlice slice = new FakeSlice(random(300_000));
        ReplicaTransport leader = serve(0, request -> watched(slice, disk::acquireUninterruptibly));
        Future<Object> answer = ask(new byte[] {1}, TIMEOUT_MS);
        Await.until("the read has started", disk::hasQueuedThreads);

        Future<Void> stopped = on(leading, () -> Future.succeededFuture(leader.stop()));

        assertThat(stopped.isComplete()).isFalse();
        assertThat(slice.closeCount()).isZero();
        disk.release();
        await(stopped);
        assertThat(await(answer)).isInstanceOf(IOException.class);
    }

    @Test
    void aRequestAfterALostOneIsNotHandled() {
        Queue<Byte> seen = new ConcurrentLinkedQueue<>();
        serve(0, request -> {
            seen.add(request.get(0));
            return echo(request);
        });
        drop(request -> request.body().get(0) == 2);
        await(ask(new byte[] {1}, TIMEOUT_MS));

        Future<Object> lost = ask(new byte[] {2}, 600_000);
        Future<Object> next = ask(new byte[] {3}, TIMEOUT_MS);

        assertThat(await(next)).asString().contains("request 1 was lost or reordered");
        assertThat(await(lost)).isInstanceOf(IOException.class);
        assertThat((byte[]) await(ask(new byte[] {4}, TIMEOUT_MS))).containsExactly(4);
        assertThat(seen).containsExactly((byte) 1, (byte) 4);
    }

    @Test
    void aRestartedLeaderDoesNotContinueALink() {
        ReplicaTransport before = serve(0, ReplicaTransportContract::echo);
        await(ask(new byte[] {1}, TIMEOUT_MS));
        on(leading, before::stop);
        serve(1, ReplicaTransportContract::echo);

        assertThat(await(ask(new byte[] {2}, TIMEOUT_MS))).asString().contains("the leader has restarted");
    }

    @Test
    void theLeaderReleasesAResponseThatIsNoLongerPulled() {
        FakeSlice slice = new FakeSlice(random(1 << 20));
        serve(0, request -> records(slice));
        AtomicInteger pulls = drop(BusRequest::isPull);
        var _ = ask(new byte[] {1}, 600_000);
        Await.until("the first chunk has arrived", () -> pulls.get() == 1);
        assertThat(slice.closeCount()).isZero();

        skippedNanos.addAndGet(EventBusReplicaServer.IDLE_NANOS);

        Await.until("the slice is closed", () -> slice.closeCount() == 1);
    }

    @Test
    void anIdleLinkIsReplacedWithoutAFailure() {
        Queue<Long> requestIds = new ConcurrentLinkedQueue<>();
        serve(0, ReplicaTransportContract::echo);
        drop(request -> !requestIds.add(request.requestId()));
        await(ask(new byte[] {1}, TIMEOUT_MS));

        skippedNanos.addAndGet(EventBusReplicaServer.IDLE_NANOS);

        assertThat((byte[]) await(ask(new byte[] {2}, TIMEOUT_MS))).containsExactly(2);
        assertThat(requestIds).containsExactly(0L, 0L);
    }

    @Test
    void tooManyRequestsCloseTheLinkAndLateResponsesAreReleased() {
        Queue<Promise<OutgoingMessage>> parked = new ConcurrentLinkedQueue<>();
        serve(0, (ByteBuffer request) -> Future.future(parked::add));
        List<Future<Object>> answers = new ArrayList<>();

        for (int i = 0; i <= EventBusReplicaServer.MAX_REQUESTS_PER_LINK; i++) {
            answers.add(ask(new byte[] {1}, TIMEOUT_MS));
        }

        assertThat(await(answers.get(0))).asString().contains("more than 16 requests are in flight");
        FakeSlice late = new FakeSlice(random(100));
        on(leading, () -> records(late).onComplete(parked.remove()));
        assertThat(late.closeCount()).isOne();
    }
}
