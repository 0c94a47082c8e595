package io.millrace.http.alert;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;

/** Posts alert notifications to a URL. Thread-safe because its client is. */
final class Webhook implements AlertReceiver {
    private static final long TIMEOUT_MS = 10_000;

    private final HttpClient client;
    private final URI address;

    /**
     * Creates the receiver.
     *
     * @throws IllegalArgumentException if the URL is invalid
     */
    Webhook(Vertx vertx, String address) {
        this.address = URI.create(address.strip());
        if (this.address.getHost() == null
                || !String.valueOf(this.address.getScheme()).startsWith("http")) {
            throw new IllegalArgumentException("the URL must start with http:// or https:// and include a host");
        }
        this.client = vertx.createHttpClient();
    }

    @Override
    public Future<Void> send(AlertNotification news, String clusterId) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(address.toString())
                .setTimeout(TIMEOUT_MS)
                .putHeader("Content-Type", "application/json");
        return client.request(options)
                .compose(request -> request.send(news.toJson(clusterId).toBuffer()))
                .compose(response -> response.statusCode() / 100 == 2
                        ? Future.succeededFuture()
                        : Future.failedFuture("received HTTP status " + response.statusCode()));
    }

    @Override
    public void close() {
        client.close();
    }

    /** Omits the path and query, in which chat services put their secrets. */
    @Override
    public String toString() {
        return "the webhook at " + address.getHost();
    }
}
