package io.millrace.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients retry on random brokers while leaders are killed and responses are lost, and again after the topic has grown. */
@Tag("fault")
class IdempotentHttpIT {
    private static final String TOPIC = "orders";
    private static final int REQUESTS = Rounds.of("millrace.it.http.requests", 2_000, 10_000);
    private static final int CLIENTS = 32;

    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final Map<Integer, String> responses = new ConcurrentHashMap<>();

    /** Keeps the clients from finishing while a broker restarts. */
    private volatile int limit;

    @Test
    @Timeout(value = 12, unit = TimeUnit.MINUTES) // The long form needs minutes of CPU time.
    void everyRequestIsStoredExactlyOnce(@TempDir Path home) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (FatJarCluster brokers = new FatJarCluster(home, 3, Map.of())) {
            brokers.start(1, 2, 3);
            brokers.createTopics(new NewTopic(TOPIC, 3, (short) 3));
            List<URI> addresses = Stream.of(1, 2, 3)
                    .map(id -> URI.create(brokers.node(id).http()))
                    .toList();
            List<Future<?>> clients = new ArrayList<>();
            for (int client = 0; client < CLIENTS; client++) {
                Random random = Seeds.random("IdempotentHttpIT", client);
                clients.add(threads.submit(() -> produce(addresses, random)));
            }

            for (int kill = 1; kill <= 3; kill++) {
                int leader = FatJarCluster.toldBy(brokers.node(1), List.of(TOPIC))
                        .topics()
                        .find(TOPIC)
                        .partitions()
                        .get(0)
                        .leaderId();
                limit = kill * REQUESTS * 3 / 10;
                awaitResponses(limit - REQUESTS * 3 / 20, clients);
                brokers.node(leader).process().kill();
                awaitResponses(limit - REQUESTS / 10, clients);
                brokers.start(leader);
                brokers.awaitInSync(TOPIC);
            }
            limit = REQUESTS;
            for (Future<?> client : clients) {
                client.get();
            }
            try (ClientSession session = new ClientSession(brokers.node(1))) {
                session.admin()
                        .createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(5)))
                        .all()
                        .get();
            }
            Random random = Seeds.random("IdempotentHttpIT", CLIENTS);
            random.ints(200, 0, REQUESTS).forEach(number -> sendUntilAcknowledged(addresses, random, number));

            assertThat(failures).hasPositiveValue();
            assertThat(CommittedReader.read(brokers.bootstrap(), TOPIC, 5).stream()
                            .map(Integer::valueOf)
                            .sorted()
                            .toList())
                    .isEqualTo(IntStream.range(0, REQUESTS).boxed().toList());
            assertThat(Set.copyOf(responses.values())).hasSize(REQUESTS);
        } finally {
            threads.shutdownNow();
        }
    }

    private void awaitResponses(int count, List<Future<?>> clients) {
        Await.until(
                count + " requests are acknowledged",
                Duration.ofMinutes(3),
                () -> responses.size() >= count || clients.stream().anyMatch(Future::isDone));
    }

    private void produce(List<URI> addresses, Random random) {
        while (true) {
            int number = next.getAndIncrement();
            if (number >= REQUESTS) {
                return;
            }
            Await.until("the broker is back", Duration.ofMinutes(5), () -> number < limit);
            if (random.nextInt(4) == 0) {
                sendAndDisconnect(addresses.get(random.nextInt(3)), number);
            } else {
                sendUntilAcknowledged(addresses, random, number);
            }
            sendUntilAcknowledged(addresses, random, number);
        }
    }

    private static String path(int number) {
        return "/api/v1/topics/" + TOPIC + "/records" + (number % 2 == 0 ? "" : "?key=c" + number);
    }

    /** The retry that follows races with this attempt. */
    private void sendAndDisconnect(URI broker, int number) {
        String body = Integer.toString(number);
        try (Socket socket = new Socket(broker.getHost(), broker.getPort())) {
            socket.getOutputStream()
                    .write(("POST " + path(number) + " HTTP/1.1\r\nHost: localhost\r\nIdempotency-Key: " + number
                                    + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(UTF_8));
        } catch (IOException down) {
            failures.incrementAndGet();
        }
    }

    private void sendUntilAcknowledged(List<URI> addresses, Random random, int number) {
        HttpResponse<String> response = Await.until(
                        "request " + number + " has an outcome",
                        Duration.ofMinutes(3),
                        () -> send(addresses.get(random.nextInt(3)), number),
                        Optional::isPresent)
                .orElseThrow();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).isEqualTo(responses.computeIfAbsent(number, first -> response.body()));
    }

    /** Returns empty if the outcome is unknown. */
    private Optional<HttpResponse<String>> send(URI broker, int number) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(broker.resolve(path(number)))
                .header("Idempotency-Key", Integer.toString(number))
                .timeout(Await.PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(Integer.toString(number)))
                .build();
        try {
            return Optional.of(http.send(request, HttpResponse.BodyHandlers.ofString()))
                    .filter(response -> response.statusCode() < 500);
        } catch (IOException down) {
            failures.incrementAndGet();
            return Optional.empty();
        }
    }
}
