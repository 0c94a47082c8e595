package io.millrace.interop.health;

import io.millrace.coordinator.group.monitor.HealthStatus;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Runs all scenarios at once against the jar with its default thresholds. Two minutes after a group has joined, it must have its
 * status in the HTTP API, the CLI, the metrics and the alerts. A healthy group must never raise an alert.
 */
public final class GroupHealthRun {
    private static final int LIMIT_SECONDS = 120;
    private static final Map<HealthStatus, String> ALERTS = Map.of(
            HealthStatus.FALLING_BEHIND,
            "group_falling_behind",
            HealthStatus.STOPPED,
            "unassigned_partitions",
            HealthStatus.STALLED,
            "group_stalled",
            HealthStatus.LOSING_RECORDS,
            "data-loss");

    private final List<Scenario> scenarios = Scenario.all();
    private final List<HttpProbe> brokers;
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final Map<String, Timeline> timelines = new TreeMap<>();

    /** The changes of a group's status by the second since it appeared, and all of its alerts. */
    private record Timeline(long startMs, NavigableMap<Long, HealthStatus> statuses, Set<String> alerts) {}

    private GroupHealthRun(List<HttpProbe> brokers) {
        this.brokers = brokers;
    }

    /** Arguments: a directory, the number of brokers, and the duration in seconds. */
    public static void main(String[] arguments) {
        boolean passed = false;
        Path home = Path.of(arguments[0]);
        int[] nodes = IntStream.rangeClosed(1, Integer.parseInt(arguments[1])).toArray();
        try (FatJarCluster cluster = new FatJarCluster(home, nodes.length, Map.of())) {
            cluster.start(nodes);
            System.out.println("Console: " + cluster.node(1).http() + ", Kafka: " + cluster.bootstrap());
            passed = new GroupHealthRun(Arrays.stream(nodes)
                            .mapToObj(id -> new HttpProbe(cluster.node(id).http()))
                            .toList())
                    .run(cluster, home, Math.max(LIMIT_SECONDS, Integer.parseInt(arguments[2])));
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace(System.out);
        }
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        System.exit(passed ? 0 : 1); // The clients that are stuck on purpose cannot be closed.
    }

    private boolean run(FatJarCluster cluster, Path home, int seconds) throws Exception {
        cluster.createTopics(scenarios.stream().map(Scenario::topic).toArray(NewTopic[]::new));
        KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of("linger.ms", 50));
        produce(producer, Scenario::backlog);
        producer.flush();
        observe(); // The first request is slow, and would interrupt the load.
        scenarios.forEach(scenario -> start(scenario, new ScenarioClients(cluster.bootstrap(), scenario.name(), home)));
        long startMs = System.currentTimeMillis();
        for (int second = 0; second < seconds || !isPastLimit(); second++) {
            int now = second;
            produce(producer, scenario -> scenario.load().applyAsInt(now));
            if (second % 2 == 0) {
                observe();
            }
            Thread.sleep(Math.max(0, startMs + (second + 1) * 1_000L - System.currentTimeMillis()));
        }
        String metrics =
                brokers.stream().map(broker -> broker.get("/metrics").body()).collect(Collectors.joining());
        try (ChildProcess cli = InProcessCommand.run(
                "group", "health", "--http", cluster.node(1).http())) {
            cli.awaitExit(Duration.ofMinutes(1));
            System.out.println(cli.stdout() + cli.stderr());
            scenarios.forEach(scenario -> verify(scenario, metrics, cli.stdout()));
        }
        failures.forEach(failure -> System.out.println("FAILED " + failure));
        System.out.println(scenarios.size() + " groups, " + failures.size() + " failures");
        return failures.isEmpty();
    }

    private boolean isPastLimit() {
        return timelines.values().stream()
                .allMatch(each -> System.currentTimeMillis() - each.startMs() > LIMIT_SECONDS * 1_000L);
    }

    private void start(Scenario scenario, ScenarioClients clients) {
        new Thread(
                        () -> {
                            try {
                                scenario.client().run(clients);
                            } catch (Exception | AssertionError failure) {
                                failures.add(scenario.name() + ": " + failure);
                            }
                        },
                        scenario.name())
                .start();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback reports failures.
    private void produce(KafkaProducer<String, String> producer, ToIntFunction<Scenario> perPartition) {
        for (Scenario scenario : scenarios) {
            for (int i = 0; i < perPartition.applyAsInt(scenario) * Scenario.PARTITIONS; i++) {
                producer.send(
                        new ProducerRecord<>(scenario.name(), i % Scenario.PARTITIONS, "key", "record " + i),
                        (written, failure) -> {
                            if (failure != null) {
                                failures.add(scenario.name() + ": " + failure);
                            }
                        });
            }
        }
    }

    private void observe() {
        List<JsonObject> alerts = list("alerts");
        long nowMs = System.currentTimeMillis();
        for (JsonObject group : list("groups")) {
            String id = group.getString("group_id");
            Timeline timeline =
                    timelines.computeIfAbsent(id, _ -> new Timeline(nowMs, new TreeMap<>(), new TreeSet<>()));
            HealthStatus status = HealthStatus.ofLabel(group.getString("health"));
            if (timeline.statuses().isEmpty() || timeline.statuses().lastEntry().getValue() != status) {
                timeline.statuses().put((nowMs - timeline.startMs()) / 1_000, status);
            }
            alerts.stream()
                    .filter(alert -> id.equals(alert.getString("group")))
                    .forEach(alert -> timeline.alerts().add(alert.getString("name")));
        }
    }

    private List<JsonObject> list(String name) {
        return brokers.get(0).get("/admin/" + name).json().getJsonArray(name).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private void verify(Scenario scenario, String metrics, String cli) {
        String name = scenario.name();
        Timeline timeline = Objects.requireNonNull(timelines.get(name), name + " never appeared: " + failures);
        System.out.printf("%-24s %s %s%n", name, timeline.statuses(), timeline.alerts());
        String labels =
                scenario.expected().stream().map(HealthStatus::label).collect(Collectors.joining("|", "(", ")"));
        List<String> alerts = scenario.expected().stream()
                .map(ALERTS::get)
                .filter(Objects::nonNull)
                .toList();
        long lastChange = Objects.requireNonNull(timeline.statuses().floorKey((long) LIMIT_SECONDS));
        Map.of(
                        "status",
                                scenario.expected()
                                        .containsAll(timeline.statuses()
                                                .tailMap(lastChange)
                                                .values()),
                        "alerts",
                                alerts.isEmpty()
                                        ? timeline.alerts().isEmpty()
                                        : timeline.alerts().containsAll(alerts),
                        "group page",
                                brokers.get(0)
                                        .get("/admin/groups/" + name + "/watch")
                                        .json()
                                        .getString("health")
                                        .matches(labels),
                        "metric",
                                Pattern.compile("group_health.consumergroup=\"" + name + "\",health=\"" + labels)
                                        .matcher(metrics)
                                        .find(),
                        "CLI output",
                                Pattern.compile("(?m)^" + name + " +\\w+ +" + labels)
                                        .matcher(cli)
                                        .find())
                .forEach((what, correct) -> {
                    if (!correct) {
                        failures.add(name + ": wrong " + what + ", expected " + labels);
                    }
                });
    }
}
