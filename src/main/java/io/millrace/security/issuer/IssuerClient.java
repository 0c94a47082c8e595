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
 * Asks an issuer over HTTP. It goes where it was sent and nowhere else: redirections are not followed. Thread-safe because its client is.
 */
final class IssuerClient {
    /** Longest silence. */
    private static final int TIMEOUT_MS = 5_000;
    /** Longest time until an answer is there, for those that come byte by byte. */
    private static final int MOST_MS = 15_000;

    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private final HttpClient client;

    /** @param trust who vouches for the issuer's certificate; empty: those whom the JDK knows */
    IssuerClient(Vertx vertx, Optional<TrustManagerFactory> trust) {
        HttpClientOptions options =
                new HttpClientOptions().setConnectTimeout(TIMEOUT_MS).setKeepAliveTimeout(5);
        trust.ifPresent(managers -> options.setTrustOptions(TrustOptions.wrap(managers.getTrustManagers()[0])));
        client = vertx.createHttpClient(options);
    }

    /** What an address answers with 200; any other answer is a failure with a clause. */
    Future<Buffer> get(URI address) {
        return ask(HttpMethod.GET, address, Map.of(), Buffer.buffer());
    }

    Future<Buffer> ask(HttpMethod method, URI address, Map<String, String> headers, Buffer body) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(address.toString())
                .setFollowRedirects(false)
                .setTimeout(TIMEOUT_MS)
                .putHeader("Accept", "application/json");
        headers.forEach(options::putHeader);
        // Read in the same step as the answer arrives in: whoever asks outside of an event loop could come too late for
        // the body.
        return client.request(options)
                .compose(request -> request.send(body).compose(IssuerClient::body))
                .timeout(MOST_MS, TimeUnit.MILLISECONDS);
    }

    private static Future<Buffer> body(HttpClientResponse response) {
        Promise<Buffer> whole = Promise.promise();
        Buffer read = Buffer.buffer();
        response.exceptionHandler(whole::tryFail)
                .handler(part -> {
                    if (read.length() + part.length() > MAX_ANSWER_BYTES) {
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
                        : Future.failedFuture("the server returned HTTP " + response.statusCode() + beginning(body)));
    }

    /** Issuers say in their answer what they did not like. */
    private static String beginning(Buffer body) {
        String text =
                body.getString(0, Math.min(200, body.length()), UTF_8.name()).replaceAll("\\s+", " ");
        return text.isBlank() ? "" : ": " + text;
    }
}
