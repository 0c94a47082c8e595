package io.millrace.bench;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.ReferenceKafka;
import io.millrace.testkit.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * How long it takes until others have the tasks of a Kafka Streams instance that died: one of 20, with 40 tasks in all. Several such
 * applications at once, on Kafka and on Millrace at the same time, with the settings that both have by default. Run by hand:
 * {@code StreamsTakeover <dir> <applications>}.
 */
public final class StreamsTakeover {
    private StreamsTakeover() {}

    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]);
        int applications = Integer.parseInt(args[1]);
        ExecutorService threads = Executors.newFixedThreadPool(2 * applications);
        try (TestBroker kafka = new ReferenceKafka(Files.createDirectories(home.resolve("kafka")), Map.of());
                TestBroker millrace = new FatJarNode(Files.createDirectories(home.resolve("millrace")), Map.of())) {
            kafka.start();
            millrace.start();
            List<Future<Double>> ofKafka = begin(kafka, applications, threads);
            List<Future<Double>> ofMillrace = begin(millrace, applications, threads);
            print("Kafka", ofKafka);
            print("Millrace", ofMillrace);
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<Future<Double>> begin(TestBroker broker, int applications, ExecutorService threads)
            throws Exception {
        List<Future<Double>> seconds = new ArrayList<>();
        try (ClientSession session = new ClientSession(broker)) {
            String input = session.topic(WireApplication.TASKS, Map.of());
            for (int number = 0; number < applications; number++) {
                String group = "takeover-" + number;
                seconds.add(threads.submit(() -> {
                    try (WireApplication application = new WireApplication(broker.port(), group, input)) {
                        return application.secondsAfterDeath();
                    }
                }));
            }
        }
        return seconds;
    }

    private static void print(String broker, List<Future<Double>> answers) throws Exception {
        List<Double> seconds = new ArrayList<>();
        for (Future<Double> answer : answers) {
            seconds.add(answer.get());
        }
        seconds.sort(null);
        System.out.printf(
                Locale.ROOT,
                "%s: others have the tasks after %.1f s (median), %.1f to %.1f s%n",
                broker,
                seconds.get(seconds.size() / 2),
                seconds.get(0),
                seconds.get(seconds.size() - 1));
    }
}
