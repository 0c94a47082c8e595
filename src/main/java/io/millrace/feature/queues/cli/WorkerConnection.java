package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.BrokerHttpClient.Response;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.feature.queues.http.admin.QueueDescription;
import io.millrace.http.json.ApiJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** The requests of a worker. They go to one broker until it fails, and then to the next. Thread-safe. */
final class WorkerConnection {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int CONFLICT = 409;
    private static final int THROTTLED = 429;
    private static final int SERVER_ERROR = 500;

    private final Console console;
    private final List<BrokerHttpClient> brokers;
    private final List<BrokerHttpClient.Session> sessions;
    private final AtomicInteger current = new AtomicInteger();

    /** Whether a failure has been reported since the last response. */
    private final AtomicBoolean failing = new AtomicBoolean();

    /** A response that no retry changes. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final boolean expired;

        private Rejected(CommandFailure failure, boolean expired) {
            super(failure.message(), failure);
            this.expired = expired;
        }

        /** Returns whether the request's receipt has expired. */
        boolean isExpired() {
            return expired;
        }
    }

    WorkerConnection(Console console, List<BrokerHttpClient> brokers) {
        this.console = console;
        this.brokers = brokers;
        this.sessions = brokers.stream().map(broker -> broker.new Session()).toList();
    }

    /** Returns the path of an existing queue, or empty if no broker is available. A receive would create a misspelled one. */
    Optional<String> findPath(QueueSelection queue) throws InterruptedException {
        if (brokers.stream().noneMatch(BrokerHttpClient::usesToken)) {
            return send("GET", QueueCommand.path(queue.name()), "", TIMEOUT)
                    .map(described -> queue.path(ApiJson.convert(described, QueueDescription.class)));
        }
        return send("GET", queue.assumedPath(), "", TIMEOUT).map(counts -> {
            if (!counts.getBoolean("started")) {
                throw CommandFailure.failed("Topic " + counts.getString("topic") + " has no queue " + queue.name()
                        + ". Check --topic, or run: millrace queue create " + queue.name());
            }
            return queue.assumedPath();
        });
    }

    Optional<JsonObject> post(String path, JsonObject body) throws InterruptedException {
        return post(path, body, TIMEOUT);
    }

    /**
     * Tries each broker once, and returns empty if none could handle the request.
     *
     * @throws Rejected if a broker rejects it
     */
    Optional<JsonObject> post(String path, JsonObject body, Duration timeout) throws InterruptedException {
        return send("POST", path, body.encode(), timeout);
    }

    private Optional<JsonObject> send(String method, String path, String body, Duration timeout)
            throws InterruptedException {
        for (int attempt = 0; attempt < brokers.size(); attempt++) {
            int index = current.get();
            try {
                JsonObject response =
                        bodyOf(brokers.get(index), sessions.get(index).send(method, path, body, timeout));
                if (failing.getAndSet(false)) {
                    console.printErr("The queue is available again.");
                }
                return Optional.of(response);
            } catch (CommandFailure unavailable) {
                if (!failing.getAndSet(true)) {
                    console.printErr(unavailable.getMessage() + " Retrying.");
                }
                current.compareAndSet(index, (index + 1) % brokers.size());
            }
        }
        return Optional.empty();
    }

    /** Throws a {@link CommandFailure} if a retry can succeed. */
    private static JsonObject bodyOf(BrokerHttpClient broker, Response response) {
        try {
            return (JsonObject) broker.requireSuccess(response);
        } catch (CommandFailure failure) {
            if (response.status() >= SERVER_ERROR || response.status() == THROTTLED) {
                throw failure;
            }
            throw new Rejected(
                    failure,
                    response.status() == CONFLICT
                            && response.json() instanceof JsonObject problem
                            && problem.containsKey("expired_receipts"));
        }
    }
}
