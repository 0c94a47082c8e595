package io.millrace.http.alert;

import io.millrace.common.config.AlertConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.StartTLSOptions;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Sends alert notifications by email. Thread-safe because its client is. */
final class EmailReceiver implements AlertReceiver {
    private static final int SUBMISSION_PORT = 587;
    private static final int TLS_PORT = 465;
    private static final int CONNECT_TIMEOUT_MS = 10_000;

    private final MailClient client;
    private final String host;
    private final String from;
    private final List<String> to;

    /**
     * Creates the receiver.
     *
     * @param server a URL such as {@code smtp://user:password@mail.example.org:587}
     * @throws IllegalArgumentException if the URL is invalid, or there is no recipient
     */
    EmailReceiver(Vertx vertx, String server, String from, List<String> to) {
        if (to.isEmpty()) {
            throw new IllegalArgumentException("There is no recipient. Set alert.mail.to.");
        }
        MailConfig config = config(server);
        this.client = MailClient.create(vertx, config);
        this.host = config.getHostname();
        this.from = from.isEmpty() ? to.get(0) : from;
        this.to = List.copyOf(to);
    }

    private static MailConfig config(String server) {
        URI address = AlertConfig.address(AlertConfig.MAIL_SERVER, server);
        boolean tls = "smtps".equalsIgnoreCase(address.getScheme());
        MailConfig config = new MailConfig()
                .setHostname(address.getHost())
                .setPort(address.getPort() >= 0 ? address.getPort() : tls ? TLS_PORT : SUBMISSION_PORT)
                .setSsl(tls)
                .setLogin(LoginOption.NONE)
                .setKeepAlive(false);
        config.setConnectTimeout(CONNECT_TIMEOUT_MS);
        String login = address.getRawUserInfo();
        if (login != null) {
            int colon = login.indexOf(':');
            config.setLogin(LoginOption.REQUIRED)
                    // Never send a password without TLS.
                    .setStarttls(tls ? StartTLSOptions.DISABLED : StartTLSOptions.REQUIRED)
                    .setUsername(decoded(colon < 0 ? login : login.substring(0, colon)))
                    .setPassword(decoded(colon < 0 ? "" : login.substring(colon + 1)));
        }
        return config;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    @Override
    public Future<Void> send(AlertNotification news, String clusterId) {
        MailMessage mail = new MailMessage()
                .setFrom(from)
                .setTo(to)
                .setSubject("Millrace: " + news.title())
                .setText(news.text() + "\nCluster " + clusterId + "\n");
        return client.sendMail(mail).mapEmpty();
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return "the mail server " + host;
    }
}
