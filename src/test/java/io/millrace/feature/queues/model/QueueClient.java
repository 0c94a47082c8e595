package io.millrace.feature.queues.model;

import io.millrace.feature.queues.model.Job.Moment;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Sends each request to a random broker, and repeats it until the response is not a 5xx. Owned by the thread of its queue. */
final class QueueClient {
    static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration PAUSE = Duration.ofMillis(300);

    private static final int PEER_UNAVAILABLE = 50305;

    private final JobBrokers brokers;
    private final Random random;

    /** @param repeated whether an earlier attempt reached a broker, and has an unknown outcome */
    record Response(Answer answer, boolean repeated) {
        JsonObject requireSuccess() {
            Violation.unless(
                    answer.status() < 300,
                    "a request failed with " + answer.status(),
                    answer.response() + answer.body());
            return answer.json();
        }
    }

    QueueClient(JobBrokers brokers, long seed) {
        this.brokers = brokers;
        this.random = new Random(seed);
    }

    Moment now() {
        return new Moment(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), brokers.era());
    }

    Response get(String path) {
        return send("GET", path, "", () -> {});
    }

    Response post(String path, JsonObject body) {
        return send("POST", path, body.encode(), () -> {});
    }

    /** @param onLostResponse runs after each attempt whose response was lost, on its way from the leader or to the client */
    Response send(String method, String path, String body, Runnable onLostResponse) {
        long deadlineMs = now().ms() + PATIENCE.toMillis();
        boolean repeated = false;
        while (true) {
            String failure;
            boolean lost;
            try {
                Answer answer = anyBroker().send(method, path, body.isEmpty() ? "" : "application/json", body);
                if (answer.status() < 500) {
                    return new Response(answer, repeated);
                }
                failure = answer.body();
                repeated = true;
                lost = answer.status() == 504 || answer.errorCode() == PEER_UNAVAILABLE;
            } catch (AssertionError unanswered) {
                failure = String.valueOf(unanswered.getCause());
                lost = !(unanswered.getCause() instanceof ConnectException);
                repeated |= lost;
            }
            if (lost) {
                onLostResponse.run();
            }
            Violation.unless(now().ms() < deadlineMs, "a request keeps failing", method + " " + path + ": " + failure);
            Await.passing(PAUSE);
        }
    }

    /** Sends a POST, and disconnects without reading the response. Returns whether a broker accepted the connection. */
    boolean abandon(String path, Duration after) {
        URI broker = anyBroker().uri();
        try (Socket socket = new Socket(broker.getHost(), broker.getPort())) {
            String request =
                    "POST " + path + " HTTP/1.1\r\nHost: " + broker.getAuthority() + "\r\nContent-Length: 0\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            Await.passing(after);
            return true;
        } catch (IOException restarting) {
            return !(restarting instanceof ConnectException);
        }
    }

    private HttpProbe anyBroker() {
        List<HttpProbe> probes = brokers.probes();
        return probes.get(random.nextInt(probes.size()));
    }
}
