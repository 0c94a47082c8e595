package io.millrace.store.s3;

import io.millrace.common.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.TrustOptions;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Sends single requests to a store and reads their answers. Thread-safe because its client is.
 */
final class StoreClient {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    /** How many times the longest silence a request may take as a whole, once it has a connection. */
    private static final int MOST_SILENCES = 5;
    /** Requests that wait for a connection. */
    private static final int MOST_WAITING = 10_000;

    private static final int PIECE_BYTES = 1 << 20;

    private final FileFeed files;
    private final StoreSettings settings;
    private final Clock clock;
    private final int silenceMs;
    private final HttpClient client;

    /** Gives a connection up on which nothing has moved for {@code silenceMs}. */
    StoreClient(Vertx vertx, StoreSettings settings, Clock clock, int silenceMs) {
        this.files = new FileFeed(vertx, settings.connections());
        this.settings = settings;
        this.clock = clock;
        this.silenceMs = silenceMs;
        HttpClientOptions options = new HttpClientOptions()
                .setConnectTimeout(CONNECT_TIMEOUT_MS)
                .setKeepAliveTimeout(20)
                .setIdleTimeout(silenceMs) // That of a request ends with the head of its answer.
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setMaxChunkSize(PIECE_BYTES) // Else each 8 KB of an answer take the whole way through the client.
                .setDecompressionSupported(false);
        if (settings.address().tls() && OpenSSLEngineOptions.isAvailable()) {
            options.setSslEngineOptions(new OpenSSLEngineOptions()); // The JDK's own would take a core for 20 MB/s.
        }
        settings.trust().map(TrustOptions::wrap).ifPresent(options::setTrustOptions);
        this.client = vertx.createHttpClient(
                options,
                new PoolOptions().setHttp1MaxSize(settings.connections()).setMaxWaitQueueSize(MOST_WAITING));
    }

    /** Sends a request; whatever the store answers is an answer. */
    Future<StoreAnswer> send(StoreRequest request, ObjectBody body, Intake intake) {
        StoreAddress address = settings.address();
        SortedMap<String, String> headers =
                Signature.sign(request, address, settings.credentials().get(), Instant.ofEpochMilli(clock.nowMs()));
        headers.remove("host"); // The client says it, in the same words.
        String query = Signature.query(request.query());
        RequestOptions options = new RequestOptions()
                .setMethod(request.method())
                .setHost(address.host())
                .setPort(address.port())
                .setSsl(address.tls())
                .setURI(address.path(request.key()) + (query.isEmpty() ? "" : "?" + query))
                .setConnectTimeout(CONNECT_TIMEOUT_MS)
                .setIdleTimeout(silenceMs)
                .setFollowRedirects(false);
        headers.forEach(options::putHeader);
        options.putHeader("content-length", Long.toString(body.sizeBytes()));
        return client.request(options)
                .compose(open -> answer(open, body, intake))
                .onComplete(done -> intake.end());
    }

    /** The answer may come before the body is through: a store that refuses says so at once. */
    private Future<StoreAnswer> answer(HttpClientRequest open, ObjectBody body, Intake intake) {
        open.exceptionHandler(told -> {}); // By the response, too.
        open.connection().exceptionHandler(told -> {}); // The same.
        AnswerTap.divert(open, intake);
        Future<Void> sent = files.send(body, open).onFailure(failed -> open.reset(0, failed));
        return open.response()
                .compose(response -> read(response, intake))
                .timeout((long) MOST_SILENCES * silenceMs, TimeUnit.MILLISECONDS)
                .recover(failed ->
                        Future.failedFuture(sent.cause() instanceof UncheckedIOException ofFile ? ofFile : failed))
                .onSuccess(answer -> {
                    if (!answer.done() && !sent.isComplete()) {
                        open.connection().close(); // The rest is not wanted, and a reset would leave it open.
                    }
                })
                .onFailure(failed -> open.reset(0, failed)); // Else an answer that trickles would keep its connection.
    }

    private static Future<StoreAnswer> read(HttpClientResponse response, Intake intake) {
        Promise<StoreAnswer> whole = Promise.promise();
        response.exceptionHandler(whole::tryFail)
                .handler(refused -> {
                    whole.tryFail("the response exceeds " + intake.maxBytes() + " bytes");
                    response.request().reset();
                })
                .endHandler(end ->
                        whole.tryComplete(new StoreAnswer(response.statusCode(), response.headers(), intake.rest())));
        return whole.future();
    }

    Future<Void> close() {
        return client.close();
    }
}
