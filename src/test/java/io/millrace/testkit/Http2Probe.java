package io.millrace.testkit;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;

/** A client with one plaintext connection that begins with HTTP/2, which Java's HttpClient cannot open. Thread-safe. */
public final class Http2Probe implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
    private final String base;

    /** A complete response. */
    public record Response(HttpVersion version, int status, String body) {}

    public Http2Probe(String base) {
        this.base = base;
    }

    /** Sends a request. {@code headers} are names and values in turn. */
    public Future<Response> send(HttpMethod method, String path, String body, String... headers) {
        RequestOptions options = new RequestOptions().setMethod(method).setAbsoluteURI(base + path);
        for (int index = 0; index < headers.length; index += 2) {
            options.putHeader(headers[index], headers[index + 1]);
        }
        // On one context, so that the body cannot arrive before its handler is set.
        return Future.future(done -> vertx.runOnContext(ignored -> client.request(options)
                .compose(request -> body.isEmpty() ? request.send() : request.send(body))
                .compose(response -> response.body()
                        .map(bytes -> new Response(response.version(), response.statusCode(), bytes.toString())))
                .onComplete(done)));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
