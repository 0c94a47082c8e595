package io.millrace.feature.tiering.identity;

import io.millrace.common.FileErrorMessages;
import io.millrace.common.Secret;
import io.millrace.common.SocketErrorMessages;
import io.millrace.common.text.Utf8Transcoder;
import io.millrace.common.text.Whitespace;
import io.millrace.feature.tiering.s3.ProxyRules;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.TrustManagerFactory;

/**
 * The network and file access of an {@link Issuer}. It limits the size and duration of everything that it reads, and
 * follows no redirects. Confined to one context, except for {@link #close}.
 */
final class IssuerClient {
    private static final int MAX_BYTES = 64 << 10;

    private final Vertx vertx;
    private final ProxyRules proxies;
    private final int timeoutMs;
    private final HttpClient client;
    private Future<Secret> lastRead = Future.succeededFuture(Secret.NONE);

    /** Creates a client that allows {@code timeoutMs} for each connection attempt, response and file. */
    IssuerClient(Vertx vertx, Optional<TrustManagerFactory> trust, ProxyRules proxies, int timeoutMs) {
        this.vertx = vertx;
        this.proxies = proxies;
        this.timeoutMs = timeoutMs;
        HttpClientOptions options = new HttpClientOptions().setKeepAlive(false).setConnectTimeout(timeoutMs);
        trust.map(TrustOptions::wrap).ifPresent(options::setTrustOptions);
        this.client = vertx.createHttpClient(options);
    }

    /** Sends a request. The future succeeds for any HTTP status. */
    Future<IssuerResponse> send(HttpMethod method, URI url, Map<String, String> headers, String body) {
        boolean tls = url.getScheme().equalsIgnoreCase("https");
        int port = url.getPort() >= 0 ? url.getPort() : tls ? 443 : 80;
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setHost(url.getHost())
                .setPort(port)
                .setSsl(tls)
                .setURI((url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                        + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()))
                .setConnectTimeout(timeoutMs)
                .setFollowRedirects(false);
        headers.forEach(options::putHeader);
        Optional<ProxyRules.Proxy> proxy = proxies.select(tls, url.getHost(), port);
        proxy.ifPresent(through -> options.setProxyOptions(through.options()));
        return client.request(options)
                .compose(request -> exchange(request, body))
                .recover(failed ->
                        Future.failedFuture(failed instanceof IssuerException ? failed : noResponse(failed, proxy)));
    }

    private Future<IssuerResponse> exchange(HttpClientRequest request, String body) {
        request.exceptionHandler(reported -> {}); // The response reports the failure too.
        request.connection().exceptionHandler(reported -> {}); // Likewise.
        Future<IssuerResponse> response = request.response().compose(IssuerClient::read);
        if (request.getMethod().equals(HttpMethod.GET)) {
            request.end();
        } else {
            request.end(body);
        }
        return response.timeout(timeoutMs, TimeUnit.MILLISECONDS)
                .onFailure(failed -> request.connection().close());
    }

    private static Future<IssuerResponse> read(HttpClientResponse response) {
        Promise<IssuerResponse> whole = Promise.promise();
        Buffer body = Buffer.buffer();
        response.exceptionHandler(whole::tryFail)
                .handler(part -> {
                    if (body.length() + part.length() > MAX_BYTES) {
                        whole.tryFail(new IssuerException("the response exceeds " + MAX_BYTES + " bytes"));
                    } else {
                        body.appendBuffer(part);
                    }
                })
                .endHandler(end -> whole.tryComplete(new IssuerResponse(response.statusCode(), body)));
        return whole.future();
    }

    private IssuerException noResponse(Throwable cause, Optional<ProxyRules.Proxy> proxy) {
        String route = proxy.map(through -> " through " + through).orElse("");
        if (cause instanceof TimeoutException) {
            return new IssuerException("there was no response" + route + " within " + timeoutMs + " ms", true);
        }
        // The decoder's message quotes what it received.
        String reason = cause instanceof IllegalArgumentException
                ? "the response is not valid HTTP"
                : SocketErrorMessages.describe(cause);
        return new IssuerException("the request" + route + " failed (" + reason + ")", true);
    }

    /** Reads a token file, which its owner may replace at any time. A read that hangs is joined, so it blocks only one thread. */
    Future<Secret> token(Path file) {
        if (lastRead.isComplete()) {
            lastRead = vertx.executeBlocking(() -> readToken(file), false);
        }
        return lastRead.timeout(timeoutMs, TimeUnit.MILLISECONDS)
                .recover(failed -> Future.failedFuture(
                        failed instanceof TimeoutException
                                ? new IssuerException("reading the token file " + file + " timed out")
                                : failed));
    }

    private static Secret readToken(Path file) {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IssuerException("the token file " + file + " exceeds " + MAX_BYTES + " bytes");
            }
            Utf8Transcoder transcoder = Utf8Transcoder.ofText(Optional.empty());
            text = Whitespace.strip(new String(transcoder.next(bytes), StandardCharsets.UTF_8)
                    + new String(transcoder.end(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new IssuerException(
                    "the token file " + file + " cannot be read (" + FileErrorMessages.describe(unreadable) + ")");
        }
        if (text.isEmpty()) {
            throw new IssuerException("the token file " + file + " is empty", true); // It may be half written.
        }
        if (!IssuerResponse.isHeaderValue(text)) {
            throw new IssuerException("the token file " + file + " must contain one line of ASCII text");
        }
        return Secret.of(text);
    }

    Future<Void> close() {
        return client.close();
    }
}
