package io.millrace.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.KnownRoutes;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants topics, groups and values with a mark, and searches every GET route and event stream for it. The caller may describe the
 * cluster, and do anything with the topics and groups without the mark. A new route is covered through {@link KnownRoutes}.
 */
@Tag("slow")
class MarkedNamesTest {
    /** The ACLs deny the prefix {@code zq}, so that they do not contain the mark. */
    private static final Pattern MARK = Pattern.compile(".{0,100}zqx.{0,60}");

    private static final Pattern PARAMETER = Pattern.compile("\\{([a-z_]+)}");
    private static final Map<String, List<String>> ARGUMENTS = Map.ofEntries(
            Map.entry("topic", List.of("mine", "masked", "dlq.queue.workers", "dlq.queue.own")),
            Map.entry("group", List.of("readers", "classic", "workers")),
            Map.entry("queue", List.of("workers")),
            Map.entry("user", List.of(World.OPERATOR)),
            Map.entry("partition", List.of("0")),
            Map.entry("offset", List.of("0")),
            Map.entry("id", List.of("payments", "1")),
            Map.entry("subject", List.of("own-value")),
            Map.entry("link", List.of("old")),
            Map.entry("table", List.of("mine")),
            Map.entry("namespace", List.of("topics")));
    private static final Map<String, String> TARGETS = Map.of(
            "/admin/acls/explain",
            "/admin/acls/explain?principal=User:ann&resource_type=TOPIC&resource_name=dlq.queue.workers",
            "/admin/topic-figures",
            "/admin/topic-figures?topics=mine",
            "/admin/schedules/{topic}",
            "/admin/schedules/later",
            "/topics/{topic}/stream",
            "/topics/{topic}/stream?from=earliest",
            "/api/v1/topics/{topic}/stream",
            "/api/v1/topics/{topic}/stream?from=earliest");

    /**
     * The routes of which only an error is searched. They need ALTER on the cluster, or an object that is not planted: a Streams
     * group, a consumer instance, a committed table, a schema's GUID, a subject's own settings or a generated certificate.
     */
    private static final Pattern MAY_FAIL = Pattern.compile(
            "/admin/backups/.*|/admin/brokers/.*/diagnostics"
                    + "|/admin/groups/.*/streams|/consumers/.*|/iceberg/files/.*|/iceberg/.*/\\{table}.*|/schemas/guids/.*|/(config|mode)/.*|/admin/cluster/browser-ca");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Runnable> cleanups = new ArrayList<>();
    private World world;

