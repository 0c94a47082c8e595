package io.millrace.kafka.net.replica;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.replication.ReceivedMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.testkit.Await;
import io.millrace.testkit.CountingAllocator;
import io.millrace.testkit.FakeSlice;
import io.millrace.testkit.SocketKind;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests that every replica transport must pass. Each also checks that all buffers and slices are released. */
abstract class ReplicaTransportContract {
    static final int LEADER = 1;
    static final int FOLLOWER = 2;
    static final int TIMEOUT_MS = 30_000;
    static final int MAX_REPLY_BYTES = 4 << 20;

    final Vertx vertx = SocketKind.NATIVE.vertx();
    final Context leading = vertx.getOrCreateContext();
    final Context following = vertx.getOrCreateContext();
    final CountingAllocator allocator = new CountingAllocator();
    final List<ReplicaTransport> serving = new ArrayList<>();

    /** How far {@link #clock} is ahead of the system clock. */
    final AtomicLong skippedNanos = new AtomicLong();

    final Clock clock = new Clock() {
        @Override
        public long nowMs() {
            return SystemClock.INSTANCE.nowMs();
        }

        @Override
        public long nowNanos() {
            return SystemClock.INSTANCE.nowNanos() + skippedNanos.get();
        }
    };

    ReplicaTransport follower;
    private final Queue<FakeSlice> slices = new ConcurrentLinkedQueue<>();

    abstract ReplicaTransport transport(int nodeId, ReplicaSocketOptions options);

    static ReplicaSocketOptions options(int incarnation) {
        return new ReplicaSocketOptions("127.0.0.1", 0, new UUID(7, incarnation), MAX_REPLY_BYTES, 0, Optional.empty());
    }

    @BeforeEach
    void createFollower() {
        follower = transport(FOLLOWER, options(0));
    }

    @AfterEach
    void everythingIsReleased() {
        on(following, () -> {
            follower.disconnect(LEADER);
            return Future.succeededFuture();
        });
        serving.forEach(transport -> on(leading, transport::stop));
        Await.until("buffers are released", () -> allocator.usedBytes() == 0);
        Await.until("slices are closed", () -> slices.stream().allMatch(slice -> slice.closeCount() == 1));
        await(vertx.close());
    }

    static <T> T on(Context context, Supplier<Future<T>> action) {
        return await(Future.future(
                promise -> context.runOnContext(ignored -> action.get().onComplete(promise))));
    }

    ReplicaTransport serve(int incarnation, Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        return serve(transport(LEADER, options(incarnation)), handler);
    }

    ReplicaTransport serve(ReplicaTransport leader, Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        serving.add(leader);
        on(leading, () -> leader.serve(handler));
        return leader;
    }

    /** Completes with the bytes of the response, or with the exception that failed the request. */
    Future<Object> ask(byte[] request, long timeoutMs) {
        Promise<Object> answer = Promise.promise();
        following.runOnContext(ignored -> follower.request(LEADER, ByteBuffer.wrap(request), timeoutMs)
                .onComplete(reply -> answer.complete(bytesOf(reply)), answer::complete));
        return answer.future();
    }

    private static byte[] bytesOf(ReceivedMessage reply) {
        byte[] bytes = new byte[reply.bytes().remaining()];
        reply.bytes().get(bytes);
        reply.release();
        return bytes;
    }

    static Future<OutgoingMessage> echo(ByteBuffer request) {
        ByteBuffer copy = ByteBuffer.allocate(request.remaining()).put(request).flip();
        return Future.succeededFuture(new OutgoingMessage(List.of(new OutgoingMessage.Bytes(copy))));
    }

    OutgoingMessage.Records slice(FakeSlice slice) {
        slices.add(slice);
        return new OutgoingMessage.Records(slice);
    }

    Future<OutgoingMessage> records(FakeSlice slice) {
        return Future.succeededFuture(new OutgoingMessage(List.of(slice(slice))));
    }

    static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aReplyIsItsPartsInOrder() {
        byte[] large = random(1 << 20);
        byte[] small = random(500);
        serve(
                0,
                request -> Future.succeededFuture(new OutgoingMessage(List.of(
                        new OutgoingMessage.Bytes(ByteBuffer.wrap(small)),
                        slice(new FakeSlice(large)),
                        new OutgoingMessage.Bytes(ByteBuffer.wrap(small, 0, 3)),
                        slice(new FakeSlice(small))))));

        Object reply = await(ask(new byte[] {1}, TIMEOUT_MS));

        ByteBuffer expected = ByteBuffer.allocate(large.length + 2 * small.length + 3);
        expected.put(small).put(large).put(small, 0, 3).put(small);
        assertThat((byte[]) reply).isEqualTo(expected.array());
    }

