package io.millrace.feature.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * An application with a queue and a schedule. Step n schedules reminder n and then adds job n, whose number decides whether it is done,
 * fails or is delayed for a day. Every fourth reminder is pending for a day, and the others for up to three seconds.
 */
final class JobWorkload implements AutoCloseable {
    static final String JOBS = "jobs";
    static final String GROUP = "workers";
    static final String SCHEDULE = "later";
    static final String REMINDERS = "reminders";

    private static final List<String> RESULTS = List.of("done", "failed", "done", "delayed", "done");
    private static final int MAX_STEPS_PER_RUN = 60;

    /** What had been confirmed when a backup began. */
    record Progress(int steps, Set<Integer> finished) {}

    private final KafkaProducer<String, String> producer;
    private final KafkaShareConsumer<String, String> worker;
    private final AtomicInteger steps = new AtomicInteger();
    private final Set<Integer> finished = ConcurrentHashMap.newKeySet();
    private final Set<Integer> received = ConcurrentHashMap.newKeySet();
    private FutureTask<Boolean> running = new FutureTask<>(() -> true);
    private volatile boolean stopping;

    JobWorkload(Connection connection) {
        this.producer = connection.producer(Map.of("linger.ms", 0));
        this.worker = Clients.shareConsumer(
                connection.bootstrap(),
                connection.with(
                        Map.of("group.id", GROUP, "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 50)));
        worker.subscribe(List.of(JOBS));
    }

    void start() {
        stopping = false;
        running = new FutureTask<>(() -> {
            for (int count = 0; !stopping; count++) {
                if (count < MAX_STEPS_PER_RUN) {
                    step(steps.get());
                    steps.incrementAndGet();
                }
                work();
            }
            return true;
        });
        new Thread(running, GROUP).start();
    }

    Progress awaitProgress() {
        int wanted = finished.size() + RESULTS.size();
        Await.until("more jobs are finished", () -> finished.size() >= wanted || running.isDone());
        return new Progress(steps.get(), Set.copyOf(finished));
    }

    Set<Integer> received() {
        return Set.copyOf(received);
    }

    void stop() throws ExecutionException, InterruptedException {
        stopping = true;
        running.get();
    }

    private static String resultOf(int job) {
        return RESULTS.get(job % RESULTS.size());
    }

    private static boolean staysPending(int reminder) {
        return reminder % 4 == 3;
    }

    private void step(int number) throws ExecutionException, InterruptedException {
        send(SCHEDULE, number, staysPending(number) ? "1d" : Integer.toString(number * 700 % 3_000));
        send(JOBS, number, resultOf(number).equals("delayed") ? "1d" : "");
    }

    private void send(String topic, int number, String delay) throws ExecutionException, InterruptedException {
        var record = new ProducerRecord<>(topic, number % Workload.PARTITIONS, "key", Integer.toString(number));
        if (!delay.isEmpty()) {
            record.headers().add("deliver-after", delay.getBytes(UTF_8));
        }
        producer.send(record).get();
    }

    private void work() {
        List<Integer> jobs = new ArrayList<>();
        worker.poll(Duration.ofMillis(50)).forEach(record -> {
            int job = Integer.parseInt(record.value());
            jobs.add(job);
            received.add(job);
            worker.acknowledge(
                    record, resultOf(job).equals("failed") ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
        });
        if (!jobs.isEmpty()) {
            var errors = worker.commitSync();
            if (!errors.isEmpty() && errors.values().stream().allMatch(Optional::isEmpty)) {
                finished.addAll(jobs);
            }
        }
    }

    /**
     * Continues the application on a restored backup, and checks that nothing is lost or repeated.
     *
     * @param receivedAtEnd the jobs that the original's worker had received when the backup ended
     */
    static void check(Connection restored, Progress atStart, Set<Integer> receivedAtEnd) throws Exception {
        List<Integer> jobs = read(restored, JOBS, Workload.PARTITIONS);
        int count = jobs.size();
        assertThat(count).isGreaterThanOrEqualTo(atStart.steps());
        assertThat(jobs).isEqualTo(IntStream.range(0, count).boxed().toList());
        Await.untilAsserted("each reminder is delivered once, or pending", () -> {
            JsonObject schedule =
                    restored.get("/admin/schedules").getJsonArray("schedules").getJsonObject(0);
            List<Integer> delivered = read(restored, REMINDERS, Workload.PARTITIONS);
            // The instant can be between a reminder and its job.
            assertThat(List.of(delivered, schedule.getInteger("pending")))
                    .isIn(remindersOf(count), remindersOf(count + 1));
        });
        try (JobWorkload application = new JobWorkload(restored)) {
            int total = count + RESULTS.size();
            for (int job = count; job < total; job++) {
                application.step(job);
            }
            Await.untilAsserted("each job has its result", () -> {
                application.work();
                JsonObject counts = restored.get("/api/v1/topics/" + JOBS + "/queues/" + GROUP);
                for (String state : List.of("waiting", "locked", "delayed", "done", "failed")) {
                    assertThat(counts.getInteger(state))
                            .as("%s in %s", state, counts)
                            .isEqualTo(jobsThatAre(state, total).size());
                }
            });
            Set<Integer> owed = new HashSet<>(jobsThatAre("done", total));
            owed.addAll(jobsThatAre("failed", total));
            owed.removeIf(job -> job < count && receivedAtEnd.contains(job));
            assertThat(application.received)
                    .containsAll(owed)
                    .doesNotContainAnyElementsOf(atStart.finished())
                    .doesNotContainAnyElementsOf(jobsThatAre("delayed", total));
            Await.untilAsserted(
                    "the DLQ has the failed jobs",
                    () -> assertThat(Set.copyOf(read(restored, "dlq.queue." + GROUP, 1)))
                            .isEqualTo(Set.copyOf(jobsThatAre("failed", total))));
        }
    }

    private static List<Object> remindersOf(int steps) {
        List<Integer> due = IntStream.range(0, steps)
                .filter(number -> !staysPending(number))
                .boxed()
                .toList();
        return List.of(due, steps - due.size());
    }

    private static List<Integer> jobsThatAre(String result, int total) {
        return IntStream.range(0, total)
                .filter(job -> resultOf(job).equals(result))
                .boxed()
                .toList();
    }

    private static List<Integer> read(Connection connection, String topic, int partitions) {
        return CommittedReader.read(connection.bootstrap(), connection.security(), topic, partitions).stream()
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        stopping = true;
        producer.close(Duration.ZERO);
        if (running.isDone() || steps.get() == 0) { // A consumer belongs to one thread.
            worker.close(Duration.ofSeconds(1));
        } else {
            worker.wakeup();
        }
    }
}
