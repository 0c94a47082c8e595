package io.millrace.http.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.config.AlertConfig;
import io.millrace.security.keys.KeySource;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.outbound.OutboundHttp;
import io.millrace.security.outbound.ProxyRules;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Posts alert notifications to a URL. Thread-safe because its client is. */
final class Webhook implements AlertReceiver {
    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final OutboundHttp client;
    private final URI address;

    /**
     * Creates the receiver.
     *
     * @throws IllegalArgumentException if the URL or the truststore is invalid
     */
    Webhook(Vertx vertx, AlertConfig config) {
        this.address =
                AlertConfig.address(AlertConfig.WEBHOOK_URL, config.webhook().reveal());
        KeySource truststore = KeySource.file(
                "alert.webhook.truststore", Path.of(config.webhookTruststore()), config.webhookTruststorePassword());
        try {
            this.client = new OutboundHttp(vertx, OutboundHttp.trust(truststore), ProxyRules.ofProcess(), TIMEOUT_MS);
        } catch (UnusableKeysException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
    }

    @Override
    public Future<Void> send(AlertNotification news, String clusterId) {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        String login = address.getUserInfo();
        if (login != null) {
            headers.put(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString((login.contains(":") ? login : login + ":").getBytes(UTF_8)));
        }
        return client.send(
                        HttpMethod.POST,
                        address,
                        headers,
                        news.toJson(clusterId).toBuffer(),
                        MAX_RESPONSE_BYTES)
                .compose(response -> response.status() / 100 == 2
                        ? Future.succeededFuture()
                        : Future.failedFuture(response.describeStatus()));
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
