package io.millrace.fault.failover;

import io.millrace.fault.failover.FailoverRun.Measurement;
import io.millrace.fault.failover.LateConsumers.Start;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.broker.BrokenLink.Port;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.Slack;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A cluster under a light load, whose links are cut one after the other. Owned by one test thread. */
final class LinkRun implements AutoCloseable {
    private static final int WAIT_LIMIT_SECONDS = 10;

    /** A cut lasts at least this long, and until producers have resumed or exceeded the limit. A repair thus hides nothing. */
    private static final Duration CUT = Duration.ofSeconds(WAIT_LIMIT_SECONDS + 1);

    private static final Pattern ELECTED = Pattern.compile("Broker (\\d+) leads the metadata quorum in term (\\d+)");
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final List<String> TOPICS = List.of(FailoverCluster.TOPIC, FailoverCluster.PAIRS_TOPIC);

    /** Keeps the load within the records that it can track. */
    private static final int MAX_CUTS = 16;

    private final FailoverCluster cluster;
    private final TimedLoad load;
    private final ConcurrentNavigableMap<Long, Integer> quorumLeaders = new ConcurrentSkipListMap<>(Map.of(0L, 1));
    private final AtomicInteger reinstatements = new AtomicInteger();
    private volatile boolean backedOff;
    private int cuts;

    /** What clients and operators saw of one cut. */
    record Result(LinkCut cut, Measurement producerWait, List<Start> consumers, List<BrokenLink> reported) {
        List<String> violations() {
            List<String> found = new ArrayList<>();
            if (!producerWait.isWithinLimit()) {
                found.add("a producer waited " + producerWait.ms() + " ms");
            }
            consumers.stream().filter(Start::movedWrongly).forEach(start -> found.add(start.toString()));
            if (consumers.stream().allMatch(start -> start.position().isEmpty())) {
                found.add("no consumer could start");
            }
            // Two members share one connection, so a cut in the direction that it was not opened in breaks nothing.
            if (reported.isEmpty() && !cut.ports().blocked.equals(List.of(Port.MEMBERSHIP))) {
                found.add("no broker reported a broken link");
            }
            return found;
        }
    }

    LinkRun(Path home, Map<String, String> overrides) throws Exception {
        cluster = new FailoverCluster(home, overrides);
        try {
            BROKERS.forEach(id -> cluster.brokers.node(id).setOutputListener(this::onOutput));
            cluster.start(Map.of());
            cluster.createPairsTopic();
        } catch (Exception | AssertionError failed) {
            cluster.close();
            throw failed;
        }
        load = cluster.startLoad();
    }

    private void onOutput(String line) {
        Matcher elected = ELECTED.matcher(line);
        if (elected.find()) {
            quorumLeaders.put(Long.valueOf(elected.group(2)), Integer.valueOf(elected.group(1)));
        } else if (line.contains("Raised the failure detection timeout")) {
            backedOff = true;
        } else if (line.contains("is healthy again")) {
            reinstatements.incrementAndGet();
        }
    }

    /** Returns whether repeated faults have lengthened the timeouts or the probation, so that the next cut needs a new cluster. */
    boolean isWornOut() {
        return backedOff || reinstatements.get() >= 2 * BROKERS.size() || cuts >= MAX_CUTS;
    }

    /** Cuts the links, repairs them, and returns when all replicas are in sync and all records have been read. */
    Result cut(LinkCut cut) throws Exception {
        cuts++;
        Await.slowlyUntil(
                "no link is broken", Await.PATIENCE, () -> brokenLinks().isEmpty());
        restorePreferredLeaders();
        int quorumLeader = quorumLeaders.lastEntry().getValue();
        List<Integer> followers = othersThan(quorumLeader);
        int victim = cut.hitsQuorumLeader() ? quorumLeader : followers.get(1);
        List<Integer> peers = cut.towardsBoth() ? othersThan(victim) : followers.subList(0, 1);
        List<BrokenLink> reported = new ArrayList<>();

        int first = load.position();
        cluster.networks.filter(victim, cut.chains(cluster, victim, peers));
        List<Start> consumers = LateConsumers.during(CUT, cluster, load, () -> {
            load.awaitAcknowledgments(Slack.of(Duration.ofSeconds(WAIT_LIMIT_SECONDS)));
            reported.addAll(brokenLinks());
            cluster.networks.unfilter(victim);
        });
        TOPICS.forEach(cluster.brokers::awaitInSync);
        int end = load.position();
        load.awaitDelivery();

        long waitMs = load.produceWaitsMs(first, end, any -> true).max().orElseThrow();
        return new Result(cut, new Measurement("producers", waitMs, WAIT_LIMIT_SECONDS), consumers, reported);
    }

    private void restorePreferredLeaders() {
        try (Admin admin = Clients.admin(cluster.brokers.bootstrap())) {
            Await.slowlyUntil("the preferred replicas lead", Await.PATIENCE, () -> {
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
                return admin.describeTopics(TOPICS).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition ->
                                partition.isr().size() == partition.replicas().size()
                                        && partition.replicas().get(0).equals(partition.leader()));
            });
        }
        load.awaitDelivery();
        load.awaitDelivery(); // The backlog from the elections, or from the clients' startup.
    }

    private List<BrokenLink> brokenLinks() {
        return BROKERS.stream().flatMap(this::brokenLinksOf).toList();
    }

    /** An admin client cannot address a fenced broker. */
    private Stream<BrokenLink> brokenLinksOf(int broker) {
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(Integer.toString(broker))
                .setConfigurationKeys(List.of(BrokenLink.CONFIG_KEY));
        try (WireClient wire = cluster.brokers.node(broker).wire()) {
            var response = (DescribeConfigsResponseData) wire.ask(
                    ApiKeys.DESCRIBE_CONFIGS, 4, new DescribeConfigsRequestData().setResources(List.of(resource)));
            return response.results().get(0).configs().stream()
                    .flatMap(config -> BrokenLink.parse(broker, config.value()).stream());
        }
    }

    private static List<Integer> othersThan(int broker) {
        return BROKERS.stream().filter(other -> other != broker).toList();
    }

    @Override
    public void close() throws IOException {
        try {
            load.close();
        } finally {
            cluster.close();
        }
    }
}