    @Test
    void noRouteNamesWhatTheCallerMayNotDescribe(@TempDir Path home) throws Exception {
        world = new World(
                Files.createDirectory(home.resolve("world")),
                "group.alert.check.interval.ms",
                "200",
                "group.alert.ownerless.ms",
                "1000",
                "group.alert.stalled.ms",
                "1000");
        try {
            grant();
            plant();
            plantInFeatures(home);
            Await.untilAsserted("the marked names are reported", () -> {
                // Only a recent write makes a partition hot, however long the steps above took.
                operator("POST", "/api/v1/topics/zqx-topic/records", "1");
                assertThat(read(World.OPERATOR, "/admin/alerts")).contains("zqx-group", "zqx-topic-0");
                assertThat(read(World.OPERATOR, "/metrics")).contains("zqx-group", "zqx-topic");
                // Only recent traffic counts, and planting can take a while.
                operator("POST", "/api/v1/topics/zqx-topic/records", "\"zqx-value\"");
                assertThat(read(World.OPERATOR, "/admin/hot-partitions")).contains("zqx-topic");
            });

            Set<String> leaks = new TreeSet<>();
            Set<String> failing = new TreeSet<>(routes());
            for (String route : routes()) {
                for (String path :
                        withArguments(TARGETS.getOrDefault(route, route)).toList()) {
                    Response response = get(World.CALLER, path);
                    if (response.status() == 200) {
                        failing.remove(route);
                    }
                    MARK.matcher(response.text())
                            .results()
                            .limit(3)
                            .forEach(leak -> leaks.add(path + ": " + leak.group() + "\n"));
                }
            }

            assertThat(kafkaListings()).contains("mine").doesNotContain("zqx");
            assertThat(read(World.CALLER, "/metrics")).contains("topic=\"mine\"", "consumergroup=\"readers\"");
            assertThat(read(World.CALLER, "/admin/alerts")).contains("\"group\":\"readers\"");
            assertThat(read(World.CALLER, "/admin/tokens")).contains("\"topics\":[\"mine\"],\"groups\":[\"*\"]");
            assertThat(read(World.OPERATOR, "/admin/tokens")).contains("zqx-topic", "zqx-group");
            assertThat(read(World.CALLER, "/topics/mine/stream?from=earliest")).contains("data:");
            assertMutesAreHidden();

            grantOnCluster(AclOperation.ALTER);
            Response drain = get(World.CALLER, "/admin/brokers/1/drain");
            assertThat(drain.status()).isEqualTo(200);
            assertThat(drain.text()).doesNotContain("zqx");
            failing.remove("/admin/brokers/{broker}/drain");

            assertSoftly(softly -> {
                softly.assertThat(leaks).isEmpty();
                softly.assertThat(failing)
                        .as("routes without a successful response")
                        .allMatch(MAY_FAIL.asMatchPredicate());
            });
        } finally {
            cleanups.forEach(Runnable::run);
            world.close();
        }
    }

    private void assertMutesAreHidden() throws Exception {
        Map.of("poison", "zqx-group", "schedule_late", "zqx-topic", "failed_jobs", "zqx-deleted", "lag", "readers")
                .forEach((alert, subject) -> operator(
                        "POST",
                        "/admin/alerts/mutes",
                        "{\"alert\":\"%s\",\"subject\":\"%s\"}".formatted(alert, subject)));
        for (String route : List.of("/admin/brokers/1/configs", "/admin/resources")) {
            assertThat(read(World.OPERATOR, route)).doesNotContain("poison:zqx-group");
        }
        for (String route : List.of("/admin/alerts", "/admin/checklist")) {
            assertThat(read(World.OPERATOR, route)).contains("\"subject\":\"zqx-deleted\"");
            assertThat(read(World.CALLER, route))
                    .contains("\"subject\":\"readers\"")
                    .doesNotContain("zqx");
        }
    }

    /** Returns the responses of the Kafka APIs that list topics with a permission on the cluster alone. */
    private String kafkaListings() throws Exception {
        try (Admin caller = Admin.create(world.callerConfigs())) {
            return List.of(
                            caller.describeLogDirs(List.of(1)).allDescriptions().get(),
                            caller.listConfigResources().all().get(),
                            caller.listPartitionReassignments().reassignments().get())
                    .toString();
        }
    }

    private void grantOnCluster(AclOperation operation) throws Exception {
        world.operator()
                .createAcls(List.of(Furnishing.rule(
                        ResourceType.CLUSTER,
                        "kafka-cluster",
                        PatternType.LITERAL,
                        operation,
                        AclPermissionType.ALLOW)))
                .all()
                .get();
    }

