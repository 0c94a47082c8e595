package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;
import static io.millrace.common.config.key.ValueRule.namedAddresses;
import static io.millrace.common.config.key.ValueRule.origins;

import java.util.List;

/** Defines the HTTP configs: address, limits, consumers and metrics. */
final class HttpKeys {
    private HttpKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "http.host",
                        STRING,
                        "127.0.0.1",
                        any(),
                        "The address that the HTTP server binds to. If empty, it binds to all interfaces. If it is"
                                + " reachable from the network, enable http.tls and http.login, because otherwise any client"
                                + " can read and change all data."),
                broker(
                        "http.allowed.hosts",
                        LIST,
                        "",
                        any(),
                        "The host names that the HTTP server accepts on a loopback address without TLS, in"
                                + " addition to localhost and IP addresses. Add the name of a reverse proxy here. This check"
                                + " protects against DNS rebinding attacks."),
                broker(
                        "http.cors.allowed.origins",
                        LIST,
                        "",
                        origins(),
                        "The origins whose web pages may use the application API under /api/v1, for example"
                                + " https://shop.example.org. If empty, CORS is disabled. No other route is ever opened to them."),
                broker(
                        "http.token.max.lifetime.ms",
                        LONG,
                        "31536000000",
                        atLeast(1),
                        "The maximum lifetime of a new API token. If its owner authenticates with an identity provider or"
                                + " a certificate, delegation.token.max.lifetime.ms also applies."),
                broker(
                        "http.port",
                        INT,
                        "8080",
                        between(-1, 65_535),
                        "The port of the HTTP server. If 0, a free port is chosen. If -1, the HTTP server is disabled."),
                broker(
                        "schema.registry.port",
                        INT,
                        "-1",
                        between(-1, 65_535),
                        "An additional HTTP port for schema registry clients that expect a dedicated port, usually"
                                + " 8081. If -1, it is disabled. The schema registry is also available on http.port."),
                broker(
                                "http.tls",
                                BOOLEAN,
                                "",
                                any(),
                                "Whether the HTTP server uses TLS. It uses the ssl.* configs, which you can override with the"
                                        + " http. prefix, as in http.ssl.keystore.location. If not set, TLS is enabled when HTTP has"
                                        + " its own keystore.")
                        .withoutDefault(),
                broker(
                        "http.tls.http2",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether HTTPS offers HTTP/2 in addition to HTTP/1.1. Without TLS, both are always accepted."),
                broker(
                        "http.login",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether HTTP requests require authentication: HTTP Basic with the credentials of a user"
                                + " ('millrace user create'), an OAuth bearer token (see sasl.oauthbearer.jwks.endpoint.url),"
                                + " or a client certificate if ssl.client.auth requests one. Health checks never require"
                                + " authentication. The default is true if HTTP would otherwise bypass the authentication of the"
                                + " listeners, on a broker without an authorizer."),
                broker(
                        "http.instances",
                        INT,
                        "2",
                        between(1, 64),
                        "The number of event loops that serve HTTP requests."),
                broker(
                        "http.read.only",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether to reject all HTTP requests that change records, topics, configs, groups or any"
                                + " other state."),
                broker(
                        "http.max.body.bytes",
                        INT,
                        "8388608",
                        between(1024, 268_435_456),
                        "The maximum size of an HTTP request body. It does not apply to newline-delimited streams."),
                broker(
                        "http.max.buffered.bytes",
                        INT,
                        "67108864",
                        between(1024, Integer.MAX_VALUE),
                        "The maximum number of bytes that all HTTP requests and HTTP consumers can buffer on this"
                                + " broker. Above this limit, requests receive status 503."),
                broker(
                        "http.consumers.max",
                        INT,
                        "1000",
                        between(0, 100_000),
                        "The maximum number of HTTP consumer instances on this broker."),
                broker(
                        "http.consumer.timeout.ms",
                        INT,
                        "300000",
                        between(1_000, 86_400_000),
                        "The time without a request after which an HTTP consumer instance is closed."),
                broker(
                                "console.clusters",
                                LIST,
                                "",
                                namedAddresses(),
                                "The consoles of other clusters that this console links to, for example"
                                        + " staging=https://staging.example.org:8080.")
                        .dynamic(),
                broker(
                        "http.searches.max",
                        INT,
                        "8",
                        between(0, 1_000),
                        "The maximum number of concurrent record searches over HTTP on this broker."),
                broker(
                        "http.metrics.partitions",
                        INT,
                        "20",
                        between(0, 100_000),
                        "The number of partitions for which /metrics exports per-partition series. The busiest"
                                + " partitions are selected. If 0, none are exported."),
                broker(
                        "http.metrics.open",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether /metrics can be scraped without authentication and authorization."));
    }
}
