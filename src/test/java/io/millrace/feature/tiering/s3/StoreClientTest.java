package io.millrace.feature.tiering.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.millrace.common.Secret;
import io.millrace.common.SystemClock;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over one connection, so that each request meets what the one before has left. */
@Tag("slow")
class StoreClientTest {
    private static final Credentials CREDENTIALS = new Credentials("key", Secret.of("secret"), Secret.NONE);
    private static final int SIZE_BYTES = 1 << 20;
    private static final int PATIENCE_MS = 60_000;
    private static final String ANNOUNCED =
            "HTTP/1.1 102 Processing\r\n\r\nHTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\ncontent-length: 4\r\n\r\nhere";

    private final Vertx stores = Vertx.vertx();
    private final Vertx nodes = Vertx.vertx();
    private final Context node = nodes.getOrCreateContext();
    private final byte[] object = new byte[SIZE_BYTES];
    private final int port = stores.createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();

    StoreClientTest() {
        new Random(1).nextBytes(object);
    }

    @AfterEach
    void stop() {
        nodes.close().await();
        stores.close().await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"whole", "chunked"})
    void eachAnswerGoesWhereItsRequestWantsIt(String key) throws TimeoutException {
        StoreClient client = client(PATIENCE_MS);
        byte[] first = new byte[SIZE_BYTES];
        byte[] second = new byte[SIZE_BYTES];

        get(client, key, ResponseBodySink.into(first, SIZE_BYTES, 100));
        StoreResponse refusal = get(client, "missing", ResponseBodySink.into(second, SIZE_BYTES, 100));
        StoreResponse buffered = get(client, key, ResponseBodySink.buffer(10, SIZE_BYTES));

        assertThat(first).isEqualTo(object);
        assertThat(refusal.body()).hasToString("no such key");
        assertThat(second).containsOnly(0);
        assertThat(buffered.body().getBytes()).isEqualTo(object);
    }

    @Test
    void refusesAnAnswerThatHasOneByteTooMany() throws TimeoutException {
        StoreClient client = client(PATIENCE_MS);

        assertThatThrownBy(() -> get(client, "whole", ResponseBodySink.into(new byte[SIZE_BYTES], SIZE_BYTES - 1, 100)))
                .hasMessageContaining("exceeds 1048575 bytes");
        assertThat(get(client, "missing", ResponseBodySink.buffer(0, 100)).status())
                .isEqualTo(404);
    }

    @Test
    void givesUpAConnectionThatFallsSilentInTheMiddleOfAnAnswer() throws TimeoutException {
        StoreClient client = client(3_000);

        assertThatThrownBy(() -> get(client, "stalled", ResponseBodySink.buffer(0, SIZE_BYTES)))
                .isInstanceOf(HttpClosedException.class);
        assertThat(get(client, "missing", ResponseBodySink.buffer(0, 100)).status())
                .isEqualTo(404);
    }

    @Test
    void givesUpAnAnswerThatTricklesAndItsConnection() throws TimeoutException {
        StoreClient client = client(2_000);

        assertThatThrownBy(() -> get(client, "trickling", ResponseBodySink.buffer(0, SIZE_BYTES)))
                .isInstanceOfAny(TimeoutException.class, HttpClosedException.class);
        assertThat(get(client, "missing", ResponseBodySink.buffer(0, 100)).status())
                .isEqualTo(404);
    }

    @Test
    void waitsForTheAnswerBehindInterimOnes() throws TimeoutException {
        StoreResponse answer = get(client(PATIENCE_MS), "announced", ResponseBodySink.buffer(0, 100));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body()).hasToString("here");
    }

    @Test
    void leavesTheCollectorLessThanOneCopyOfWhatItReads() throws TimeoutException {
        StoreClient client = client(PATIENCE_MS);
        byte[] lent = new byte[SIZE_BYTES];
        get(client, "whole", ResponseBodySink.into(lent, SIZE_BYTES, 100));
        long beforeBytes = allocatedBytes();

        for (int read = 0; read < 20; read++) {
            get(client, "whole", ResponseBodySink.into(lent, SIZE_BYTES, 100));
        }

        assertThat(allocatedBytes() - beforeBytes).isLessThan(20L * SIZE_BYTES);
    }

    @Test
    void sendsARangeOfAFileAndWhatIsBehindIt(@TempDir Path directory) throws IOException, TimeoutException {
        byte[] content = new byte[3 * SIZE_BYTES];
        new Random(2).nextBytes(content);
        Path file = Files.write(directory.resolve("segment"), content);
        StoreClient client = client(PATIENCE_MS);

        for (int length : new int[] {1, SIZE_BYTES, 2 * SIZE_BYTES + 5}) {
            assertThat(put(client, "echo", file, length).body())
                    .isEqualTo(Buffer.buffer(content).getBuffer(7, 7 + length).appendString("tail"));
        }
    }

    @Test
    void blamesAFileThatEndsTooSoonAndNotTheStore(@TempDir Path directory) throws IOException, TimeoutException {
        Path file = Files.write(directory.resolve("segment"), new byte[SIZE_BYTES + 100]);
        StoreClient client = client(PATIENCE_MS);

        assertThatThrownBy(() -> put(client, "echo", file, 2 * SIZE_BYTES))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("segment ends at byte");
        assertThatThrownBy(() -> put(client, "echo", directory.resolve("gone"), 1))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("gone");
        assertThat(put(client, "echo", file, 1).status()).isEqualTo(200);
    }

    @Test
    void goesOnAfterAStoreHasRefusedAFileBeforeItWasThrough(@TempDir Path directory)
            throws IOException, TimeoutException {
        Path file = Files.write(directory.resolve("segment"), new byte[17 * SIZE_BYTES]);
        StoreClient client = client(PATIENCE_MS);

        assertThat(put(client, "missing", file, 16 * SIZE_BYTES).status()).isEqualTo(404);
        assertThat(put(client, "echo", file, 3).body()).hasToString("\0\0\0tail");
    }

    private StoreResponse put(StoreClient client, String key, Path file, int length) throws TimeoutException {
        ObjectBody body = new ObjectBody(file, 7, length, Buffer.buffer("tail"), List.of());
        return onNode(() -> client.send(
                address(),
                CREDENTIALS,
                StoreRequest.of(HttpMethod.PUT, key),
                body,
                ResponseBodySink.buffer(0, 3 * SIZE_BYTES)));
    }

    private void answer(HttpServerRequest request) {
        Buffer half = Buffer.buffer(object).getBuffer(0, SIZE_BYTES / 2);
        switch (request.path()) {
            case "/bucket/whole" -> request.response().end(Buffer.buffer(object));
            case "/bucket/echo" -> request.body().onSuccess(request.response()::end);
            case "/bucket/chunked" -> {
                request.response().setChunked(true).write(half);
                request.response().end(Buffer.buffer(object).getBuffer(SIZE_BYTES / 2, SIZE_BYTES));
            }
            case "/bucket/stalled" ->
                request.response().putHeader("content-length", "" + SIZE_BYTES).write(half);
            case "/bucket/trickling" -> {
                request.response().putHeader("content-length", "" + SIZE_BYTES);
                stores.setPeriodic(100, again -> request.response().write("x"));
            }
            case "/bucket/announced" ->
                ((ConnectionBase) request.connection())
                        .channel()
                        .pipeline()
                        .firstContext()
                        .writeAndFlush(Unpooled.copiedBuffer(ANNOUNCED, StandardCharsets.US_ASCII))
                        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            default -> request.response().setStatusCode(404).end("no such key");
        }
    }

    private StoreAddress address() {
        return new StoreAddress(URI.create("http://127.0.0.1:" + port), "us-east-1", "bucket", true);
    }

    private StoreClient client(int silenceMs) {
        StoreSettings settings = new StoreSettings(
                address(),
                () -> Future.succeededFuture(CREDENTIALS),
                Checksums.CRC32C,
                StoreSettings.PART_BYTES,
                1,
                1,
                TransferThrottle.UNLIMITED,
                new Random(1),
                StoreOptions.NONE);
        return new StoreClient(nodes, settings, SystemClock.INSTANCE, silenceMs);
    }

    private StoreResponse get(StoreClient client, String key, ResponseBodySink responseBodySink)
            throws TimeoutException {
        return onNode(() -> client.send(
                address(),
                CREDENTIALS,
                StoreRequest.of(HttpMethod.GET, key),
                ObjectBody.of(Buffer.buffer()),
                responseBodySink));
    }

    private long allocatedBytes() throws TimeoutException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return onNode(() -> Future.succeededFuture(threads.getCurrentThreadAllocatedBytes()));
    }

    private <T> T onNode(Supplier<Future<T>> work) throws TimeoutException {
        Promise<T> done = Promise.promise();
        node.runOnContext(now -> work.get().onComplete(done));
        return done.future().await(PATIENCE_MS, TimeUnit.MILLISECONDS);
    }
}