    private static List<String> routes() throws Exception {
        return KnownRoutes.lines().stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words[1].equals("GET:"))
                .map(words -> words[0])
                .toList();
    }

    private static Stream<String> withArguments(String path) {
        Matcher parameter = PARAMETER.matcher(path);
        return parameter.find()
                ? ARGUMENTS.getOrDefault(parameter.group(1), List.of("1")).stream()
                        .flatMap(argument -> withArguments(parameter.replaceFirst(argument)))
                : Stream.of(path);
    }

    private record Response(int status, String text) {}

    private String read(String user, String target) throws Exception {
        return get(user, target).text();
    }

    /** Returns a response, or an event stream up to its first event with data. */
    private Response get(String user, String target) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(world.node().http().uri() + target))
                .header("Authorization", World.authorization(user));
        if (target.endsWith("/partitions/0/records")) {
            request.header("Accept", "application/vnd.kafka.binary.v2+json");
        }
        HttpResponse<Stream<String>> response = client.send(request.build(), HttpResponse.BodyHandlers.ofLines());
        boolean hasEvent = false;
        try (Stream<String> lines = response.body()) {
            StringBuilder text = new StringBuilder();
            for (var next = lines.iterator(); !hasEvent && next.hasNext(); ) {
                String line = next.next();
                hasEvent = line.startsWith("data:");
                text.append(line).append('\n');
            }
            return new Response(response.statusCode(), text.toString());
        }
    }

    private void grant() throws Exception {
        world.operator()
                .alterUserScramCredentials(List.of(Furnishing.user(World.CALLER), Furnishing.user(World.OPERATOR)))
                .all()
                .get();
        var acls = Stream.concat(
                        Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                                .flatMap(type -> Stream.of(
                                        Furnishing.rule(
                                                type,
                                                "*",
                                                PatternType.LITERAL,
                                                AclOperation.ALL,
                                                AclPermissionType.ALLOW),
                                        Furnishing.rule(
                                                type,
                                                "zq",
                                                PatternType.PREFIXED,
                                                AclOperation.ALL,
                                                AclPermissionType.DENY))),
                        Stream.of(AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
                                .map(operation -> Furnishing.rule(
                                        ResourceType.CLUSTER,
                                        "kafka-cluster",
                                        PatternType.LITERAL,
                                        operation,
                                        AclPermissionType.ALLOW)))
                .collect(Collectors.toList());
        acls.add(Furnishing.rule(
                ResourceType.TOPIC, "unread", PatternType.LITERAL, AclOperation.READ, AclPermissionType.DENY));
        world.operator().createAcls(acls).all().get();
    }

    private void plant() throws Exception {
        create("mine", Map.of());
        create("zqx-topic", Map.of("description", "zqx-description"));
        create("zqx-deleted", Map.of());
        KafkaProducer<String, String> producer = Clients.producer(
                world.operatorBootstrap(), Map.of("transactional.id", "payments", "transaction.timeout.ms", 600_000));
        cleanups.add(() -> producer.close(Duration.ZERO));
        producer.initTransactions();
        for (boolean commits : List.of(true, true, false)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("mine", "key", "value")).get();
            producer.send(new ProducerRecord<>("zqx-topic", "zqx-key", "zqx-value"))
                    .get();
            if (commits) {
                producer.commitTransaction();
            }
        }
        for (String group : List.of("readers", "zqx-group")) {
            world.operator()
                    .alterConsumerGroupOffsets(
                            group,
                            Map.of(
                                    new TopicPartition("mine", 0), new OffsetAndMetadata(1),
                                    new TopicPartition("zqx-topic", 0), new OffsetAndMetadata(0, "zqx-metadata")))
                    .all()
                    .get();
        }
        join("classic", "classic");
        join("readers", "consumer");
        operator("DELETE", "/admin/topics/zqx-deleted", "");
        operator("POST", "/admin/tokens", """
                {"name":"shop","operations":["read"],"topics":["mine","zqx-topic","zqx-*"],"groups":["*","zqx-group"]}""");
    }

    /** The member changes its subscription, which the rebalance history records, and then stalls. */
    private void join(String group, String protocol) {
        KafkaConsumer<String, String> consumer = Clients.consumer(
                world.operatorBootstrap(),
                Map.of(
                        "group.id",
                        group,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false,
                        "auto.offset.reset",
                        "earliest"));
        cleanups.add(consumer::close);
        for (List<String> topics : List.of(List.of("mine"), List.of("mine", "zqx-topic"))) {
            consumer.subscribe(topics);
            Await.until("the partitions are assigned", () -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.assignment().size() == topics.size();
            });
        }
    }

    private void plantInFeatures(Path home) throws Exception {
        if (InstalledFeatures.contains("queues")) {
            reject("mine", "workers");
            reject("zqx-topic", "workers");
            reject("zqx-topic", "zqx-workers");
            reject("mine", "zqx-others");
            reject("mine", "own");
        }
        if (InstalledFeatures.contains("views")) {
            create("unread", Map.of());
            operator("POST", "/api/v1/topics/unread/records", "{\"card\":\"zqx-card\"}");
            operator(
                    "POST",
                    "/admin/topics",
                    JsonObject.of(
                                    "topic_name",
                                    "masked",
                                    "configs",
                                    Map.of(
                                            "view.of",
                                            "unread",
                                            "view.mask",
                                            "value.card",
                                            "view.filter",
                                            "value.card == 'zqx-card'"))
                            .encode());
            operator(
                    "POST",
                    "/admin/topics",
                    JsonObject.of("topic_name", "zqx-view", "configs", Map.of("view.of", "mine"))
                            .encode());
        }
        if (InstalledFeatures.contains("schedules")) {
            create("zqx-later", Map.of("schedule.target", "mine"));
            create("later", Map.of("schedule.target", "mine"));
        }
        if (InstalledFeatures.contains("iceberg")) {
            for (String topic : List.of("mine", "zqx-topic")) {
                operator("PATCH", "/admin/topics/" + topic + "/configs", "{\"configs\":{\"table.enable\":\"true\"}}");
            }
        }
        if (InstalledFeatures.contains("mirror")) {
            mirror(home.resolve("source"));
        }
        if (InstalledFeatures.contains("holds")) {
            create("zqx-held", Map.of("retention.hold.groups", "readers"));
        }
        if (InstalledFeatures.contains("schemas")) {
            operator(
                    "POST",
                    "/subjects/own-value/versions",
                    JsonObject.of("schema", "\"string\"").encode());
            operator(
                    "POST",
                    "/subjects/zqx-topic-value/versions",
                    JsonObject.of("schema", "{\"type\":\"enum\",\"name\":\"zqx\",\"symbols\":[\"A\"]}")
                            .encode());
        }
    }

    private void mirror(Path data) throws Exception {
        HttpNode source = HttpNode.start(data);
        cleanups.add(source::close);
        source.http().createTopic("zqx-remote", 1);
        JsonObject link = JsonObject.of("name", "old", "source", Map.of("bootstrap.servers", source.bootstrap()))
                .put("topics", List.of("zqx-remote"))
                .put("without_groups", List.of("zqx-group"));
        operator("POST", "/admin/mirrors", link.encode());
        Await.until(
                "the topic is mirrored",
                () -> operator("GET", "/admin/mirrors/old", "").body().contains("\"topic\":\"zqx-remote\""));
    }

    private void reject(String topic, String group) {
        String queue = "/api/v1/topics/" + topic + "/queues/" + group;
        JsonObject job = Await.until(
                        "a job is delivered",
                        Await.PATIENCE,
                        () -> operator("POST", queue + "/receive", "{}").json().getJsonArray("records"),
                        jobs -> !jobs.isEmpty())
                .getJsonObject(0);
        operator(
                "POST",
                queue + "/reject",
                JsonObject.of("receipts", List.of(job.getString("receipt")), "reason", topic + "-error")
                        .encode());
        Await.until(
                "the job has failed",
                () -> operator("GET", queue + "/failed", "").body().contains("-error"));
    }

    private void create(String topic, Map<String, String> configs) throws Exception {
        world.operator()
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(new HashMap<>(configs))))
                .all()
                .get();
    }

    private Answer operator(String method, String path, String body) {
        Answer answer = world.send(World.OPERATOR, method, path, body);
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }
}