    @Test
    void eachRequestGetsItsOwnReplyInWhateverOrder() {
        Queue<Promise<OutgoingMessage>> parked = new ConcurrentLinkedQueue<>();
        serve(0, request -> {
            if (request.get(0) == 2) {
                return echo(request)
                        .onComplete(done -> parked.remove()
                                .complete(echo(ByteBuffer.wrap(new byte[] {1})).result()));
            }
            Promise<OutgoingMessage> later = Promise.promise();
            parked.add(later);
            return later.future();
        });

        Future<Object> first = ask(new byte[] {1}, TIMEOUT_MS);
        Future<Object> second = ask(new byte[] {2}, TIMEOUT_MS);

        assertThat((byte[]) await(first)).containsExactly(1);
        assertThat((byte[]) await(second)).containsExactly(2);
    }

    @Test
    void aRequestThatIsNotAnsweredFailsInTime() {
        serve(0, request -> Promise.<OutgoingMessage>promise().future());

        Object answer = await(ask(new byte[] {1}, 300));

        assertThat(answer)
                .isInstanceOf(Exception.class)
                .hasToString("java.util.concurrent.TimeoutException: the request timed out");
    }

    @Test
    void requestsToALostBrokerFailImmediately() {
        Promise<Void> asked = Promise.promise();
        serve(0, request -> {
            asked.tryComplete();
            return Promise.<OutgoingMessage>promise().future();
        });
        Future<Object> answer = ask(new byte[] {1}, 600_000);
        await(asked.future());

        following.runOnContext(ignored -> follower.disconnect(LEADER));

        assertThat(await(answer)).isInstanceOf(IOException.class).asString().contains("left the cluster");
    }

    @Test
    void aRequestToABrokerThatIsNotServingFails() {
        Object answer = await(ask(new byte[] {1}, TIMEOUT_MS));

        assertThat(answer).isInstanceOf(IOException.class).asString().contains("cannot connect to broker 1");
    }

    @Test
    void theNextRequestReachesARestartedLeader() {
        ReplicaTransport before = serve(0, ReplicaTransportContract::echo);
        await(ask(new byte[] {1}, TIMEOUT_MS));
        on(leading, before::stop);
        serve(1, ReplicaTransportContract::echo);

        Object answer = Await.until(
                "the leader answers again",
                Await.PATIENCE,
                () -> await(ask(new byte[] {5}, TIMEOUT_MS)),
                byte[].class::isInstance);

        assertThat((byte[]) answer).containsExactly(5);
    }

    @Test
    void unreadableRecordsFailOnlyTheCurrentLink() {
        serve(
                0,
                request -> request.get(0) == 1
                        ? Future.succeededFuture(
                                new OutgoingMessage(List.of(slice(new FakeSlice(random(100_000), 40_000)))))
                        : echo(request));

        Object lost = await(ask(new byte[] {1}, TIMEOUT_MS));
        Object next = await(ask(new byte[] {2}, TIMEOUT_MS));

        assertThat(lost).isInstanceOf(IOException.class);
        assertThat((byte[]) next).containsExactly(2);
    }

    @Test
    void requestsReachTheLeaderInOrder() {
        Queue<Byte> seen = new ConcurrentLinkedQueue<>();
        serve(0, request -> {
            seen.add(request.get(0));
            return echo(request);
        });
        List<Future<Object>> answers = new ArrayList<>();

        for (byte number = 0; number < 10; number++) {
            answers.add(ask(new byte[] {number}, TIMEOUT_MS));
        }
        await(Future.all(answers));

        assertThat(List.copyOf(seen)).hasSize(10).isSorted();
    }

    @Test
    void theLargestAllowedResponseArrivesAndALargerOneFails() {
        byte[] largest = random(MAX_REPLY_BYTES - Frames.CORRELATION_BYTES);
        serve(0, request -> records(new FakeSlice(request.get(0) == 1 ? largest : new byte[MAX_REPLY_BYTES + 1])));

        assertThat((byte[]) await(ask(new byte[] {1}, TIMEOUT_MS))).isEqualTo(largest);
        assertThat(await(ask(new byte[] {2}, TIMEOUT_MS))).isInstanceOf(IOException.class);
    }
}
