package io.millrace.http.alert;

import io.millrace.common.config.AlertConfig;
import io.millrace.common.text.SocketErrorMessages;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Opens the configured receivers, and keeps the result of the latest delivery to each. Any broker can send a test, so the
 * status is the latest result of all brokers. Thread-safe because its map is.
 */
public final class AlertReceivers {
    private static final BrokerCall<None, List<ReceiverStatus>> DELIVERIES =
            BrokerCall.ofList("alert deliveries", None.class, ReceiverStatus.class);

    /** Shorter than the timeout of the client that requests a test. */
    private static final long TIMEOUT_MS = 15_000;

    private final Vertx vertx;
    private final ConfigService configs;
    private final ScatterGather brokers;
    private final LongSupplier nowMs;
    /** By the config key of the receiver's address. */
    private final Map<String, Delivery> latest = new ConcurrentHashMap<>();

    /** @param settings the result says nothing about a receiver with other settings */
    private record Delivery(List<Object> settings, ReceiverStatus status) {}

    /** @param nowMs the wall clock */
    public AlertReceivers(Vertx vertx, ConfigService configs, ScatterGather brokers, LongSupplier nowMs) {
        this.vertx = vertx;
        this.configs = configs;
        this.brokers = brokers;
        this.nowMs = nowMs;
    }

    /** Starts serving other brokers. */
    void start() {
        brokers.serveSync(
                DELIVERIES,
                none -> latest.entrySet().stream()
                        .filter(each -> each.getValue().settings().equals(settings(each.getKey())))
                        .map(each -> each.getValue().status())
                        .toList());
    }

    /** Returns a value that changes whenever the receivers must be opened again. */
    List<Object> settings() {
        return List.of(settings(AlertConfig.WEBHOOK_URL), settings(AlertConfig.MAIL_SERVER));
    }

    private List<Object> settings(String key) {
        AlertConfig config = configs.effective().alerts();
        return key.equals(AlertConfig.WEBHOOK_URL)
                ? List.of(config.webhook())
                : List.of(config.mailServer(), config.mailFrom(), config.mailTo());
    }

    /** Returns an ID of a receiver that is the same on every broker, and changes with its address. It reveals no password. */
    String id(AlertReceiver receiver) {
        AlertConfig config = configs.effective().alerts();
        String address = receiver instanceof Tracked tracked && tracked.key.equals(AlertConfig.WEBHOOK_URL)
                ? config.webhook().reveal()
                : receiver + " " + config.mailTo();
        return UUID.nameUUIDFromBytes(address.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Opens the receivers, which the caller must close. One with invalid settings fails every delivery. */
    List<AlertReceiver> open() {
        AlertConfig config = configs.effective().alerts();
        List<AlertReceiver> opened = new ArrayList<>();
        if (!config.webhook().isEmpty()) {
            opened.add(open(AlertConfig.WEBHOOK_URL, "the webhook", () -> new Webhook(vertx, config)));
        }
        if (!config.mailServer().isEmpty()) {
            opened.add(open(
                    AlertConfig.MAIL_SERVER,
                    "the mail server",
                    () -> new EmailReceiver(vertx, config.mailServer().reveal(), config.mailFrom(), config.mailTo())));
        }
        return opened;
    }

    private AlertReceiver open(String key, String name, Supplier<AlertReceiver> factory) {
        try {
            return new Tracked(key, settings(key), factory.get());
        } catch (IllegalArgumentException invalid) {
            return new Invalid(name, String.valueOf(invalid.getMessage()));
        }
    }

    /** Returns the status of each configured receiver. */
    public Future<List<ReceiverStatus>> statuses() {
        List<AlertReceiver> receivers = open();
        receivers.forEach(AlertReceiver::close);
        return receivers.isEmpty()
                ? Future.succeededFuture(List.of())
                : brokers.query(DELIVERIES, BrokerCall.NONE)
                        .map(found -> receivers.stream()
                                .map(receiver -> status(receiver, found.results()))
                                .toList());
    }

    private static ReceiverStatus status(AlertReceiver receiver, List<ReceiverStatus> deliveries) {
        String name = receiver.toString();
        if (receiver instanceof Invalid invalid) {
            return new ReceiverStatus(name, ReceiverStatus.FAILING, invalid.problem(), null);
        }
        return deliveries.stream()
                .filter(delivery -> delivery.receiver().equals(name))
                .max(Comparator.comparingLong(delivery -> Objects.requireNonNullElse(delivery.timeMs(), 0L)))
                .orElse(new ReceiverStatus(name, ReceiverStatus.UNKNOWN, null, null));
    }

    /** Records the result of each delivery. */
    private final class Tracked implements AlertReceiver {
        private final String key;
        private final List<Object> settings;
        private final AlertReceiver receiver;

        Tracked(String key, List<Object> settings, AlertReceiver receiver) {
            this.key = key;
            this.settings = settings;
            this.receiver = receiver;
        }

        @Override
        public Future<Void> send(AlertNotification news, String clusterId) {
            return receiver.send(news, clusterId)
                    .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .andThen(done -> {
                        ReceiverStatus status = new ReceiverStatus(
                                toString(),
                                done.succeeded() ? ReceiverStatus.DELIVERED : ReceiverStatus.FAILING,
                                done.succeeded() ? null : SocketErrorMessages.describe(done.cause()),
                                nowMs.getAsLong());
                        if (settings.equals(settings(key))) {
                            latest.put(key, new Delivery(settings, status));
                        }
                    });
        }

        @Override
        public void close() {
            receiver.close();
        }

        @Override
        public String toString() {
            return receiver.toString();
        }
    }

    private record Invalid(String name, String problem) implements AlertReceiver {
        @Override
        public Future<Void> send(AlertNotification news, String clusterId) {
            return Future.failedFuture(problem);
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return name;
        }
    }
}
