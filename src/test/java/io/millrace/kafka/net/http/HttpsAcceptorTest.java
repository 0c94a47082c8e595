package io.millrace.kafka.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.tls.SocketPurpose;
import io.millrace.testkit.Await;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpsAcceptorTest {
    private final Vertx vertx =
            Vertx.builder().withTransport(new GuardedTransport()).build();

    // Fields, because Vert.x closes the connections of a client that is garbage collected.
    private final HttpClient httpsClient =
            vertx.createHttpClient(new HttpClientOptions().setSsl(true).setTrustAll(true));
    private final NetClient tlsClient = vertx.createNetClient(
            new NetClientOptions().setSsl(true).setTrustAll(true).setHostnameVerificationAlgorithm(""));

    private int port;

    @BeforeEach
    void listen() {
        Instant now = Instant.now();
        Identity node = CertificateAuthority.create("authority", now, Duration.ofDays(1))
                .issue("node", List.of("localhost"), now, Duration.ofDays(1));
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addKeyValue(Buffer.buffer(node.keyPem()))
                        .addCertValue(Buffer.buffer(node.certificatesPem())));
        options.setTcpUserTimeout(SocketPurpose.HTTPS.userTimeout());
        port = vertx.createHttpServer(options)
                .requestHandler(request -> request.response().end("welcome"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private String say(String text) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void letsTlsThrough() {
        String answer = httpsClient
                .request(HttpMethod.GET, port, "localhost", "/")
                .compose(request -> request.send().compose(response -> response.body()))
                .await()
                .toString();

        assertThat(answer).isEqualTo("welcome");
    }

    @Test
    void tellsPlainHttpWhatToDo() throws Exception {
        assertThat(say("POST /topics/orders HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100000\r\n\r\n"
                        + "x".repeat(100_000)))
                .startsWith("HTTP/1.1 400 ")
                .endsWith("This port speaks HTTPS. Retry the request with https:// instead of http://.\n");
    }

    @Test
    void saysNothingToWhoeverSpeaksSomethingElse() throws Exception {
        assertThat(say("\0\0\0\u0010hello")).isEmpty();
    }

    @Test
    void kafkaClientsLoseTheirConnectionAtOnce() throws Exception {
        HttpServerOptions plain = new HttpServerOptions();
        plain.setTcpUserTimeout(SocketPurpose.HTTP.userTimeout());
        int encrypted = port;
        port = vertx.createHttpServer(plain)
                .requestHandler(request -> request.response().end("welcome"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        var behindTls = tlsClient.connect(encrypted, "localhost").await();
        Promise<Void> closed = Promise.promise();
        behindTls.handler(answer -> {}).closeHandler(closed::complete);

        behindTls.write("\0\0\0\u0010hello");

        assertThat(say("\0\0\0\u0010hello")).isEmpty();
        assertThat(say("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .endsWith("welcome");
        closed.future().await(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
}
