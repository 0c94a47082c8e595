package io.millrace.cli.client;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.ChangeOutcomes;
import io.millrace.common.Secret;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.http.ProblemCode;
import io.millrace.http.json.ApiJson;
import io.millrace.monitoring.clients.ClientKey;
import io.millrace.security.keys.KeySource;
import io.millrace.security.keys.KeyStores;
import io.millrace.security.keys.UnusableKeysException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.SslConfigs;
import org.jspecify.annotations.Nullable;

/** A client for a broker's HTTP API, for operations that the Kafka protocol lacks. Immutable. */
public final class BrokerHttpClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(3);
    /** The first digit of a successful status code. */
    private static final int SUCCESS = 2;

    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;

    private static final String TRUSTSTORE_HINT =
            "To trust the broker's CA, set ssl.truststore.* in the --command-config file, or set"
                    + " SSL_CERT_FILE to the CA certificate file.";

    private final String address;
    /** The address without credentials. */
    private final String displayAddress;

    private final Map<String, String> settings;
    private final Optional<HttpCredentials> credentials;

    /** Replaces the default timeouts, unless the user has given one. */
    private final Optional<Duration> timeout;

    private final WaitPolicy waitPolicy;
    private final OutageWarnings warnings;

    /**
     * Creates a client for an address such as {@code 127.0.0.1:8080} or {@code https://ann@node.example:8080}, which can end
     * with a proxy's path prefix. For TLS,
     * it trusts the file named by {@code SSL_CERT_FILE}, as curl does, and the truststore in the settings.
     *
     * @param settings Kafka client settings
     */
    BrokerHttpClient(String address, Map<String, String> settings, OutageWarnings warnings, WaitPolicy waitPolicy) {
        this(address, settings, environmentWithoutToken(), warnings, waitPolicy);
    }

    /** A token is for applications. It must not replace the profile of an operator who has one in the same shell. */
    private static Map<String, String> environmentWithoutToken() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.remove(HttpCredentials.TOKEN_VARIABLE);
        return environment;
    }

    /** @param environment the variables that can provide credentials */
    BrokerHttpClient(
            String address,
            Map<String, String> settings,
            Map<String, String> environment,
            OutageWarnings warnings,
            WaitPolicy waitPolicy) {
        this.address = address.contains("://") ? address : "http://" + address;
        this.displayAddress = address.replaceFirst("^(.*//)?.*@", "$1");
        this.settings = Map.copyOf(settings);
        this.credentials = HttpCredentials.find(
                uri(), environment, settings, name -> Console.promptPassword("Password for " + name + ": "));
        this.timeout = Optional.empty();
        this.waitPolicy = waitPolicy;
        this.warnings = warnings;
    }

    private BrokerHttpClient(BrokerHttpClient original, Duration timeout) {
        this.address = original.address;
        this.displayAddress = original.displayAddress;
        this.settings = original.settings;
        this.credentials = original.credentials;
        this.timeout = Optional.of(timeout);
        this.waitPolicy = original.waitPolicy;
        this.warnings = original.warnings;
    }

    /** Returns a client that sends no credentials, not even those in the environment. */
    public static BrokerHttpClient anonymous(String address) {
        return new BrokerHttpClient(
                address, Map.of(), Map.of(), new OutageWarnings(Optional.empty()), WaitPolicy.READ_ONLY);
    }

    /**
     * Returns whether a broker serves clients. An open port does not show that, because the broker may be starting or
     * frozen. Never prompts for a password.
     *
     * @throws CommandFailure if the broker does not respond
     */
    static boolean isReady(String address, Map<String, String> settings) {
        BrokerHttpClient client = new BrokerHttpClient(
                address.replaceFirst("^(.*//)?.*@", "$1"),
                settings,
                Map.of(),
                new OutageWarnings(Optional.empty()),
                WaitPolicy.READ_ONLY);
        try {
            return client.new Session()
                    .send("GET", "/health/ready", "", READY_TIMEOUT)
                    .isOk();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("Interrupted while waiting for " + client.displayAddress + ".", e);
        }
    }

    /** Returns a client that by default waits this long for a response, and for each part of its body. */
    public BrokerHttpClient withTimeout(Duration limit) {
        return new BrokerHttpClient(this, limit);
    }

    /** Returns whether requests carry an API token, which is valid only for the application API. */
    public boolean usesToken() {
        return credentials.filter(HttpCredentials::isToken).isPresent();
    }

    private URI uri() {
        try {
            URI node = URI.create(address);
            if (node.getRawAuthority() != null) {
                return node;
            }
        } catch (IllegalArgumentException unreadable) {
            throw invalidAddress();
        }
        throw invalidAddress();
    }

    private CommandFailure invalidAddress() {
        return CommandFailure.usage(
                "Invalid address '" + displayAddress + "'. Expected host:port, such as 127.0.0.1:8080.");
    }

    /** A response, whose body may be any JSON value. */
    public record Response(int status, Object json) {
        public boolean isOk() {
            return status / 100 == SUCCESS;
        }

        /** Returns the five-digit schema registry error code, or 0 if there is none. */
        public int errorCode() {
            return json instanceof JsonObject object ? object.getInteger("error_code", 0) : 0;
        }

        public String errorMessage() {
            return json instanceof JsonObject object
                    ? object.getString("detail", object.getString("message", object.encode()))
                    : String.valueOf(json);
        }
    }

    private HttpRequest request(String method, String path, String body) {
        URI node = uri();
        String host = node.getRawAuthority().replaceFirst(".*@", "");
        String prefix = node.getRawPath().replaceFirst("/+$", "");
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(node.getScheme() + "://" + host + prefix + path))
                .timeout(waitPolicy.timeout().or(() -> timeout).orElse(method.equals("GET") ? TIMEOUT : WRITE_TIMEOUT))
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body));
        request.header("User-Agent", ClientSettings.CLIENT_ID + "/" + BuildVersion.text());
        // In lower case, because an embedded broker in a Turkish locale cannot convert a capital I for HTTP/2.
        request.header(ClientKey.HTTP_HEADER.toLowerCase(Locale.ROOT), ClientSettings.CLIENT_ID);
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        credentials.ifPresent(known -> request.header("Authorization", known.authorization()));
        return request.build();
    }

    /** Returns the trusted certificates. If empty, the JDK's default truststore is used. */
    private List<KeySource> trustedCertificates() {
        KeySource ofKafka = new KeySource(
                "ssl.truststore",
                settings.getOrDefault(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, ""),
                settings.getOrDefault(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, ""),
                Secret.of(settings.getOrDefault(SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG, "")),
                Secret.NONE,
                Secret.NONE,
                settings.getOrDefault(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, ""));
        String file = System.getenv("SSL_CERT_FILE");
        KeySource ofMachine = KeySource.file("SSL_CERT_FILE", Path.of(file == null ? "" : file), Secret.NONE);
        return Stream.of(ofKafka, ofMachine).filter(source -> !source.isEmpty()).toList();
    }

    private HttpClient client() {
        // Brokers ignore the upgrade to HTTP/2.
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        sslContext().ifPresent(client::sslContext);
        return client.build();
    }

    /** Returns empty if the JDK's default applies. */
    private Optional<SSLContext> sslContext() {
        List<KeySource> trusted = trustedCertificates();
        if (!address.startsWith("https") || trusted.isEmpty()) {
            return Optional.empty();
        }
        try {
            List<X509Certificate> authorities = new ArrayList<>();
            for (KeySource source : trusted) {
                authorities.addAll(source.trustedCertificates());
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, KeyStores.trustManagers(authorities).getTrustManagers(), null);
            return Optional.of(context);
        } catch (UnusableKeysException | GeneralSecurityException unusable) {
            String key = settings.containsKey(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                    ? SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG
                    : SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;
            String problem = String.valueOf(unusable.getMessage());
            throw CommandFailure.usage(
                    "Failed to load the trusted CA certificates: " + problem,
                    problem.contains("SSL_CERT_FILE") ? unusable : new InvalidSetting(key, problem));
        }
    }

    /** URL-encodes a path segment. */
    public static String urlEncode(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the path of a request that is limited to the objects of its dry run, if that has identified them. */
    public static String planned(String path, @Nullable String planId) {
        return planId == null ? path : path + (path.contains("?") ? "&" : "?") + "plan_id=" + urlEncode(planId);
    }

    /** Sends a GET request and returns the JSON response. */
    public JsonObject get(String path) throws InterruptedException {
        return (JsonObject) requireSuccess(send("GET", path, ""));
    }

    public <T> T get(String path, Class<T> response) throws InterruptedException {
        return read(send("GET", path, ""), response);
    }

    public <T> T post(String path, Object body, Class<T> response) throws InterruptedException {
        return read(send("POST", path, ApiJson.text(body)), response);
    }

    public <T> T patch(String path, Object body, Class<T> response) throws InterruptedException {
        return read(send("PATCH", path, ApiJson.text(body)), response);
    }

    /** Sends a POST request and returns the JSON response. */
    public JsonObject post(String path, JsonObject body) throws InterruptedException {
        return (JsonObject) requireSuccess(send("POST", path, body.encode()));
    }

    /** Sends a DELETE request and returns the JSON response. */
    public JsonObject delete(String path) throws InterruptedException {
        return (JsonObject) requireSuccess(send("DELETE", path, ""));
    }

    public <T> T delete(String path, Class<T> response) throws InterruptedException {
        return read(send("DELETE", path, ""), response);
    }

    /** Sends GET requests for large bodies. Blocking sockets need a third of the CPU time of {@link HttpClient}. Thread-safe. */
    public final class Downloads {
        /** Connections are reused only with the same factory. */
        private final Optional<SSLSocketFactory> sockets = sslContext().map(SSLContext::getSocketFactory);

        /**
         * Reads a body into an array. An error response fails the command, unless {@code onError} throws something else.
         *
         * @return the size of the body, or one more than fits
         */
        public int read(String path, byte[] destination, Consumer<Response> onError) {
            try {
                HttpURLConnection connection = open(request("GET", path, ""));
                int status = connection.getResponseCode();
                if (status / 100 != SUCCESS) {
                    try (InputStream body = connection.getErrorStream()) {
                        Response error =
                                decode(status, Buffer.buffer(body == null ? new byte[0] : body.readAllBytes()));
                        onError.accept(error);
                        requireSuccess(error);
                    }
                }
                try (InputStream body = connection.getInputStream()) {
                    int sizeBytes = body.readNBytes(destination, 0, destination.length) + (body.read() < 0 ? 0 : 1);
                    if (sizeBytes <= destination.length && sizeBytes < connection.getContentLengthLong()) {
                        throw new EOFException("the connection was closed");
                    }
                    return sizeBytes;
                }
            } catch (SocketTimeoutException late) {
                throw CommandFailure.failed(describe(new HttpTimeoutException(path), Optional.empty()), late);
            } catch (IOException failed) {
                throw CommandFailure.failed(describe(failed, Optional.empty()), failed);
            }
        }

        private HttpURLConnection open(HttpRequest request) throws IOException {
            HttpURLConnection connection =
                    (HttpURLConnection) request.uri().toURL().openConnection();
            if (connection instanceof HttpsURLConnection secure) {
                sockets.ifPresent(secure::setSSLSocketFactory);
            }
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
            connection.setReadTimeout((int)
                    Math.min(Integer.MAX_VALUE, request.timeout().orElseThrow().toMillis()));
            connection.setRequestProperty("Accept", "*/*");
            request.headers().map().forEach((name, values) -> connection.setRequestProperty(name, values.get(0)));
            return connection;
        }
    }

    /** Sends the many requests of a long-running command over shared connections. The caller handles outages. Thread-safe. */
    public final class Session {
        private final HttpClient connections = client();

        /** Like {@link BrokerHttpClient#send}. */
        public Response send(String method, String path, String body, Duration limit) throws InterruptedException {
            try {
                return decode(connections.send(
                        withTimeout(limit).request(method, path, body), HttpResponse.BodyHandlers.ofString()));
            } catch (IOException failed) {
                throw CommandFailure.failed(describe(failed, Optional.empty()), failed);
            } catch (IllegalArgumentException unusable) {
                throw invalidAddress();
            }
        }
    }

    private Response decode(int status, Buffer body) {
        try {
            return new Response(status, ExactJson.decode(body));
        } catch (DecodeException notJson) {
            throw CommandFailure.failed("The server at " + displayAddress + " responded with status " + status
                    + " and without JSON, so it is not a Millrace broker. Check the address. If it is a proxy, check that it"
                    + " reaches a broker.");
        }
    }

    /** Binds a successful response to the route's record. An error response fails the command. */
    public <T> T read(Response response, Class<T> type) {
        Object json = requireSuccess(response);
        try {
            return ApiJson.convert(json, type);
        } catch (IllegalArgumentException mismatch) {
            throw CommandFailure.failed("The response from " + displayAddress + " is not a valid "
                    + type.getSimpleName() + ". Check that the command and the broker have the same version.");
        }
    }

    /** Returns the body of a successful response. An error response fails the command. */
    public Object requireSuccess(Response answer) {
        if (!answer.isOk()) {
            throw CommandFailure.failed("The broker at " + displayAddress + " returned an error: "
                    + EmbeddedMessage.asSentence(answer.errorMessage())
                    + hint(answer));
        }
        return answer.json();
    }

    private String hint(Response error) {
        if (error.status() == UNAUTHORIZED) {
            return " " + credentialsHint();
        }
        // The broker reports a topic or group that the user may not describe as missing.
        boolean mayBeHidden = credentials.isPresent()
                && (error.errorCode() == ProblemCode.TOPIC_NOT_FOUND.code()
                        || error.errorCode() == ProblemCode.GROUP_NOT_FOUND.code());
        return mayBeHidden
                ? " If it should exist, an administrator can check your permissions with 'millrace acl explain'."
                : "";
    }

    private String credentialsHint() {
        return credentials
                .map(known -> "The credentials came from " + known.origin() + ".")
                .orElse("Set " + HttpCredentials.ENV_VARIABLE
                        + "=NAME:PASSWORD, use --command-config, or use --http https://NAME@HOST:PORT to be prompted"
                        + " for the password.");
    }

    private static boolean mayHaveArrived(IOException failure) {
        return !(failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLHandshakeException);
    }

    /** A TLS port rejects plaintext with a 400 that, unlike every response of the API, is not JSON. */
    private boolean requiresHttps(HttpResponse<String> response) {
        return !address.startsWith("https")
                && response.statusCode() == BAD_REQUEST
                && response.headers().allValues("Content-Type").contains("text/plain");
    }

    /** The address is in doubt only if the connection has failed. */
    private String describe(IOException failure, Optional<String> outage) {
        if (failure instanceof HttpTimeoutException) {
            return "The request to " + displayAddress + " timed out."
                    + outage.map(cause -> " " + cause).orElse(OutageMessages.SEE_STATUS);
        }
        return "No HTTP response from " + displayAddress + " (" + EmbeddedMessage.asClause(ClientErrors.reason(failure))
                + "). Check that the broker is running. Set --http to the HTTP address that it prints at startup."
                + (address.startsWith("https") ? " " + TRUSTSTORE_HINT : "");
    }

    private HttpResponse<String> exchange(String method, String path, String body, boolean changes)
            throws InterruptedException {
        WatchedExchange exchange =
                new WatchedExchange(client(), request("GET", WatchedExchange.CHECK_PATH, ""), warnings);
        try {
            return exchange.send(request(method, path, body), changes, waitPolicy);
        } catch (IOException e) {
            throw CommandFailure.failed(describe(e, exchange.outage())
                    + (changes && mayHaveArrived(e) ? " " + ChangeOutcomes.UNKNOWN : ""));
        }
    }

    /**
     * Sends a request and returns the response, regardless of its status.
     *
     * @param body the JSON body; empty for none
     */
    public Response send(String method, String path, String body) throws InterruptedException {
        return send(method, path, body, !method.equals("GET") && !path.contains("dry_run=true"));
    }

    /** Sends a POST request whose outcome the user need not check if there is no response. */
    public Response postHarmless(String path, String body) throws InterruptedException {
        return send("POST", path, body, false);
    }

    private Response send(String method, String path, String body, boolean changes) throws InterruptedException {
        try {
            return decode(exchange(method, path, body, changes));
        } catch (IllegalArgumentException e) {
            throw invalidAddress();
        }
    }

    private Response decode(HttpResponse<String> response) {
        if (requiresHttps(response)) {
            throw CommandFailure.failed("The port at " + displayAddress + " requires HTTPS. Use --http https://"
                    + displayAddress.replaceFirst(".*//", "") + ". " + TRUSTSTORE_HINT);
        }
        return decode(response.statusCode(), Buffer.buffer(response.body()));
    }
}
