package io.millrace.security.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManagerFactory;

/**
 * The HTTP client for an identity provider. It contacts only the given URL and does not follow redirects. Thread-safe
 * because the underlying client is.
 */
final class IdentityProviderClient {
    /** The idle timeout. */
    private static final int IDLE_TIMEOUT_MS = 5_000;
    /** The overall timeout, which bounds responses that trickle in byte by byte. */
    private static final int TOTAL_TIMEOUT_MS = 15_000;

    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final HttpClient client;

    /**
     * Creates a client.
     *
     * @param trust the trust store for the provider's certificate; empty for the JDK default
     */
    IdentityProviderClient(Vertx vertx, Optional<TrustManagerFactory> trust) {
        HttpClientOptions options =
                new HttpClientOptions().setConnectTimeout(IDLE_TIMEOUT_MS).setKeepAliveTimeout(5);
        trust.ifPresent(managers -> options.setTrustOptions(TrustOptions.wrap(managers.getTrustManagers()[0])));
        client = vertx.createHttpClient(options);
    }

    /**
     * Returns the body of a 200 response. Any other status fails, with a message that can be embedded in a sentence.
     */
    Future<Buffer> get(URI address) {
        return request(HttpMethod.GET, address, Map.of(), Buffer.buffer());
    }

    Future<Buffer> request(HttpMethod method, URI address, Map<String, String> headers, Buffer body) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(address.toString())
                .setFollowRedirects(false)
                .setTimeout(IDLE_TIMEOUT_MS)
                .putHeader("Accept", "application/json");
        headers.forEach(options::putHeader);
        // Read the body in the same callback that receives the response: a caller outside an event loop could subscribe
        // too late.
        return client.request(options)
                .compose(request -> request.send(body).compose(IdentityProviderClient::body))
                .timeout(TOTAL_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static Future<Buffer> body(HttpClientResponse response) {
        Promise<Buffer> whole = Promise.promise();
        Buffer read = Buffer.buffer();
        response.exceptionHandler(whole::tryFail)
                .handler(part -> {
                    if (read.length() + part.length() > MAX_RESPONSE_BYTES) {
                        whole.tryFail("the response is larger than 1 MB");
                        response.request().reset();
                    } else {
                        read.appendBuffer(part);
                    }
                })
                .endHandler(end -> whole.tryComplete(read));
        return whole.future()
                .compose(body -> response.statusCode() == 200
                        ? Future.succeededFuture(body)
                        : Future.failedFuture("the server returned HTTP " + response.statusCode() + excerpt(body)));
    }

    /** Providers explain a rejection in the response body. */
    private static String excerpt(Buffer body) {
        String text =
                body.getString(0, Math.min(200, body.length()), UTF_8.name()).replaceAll("\\s+", " ");
        return text.isBlank() ? "" : ": " + text;
    }
}
